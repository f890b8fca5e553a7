package dev.jangada.integration.support;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.testsupport.Timeouts;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.openqa.selenium.By;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;

/** Drives a headless Chromium, and checks the layout and accessibility of console pages. */
public final class Browser implements AutoCloseable {
    /** The directory for screenshots. {@code -Dscreenshots=DIR} overrides it. */
    private static final Path SCREENSHOTS = Path.of(System.getProperty("screenshots", "target/screenshots"));

    /** A script that finds elements that overflow their card or truncate their text. */
    private static final String OVERFLOWS = """
        return [...document.querySelectorAll('html, section, td, dd, nav, .attempt > *')]
            .filter(each => each.scrollWidth > each.clientWidth + 1).map(each => each.tagName + ' ' + each.innerText.slice(0, 80))
        """;

    private static final String AXE = """
        axe.run({resultTypes: ['violations']}).then(found => arguments[0](found.violations
            .filter(each => ['serious', 'critical'].includes(each.impact))
            .map(each => each.id + ': ' + each.nodes[0].html + each.nodes[0].failureSummary)))
        """;

    private final ChromeDriver driver;
    private int clicks;

    public Browser() {
        ChromeOptions options = new ChromeOptions()
                .setBinary(Tool.CHROMIUM.require().toFile())
                .addArguments(
                        "--headless=new",
                        "--disable-gpu",
                        "--disable-quic",
                        "--ignore-certificate-errors", // Each test cluster has its own CA.
                        "--disable-dev-shm-usage",
                        "--disable-background-networking",
                        "--disable-component-update",
                        "--hide-scrollbars");
        if (System.getProperty("user.name").equals("root")) {
            options.addArguments("--no-sandbox"); // Chromium refuses to run as root otherwise.
        }
        options.setCapability("goog:loggingPrefs", Map.of("browser", "WARNING"));
        driver = new ChromeDriver(
                new ChromeDriverService.Builder()
                        .usingDriverExecutable(
                                Tool.CHROMIUM.require("chromedriver").toFile())
                        .withEnvironment(Map.of("TZ", "America/Fortaleza"))
                        .build(),
                options);
        driver.manage().timeouts().scriptTimeout(Timeouts.LONG);
        resize(1280, 800);
    }

    public void open(String url) {
        driver.get("about:blank");
        errors();
        driver.get(url);
        clicks = 0;
        awaitLoaded();
    }

    /** Goes to {@code #/path} within the page. */
    public void go(String path) {
        later("location.hash = '#/" + path + "'; setTimeout(arguments[0], 100)");
        awaitLoaded();
    }

    private void awaitLoaded() {
        OperatorSession.soon()
                .untilAsserted(() -> assertThat(script(
                                "return !!document.querySelector('h1') && !document.querySelector('[aria-busy=true]')"))
                        .as(() -> text("body") + errors())
                        .isEqualTo("true"));
    }

    public String script(String code) {
        return String.valueOf(driver.executeScript(code));
    }

    /** Runs an asynchronous script, and returns the value that it passes to {@code arguments[0]}. */
    public String later(String code) {
        return String.valueOf(driver.executeAsyncScript(code));
    }

    public String text(String selector) {
        return script("return [...document.querySelectorAll('" + selector
                + "')].map(each => each.innerText ?? each.textContent).join('\\n')");
    }

    public void sees(String selector, String... texts) {
        OperatorSession.soon().untilAsserted(() -> assertThat(text(selector)).contains(texts));
    }

    /**
     * Waits for findings with these texts. Their rank depends on timing, so the minor ones count although they are
     * folded.
     */
    public void seesFindings(String... texts) {
        OperatorSession.soon()
                .untilAsserted(() -> assertThat(script("return [...document.querySelectorAll('.findings')].map(each =>"
                                + " each.textContent).join()"))
                        .contains(texts));
    }

    /** Waits until a JavaScript expression has this value. */
    public void evaluates(String expression, String value) {
        OperatorSession.soon()
                .untilAsserted(() -> assertThat(script("return " + expression))
                        .as(() -> expression + " on " + text("body"))
                        .isEqualTo(value));
    }

    /** Waits until no element that matches a CSS selector has one of these texts. */
    public void missesAll(String selector, String... texts) {
        OperatorSession.soon().untilAsserted(() -> assertThat(text(selector)).doesNotContain(texts));
    }

    /** Records from now on what the elements that match a CSS selector say, even for a moment. */
    public void record(String selector) {
        script("""
            window.recorded = new Set();
            const note = () => document.querySelectorAll('%s').forEach(each => recorded.add(each.textContent));
            new MutationObserver(note).observe(document.body, {subtree: true, childList: true, characterData: true});
            note();
            """.formatted(selector));
    }

    /** Returns the texts since {@link #record}, in the order of their first appearance. */
    public String recorded() {
        return script("return [...recorded].join('\\n')");
    }

    /** Replaces the text of the page's search field, and presses Enter. */
    public void search(String text) {
        script("document.querySelector('[type=search]').select(); document.querySelector('[type=search]').focus()");
        type(text + "\n");
    }

    /** Clicks the first link or button with this text. A text that ends in a slash is matched as a prefix. */
    public void click(String text) {
        clicks++;
        OperatorSession.soon()
                .ignoreExceptionsInstanceOf(WebDriverException.class)
                .untilAsserted(() -> driver.findElement(By.xpath("//*[self::a[@href] or self::button[not(@disabled)]]["
                                + (text.endsWith("/") ? "starts-with(., '" + text + "')]" : ". = '" + text + "']")))
                        .click());
    }

    /** Clicks the first element that matches a CSS selector. */
    public void clickOn(String selector) {
        clicks++;
        OperatorSession.soon()
                .ignoreExceptionsInstanceOf(WebDriverException.class)
                .untilAsserted(
                        () -> driver.findElement(By.cssSelector(selector)).click());
    }

    public void confirm(String button) {
        click(button);
        driver.switchTo().alert().accept();
    }

    public void type(CharSequence... keys) {
        new Actions(driver).sendKeys(keys).perform();
    }

    /** Returns the number of clicks since the page was opened. */
    public int clicks() {
        return clicks;
    }

    /** Returns the messages in the browser's log since the last call. */
    public List<String> errors() {
        return driver.manage().logs().get("browser").getAll().stream()
                .map(entry -> entry.getMessage())
                .toList();
    }

    private void resize(int width, int height) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    }

    /** Checks the page and takes screenshots at both widths, in the dark and the light theme. */
    public void inspect(String name) throws IOException {
        if (script("return !window.axe").equals("true")) {
            try (InputStream axe = Objects.requireNonNull(Browser.class.getResourceAsStream("/axe.min.js"))) {
                script(new String(axe.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        for (int width : List.of(360, 1280)) {
            for (String scheme : List.of("dark", "light")) {
                photograph(name, width, scheme);
                if ((width == 360) == scheme.equals("dark")) { // Covers each width and each scheme once.
                    assertThat(later(AXE)).as("axe on " + name + " at " + width).isEqualTo("[]");
                }
            }
        }
        assertThat(errors()).as(name).isEmpty();
    }

    public void photograph(String name, int width, String scheme) throws IOException {
        driver.executeCdpCommand(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
        resize(width, 400);
        awaitLoaded();
        resize(width, Math.min(3_000, Integer.parseInt(script("return document.documentElement.scrollHeight"))));
        later("requestAnimationFrame(() => setTimeout(arguments[0], document.querySelector('canvas') ? 300 : 0))");
        Files.write(
                Files.createDirectories(SCREENSHOTS).resolve(name + "-" + width + "-" + scheme + ".png"),
                driver.getScreenshotAs(OutputType.BYTES));
        assertThat(script(OVERFLOWS)).as("cut off on " + name + " at " + width).isEqualTo("[]");
        assertThat(text("body")).doesNotContain("NaN", "undefined", "Infinity", "[object", "1970-");
        resize(width, 800);
    }

    @Override
    public void close() {
        driver.quit();
    }
}
