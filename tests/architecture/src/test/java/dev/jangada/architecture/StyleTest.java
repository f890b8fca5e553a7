package dev.jangada.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StyleTest {

    @Test
    void everySourceObeys() throws IOException {
        List<SourceFile> sources = SourceFile.ofAllModules();
        assertThat(sources).as("sources found").hasSizeGreaterThan(20);
        List<String> violations = StyleCheck.violations(sources);
        assertThat(violations)
                .as("%d style violations:%n%s", violations.size(), String.join("\n", violations))
                .isEmpty();
    }

    @Test
    void longFileIsReported() {
        String lines = "// line\n".repeat(StyleRules.FILE_LINES);
        assertThat(violations("T", lines + "class T {}\n"))
                .singleElement()
                .asString()
                .contains("801 lines");
        assertThat(violations("T", lines.substring(8) + "class T {}\n")).isEmpty();
    }

    @Test
    void wideCommentIsReported() {
        String comment = "// a " + "b".repeat(StyleRules.COLUMNS - 5);
        assertThat(violations("T", comment + "\nclass T {}")).isEmpty();
        assertThat(violations("T", comment + "b\nclass T {}"))
                .singleElement()
                .asString()
                .contains("wrap it");
    }

    @Test
    void longMethodIsReported() {
        assertThat(violations("T", methodOf(StyleRules.METHOD_LINES + 1)))
                .singleElement()
                .asString()
                .startsWith("m/src/main/java/T.java:2: ")
                .contains("long61 has 61 lines");
        assertThat(violations("T", methodOf(StyleRules.METHOD_LINES))).isEmpty();
    }

    @Test
    void statedReasonAllowsALongMethod() {
        String method = methodOf(StyleRules.METHOD_LINES + 1);

        assertThat(violations("T", method.replaceFirst("run\\(\\);", "// Long because it is one table.")))
                .isEmpty();
        assertThat(violations("T", method.replaceFirst("run\\(\\);", "// Long because")))
                .hasSize(1);
    }

    private static String methodOf(int lines) {
        return "class T {\n  void long%d() {\n%s  }\n}\n".formatted(lines, "    run();\n".repeat(lines - 2));
    }

    @Test
    void manyParametersAreReportedExceptInRecords() {
        String eight = "int a, int b, int c, int d, int e, int f, int g, int h";
        assertThat(violations("T", "class T { void m(" + eight + ") {} }"))
                .singleElement()
                .asString()
                .contains("8 parameters");
        assertThat(violations("T", "class T { T(" + eight + ") {} }")).hasSize(1);
        assertThat(violations("T", "class T { void m(" + eight.substring(7) + ") {} }"))
                .isEmpty();
        assertThat(violations("T", "record T(" + eight + ") { T { run(); } }")).isEmpty();
        assertThat(violations("T", "record T(" + eight + ") { void m(" + eight + ") {} }"))
                .hasSize(1);
    }

    @Test
    void workLeftForLaterNeedsAReason() {
        String later = "TO" + "DO";
        assertThat(violations("T", "// " + later + " fix\nclass T {}")).hasSize(1);
        assertThat(violations("T", "// FIX" + "ME\nclass T {}")).hasSize(1);
        assertThat(violations("T", "/* XX" + "X */ class T {}")).hasSize(1);
        assertThat(violations("T", "// " + later + "(reason: )\nclass T {}")).hasSize(1);
        assertThat(violations("T", "// " + later + "(reason: waits for 2.0) fix\nclass T {}"))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Thread.sleep(1)",
                "java.lang.Thread.sleep(1)",
                "TimeUnit.SECONDS.sleep(1)",
                "MILLISECONDS.sleep(1)"
            })
    void sleepInATestIsReported(String call) {
        String text = "class T { void m() { " + call + "; } }";
        assertThat(StyleCheck.violations(List.of(new SourceFile("m/src/test/java/T.java", text))))
                .singleElement()
                .asString()
                .contains("sleeps");
        assertThat(violations("T", text)).as("in main code").isEmpty();
    }

    @Test
    void swallowedFailureIsReported() {
        assertThat(violations("T", "class T { void m() { try { run(); } catch (Exception ignored) {} } }"))
                .singleElement()
                .asString()
                .contains("swallowed");
        assertThat(violations("T", "class T { void m() { try { run(); } catch (Exception e) {\n// gone anyway\n} } }"))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"JobManager", "JobHelper", "JobUtil", "JobUtils", "JobImpl", "JobData"})
    void vagueNameIsReported(String name) {
        assertThat(violations(name, "class " + name + " {}"))
                .singleElement()
                .asString()
                .contains(name);
        assertThat(violations("T", "class T { interface " + name + " {} }")).hasSize(1);
        assertThat(violations("Metadata", "class Metadata {}")).isEmpty();
    }

    @Test
    void packageWithoutPurposeIsReported() {
        SourceFile type = new SourceFile("m/src/main/java/p/T.java", "package p; class T {}");
        SourceFile marked = new SourceFile("m/src/main/java/p/package-info.java", "@NullMarked package p;");
        SourceFile unmarked = new SourceFile("m/src/main/java/p/package-info.java", "package p;");
        assertThat(StyleCheck.violations(List.of(type)))
                .singleElement()
                .asString()
                .contains("p:1: no package-info.java");
        assertThat(StyleCheck.violations(List.of(type, unmarked)))
                .singleElement()
                .asString()
                .contains("not @NullMarked");
        assertThat(StyleCheck.violations(List.of(type, marked))).isEmpty();
    }

    @Test
    void brokenSourceIsReported() {
        assertThat(violations("T", "class T {")).anyMatch(each -> each.startsWith("does not parse"));
    }

    /** Returns the violations in a synthetic main source file, except for the missing package-info. */
    private static List<String> violations(String name, String text) {
        return StyleCheck.violations(List.of(new SourceFile("m/src/main/java/" + name + ".java", text))).stream()
                .filter(each -> !each.contains("no package-info"))
                .toList();
    }
}
