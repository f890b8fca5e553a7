package dev.jangada.usercode.loader;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LinkageAdviceTest {
    private static String on(Throwable cause) {
        return LinkageAdvice.forFailure(new IllegalStateException("it failed", cause))
                .orElse("nothing");
    }

    @Test
    void saysHowToShipAMissingClass() {
        assertThat(on(new NoClassDefFoundError("com/example/Csv")))
                .contains("no class com.example.Csv", "--library FILE", "Job.library");
        assertThat(on(new ClassNotFoundException("com.example.Csv"))).contains("no class com.example.Csv");
    }

    @Test
    void namesTheCauseOfAnotherVersion() {
        assertThat(on(new NoSuchMethodError("'void com.example.Csv.parse()'"))).contains("a different version");
    }

    @Test
    void saysWhichSignaturesToLeaveOut() {
        assertThat(on(new SecurityException("Invalid signature file digest for Manifest main attributes")))
                .contains("META-INF/*.SF");
    }

    @Test
    void isSilentAboutOtherFailures() {
        assertThat(on(new NoClassDefFoundError("Could not initialize class com.example.Csv")))
                .isEqualTo("nothing");
        assertThat(on(new SecurityException("not allowed"))).isEqualTo("nothing");
        assertThat(on(new ArithmeticException("/ by zero"))).isEqualTo("nothing");
    }
}
