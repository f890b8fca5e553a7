package dev.jangada.common;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

@DisabledOnOs(OS.WINDOWS)
class ShellWordsTest {
    @Test
    void shellGetsEachValueAsOneUnchangedWord() throws Exception {
        List<String> values = List.of(
                "/my data",
                "a;echo b",
                "it's",
                "$HOME",
                "`id`",
                "*",
                "[::1]:7102",
                "~",
                "",
                "a\nb",
                "\\",
                "#",
                "{a,b}");
        String words = values.stream().map(ShellWords::quote).collect(Collectors.joining(" "));
        Process shell = new ProcessBuilder("sh", "-c", "printf '%s|' " + words).start();
        assertThat(new String(shell.getInputStream().readAllBytes(), UTF_8)).isEqualTo(String.join("|", values) + "|");
        assertThat(shell.waitFor()).isZero();
    }

    @Test
    void ordinaryValueHasNoQuotes() {
        assertThat(ShellWords.quote("/var/lib/day=1/w-1.d")).isEqualTo("/var/lib/day=1/w-1.d");
        assertThat(ShellWords.quote("m1:7102,m2:7102")).isEqualTo("m1:7102,m2:7102");
    }
}
