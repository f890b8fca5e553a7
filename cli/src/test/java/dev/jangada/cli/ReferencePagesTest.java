package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Tests that the generated reference pages are current. Run it with {@code -Dgolden.update=true} to rewrite them. */
class ReferencePagesTest {

    private static final Path REFERENCE = Path.of("../docs/reference");

    private final ReferencePages pages = new ReferencePages(JangadaCommand.root(new TestTerminal().console(), "", ""));

    @Test
    void commandReferenceIsCurrent() throws IOException {
        assertCurrent("cli.md", pages.commands());
    }

    @Test
    void settingsReferenceIsCurrent() throws IOException {
        assertCurrent("settings.md", pages.settings());
    }

    private static void assertCurrent(String name, String expected) throws IOException {
        Path page = REFERENCE.resolve(name);
        if (Boolean.getBoolean("golden.update")) {
            Files.createDirectories(REFERENCE);
            Files.writeString(page, expected);
        }
        assertThat(page)
                .as("%s is stale: run this test with -Dgolden.update=true and commit the page", name)
                .hasContent(expected);
    }
}
