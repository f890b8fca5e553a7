package dev.jangada.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrowserLaunchTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Linux      | DISPLAY         | setsid xdg-open
        Linux      | WAYLAND_DISPLAY | setsid xdg-open
        Linux      | SSH_CONNECTION  | ''
        Linux      | BROWSER         | value
        Mac OS X   | TERM            | open
        Mac OS X   | SSH_CONNECTION  | ''
        Windows 11 | TERM            | rundll32 url.dll,FileProtocolHandler
        Windows 11 | SSH_CONNECTION  | ''
        """)
    void browserIsStartedOnlyWhereTheUserCanSeeIt(String system, String variable, String command) {
        assertThat(String.join(" ", BrowserLaunch.command(system, Map.of(variable, "value"))))
                .isEqualTo(command);
    }
}
