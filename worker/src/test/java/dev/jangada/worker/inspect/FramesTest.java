package dev.jangada.worker.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class FramesTest {
    private static final StackTraceElement SOCKET = frame("platform", "java.net.Socket", 1);
    private static final StackTraceElement DRIVER = frame("job", "org.postgresql.core.PGStream", 2);
    private static final StackTraceElement LOOK_UP = frame("job", "com.acme.rates.Rates", 3);
    private static final StackTraceElement FUNCTION = frame("job", "com.acme.Visits", 4);
    private static final StackTraceElement ENGINE = frame("app", "dev.jangada.engine.MapRunner", 5);
    private static final StackTraceElement API = frame("app", "dev.jangada.api.text.Utf8", 6);

    private static StackTraceElement frame(String loader, String type, int line) {
        return new StackTraceElement(loader, null, null, type, "run", type.replaceAll(".*\\.", "") + ".java", line);
    }

    @Test
    void timeInALibraryCountsForTheLineThatCallsIt() {
        assertThat(Frames.ownLine(List.of(SOCKET, DRIVER, LOOK_UP, FUNCTION, ENGINE)))
                .contains("Rates.java:3");
        assertThat(Frames.ownLine(List.of(API, FUNCTION, ENGINE))).contains("Visits.java:4");
    }

    @Test
    void timeAfterAnEmitDoesNotCountForTheFunctionThatEmits() {
        assertThat(Frames.ownLine(List.of(SOCKET, ENGINE, FUNCTION, ENGINE))).isEmpty();
        assertThat(Frames.ownLine(List.of(LOOK_UP, ENGINE, FUNCTION, ENGINE))).contains("Rates.java:3");
    }
}
