package dev.jangada.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.cli.TestTerminal;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.MasterClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests certificate mistakes that would leave a user with unintended rights or mislead the operator. */
class SecurityCommandTest {
    private static final String NOBODY = "127.0.0.1:1";

    private final TestTerminal console = new TestTerminal();

    @TempDir
    private Path directory;

    private Path ca;

    @BeforeEach
    void issueAna() {
        ca = directory.resolve("blue");
        assertThat(console.run("security", "init", ca.toString())).isZero();
        issue("ana", "operate");
    }

    private void issue(String name, String role) {
        assertThat(console.run(
                        "security", "issue", "user", name, "--ca=" + ca, "--role=" + role, "--masters=" + NOBODY))
                .isZero();
    }

    @Test
    void nameThatTheCaDoesNotKnowIsNotRevoked() {
        assertThat(console.run("security", "revoke", "user", "anna", "--ca=" + ca, "--masters=" + NOBODY))
                .isEqualTo(ExitCode.FAILED);
        assertThat(console.err()).contains("nothing was revoked", "user/anna");
    }

    @Test
    void changingARoleWarnsThatOldCopiesKeepTheirs() {
        issue("ana", "operate");
        assertThat(console.err()).doesNotContain("keep the role");

        issue("ana", "view");
        assertThat(console.err()).contains("keep the role operate", "revoke user ana");
    }

    @Test
    void mismatchedKeyIsNotBlamedOnTheMasters() throws IOException {
        issue("vic", "view");
        Files.copy(ca.resolve("user/vic/tls.key"), ca.resolve("user/ana/tls.key"), StandardCopyOption.REPLACE_EXISTING);

        try (MasterClient client =
                new MasterClient(MasterAddresses.parse(ca.resolve("user/ana").toString()), Duration.ofMillis(1))) {
            assertThatThrownBy(client::masterList).hasMessageContaining("tls.key is not the key of tls.crt");
        }
    }
}
