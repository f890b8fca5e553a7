package dev.jangada.integration.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A bash script that follows Markdown pages as a reader would.
 *
 * <p>The script runs each {@code sh} block. It saves each {@code java} block that has a public class in the current
 * directory. A {@code text} block directly after an {@code sh} block is the exact output expected from that block.
 */
final class PageScript {
    private static final Pattern PUBLIC_CLASS = Pattern.compile("(?m)^public (?:final )?class (\\w+)");

    /** The start of an HTML comment above a block that is saved under the following name. */
    private static final String FILE = "file:";

    private final StringBuilder script = new StringBuilder();

    /** Appends commands that are not on a page. */
    PageScript add(String commands) {
        script.append(commands).append('\n');
        return this;
    }

    /** Appends the blocks of a page, given by its path in the repository. */
    PageScript follow(String page) throws IOException {
        var blocks = CodeBlock.readAll(CodeBlock.PROJECT.resolve(page));
        for (int i = 0; i < blocks.size(); i++) {
            CodeBlock block = blocks.get(i);
            Matcher publicClass = PUBLIC_CLASS.matcher(block.code());
            if (block.language().equals("java") && publicClass.find()) {
                add("cat >" + publicClass.group(1) + ".java" + hereDocument(block));
            } else if (block.comment().startsWith(FILE)) {
                add("cat >" + block.comment().substring(FILE.length()).strip() + hereDocument(block));
            } else if (block.language().equals("sh")) {
                boolean hasExpectedOutput = i + 1 < blocks.size() && isExpectedOutput(blocks.get(i + 1));
                add(
                        hasExpectedOutput
                                ? "{\n" + block.code() + "} >actual.txt\ndiff - actual.txt"
                                        + hereDocument(blocks.get(i + 1))
                                : block.code());
            }
        }
        return this;
    }

    /** Runs the script in {@code directory}, and fails the test with the script's trace if a command fails. */
    void run(Path directory, Map<String, String> environment) throws IOException, InterruptedException {
        Path log = Files.createTempFile(directory, "script", ".log");
        var builder = new ProcessBuilder("bash", "-euxo", "pipefail", "-c", script.toString())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        Map<String, String> variables = builder.environment();
        variables.remove("JANGADA_MASTERS");
        variables.remove("JANGADA_ALLOW_WRITE");
        // The JDK that compiled the jars must also run them.
        String javaHome = System.getProperty("java.home");
        variables.put("JAVA_HOME", javaHome);
        variables.put("PATH", javaHome + "/bin:" + variables.get("PATH"));
        variables.putAll(environment);
        Process shell = builder.start();
        try {
            int exitCode = shell.waitFor();
            String trace = Files.readString(log);
            assertThat(exitCode).as("%s", trace).isZero();
            System.out.println(trace);
        } finally {
            shell.descendants().forEach(ProcessHandle::destroy);
            shell.destroy();
        }
    }

    private static boolean isExpectedOutput(CodeBlock block) {
        return block.language().equals("text") && block.textBefore().isEmpty();
    }

    private static String hereDocument(CodeBlock block) {
        return " <<'END_OF_BLOCK'\n" + block.code() + "END_OF_BLOCK";
    }
}
