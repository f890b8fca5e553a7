package dev.jangada.cli.server;

import dev.jangada.cli.config.Setting;
import dev.jangada.cli.config.Settings;
import dev.jangada.security.Credentials;
import dev.jangada.security.Security;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * The {@code --security} setting of masters and workers. It has no default, so a cluster runs without security only on
 * explicit request.
 */
final class SecuritySetting {
    static final Setting SETTING = Setting.of(
            "security",
            "DIR|none",
            "directory with ca.crt, tls.crt and tls.key from 'jangada security issue'; none"
                    + " disables authentication and encryption");

    private SecuritySetting() {}

    static Security of(Settings settings) {
        if (settings.find(SETTING.key()).isEmpty()) {
            settings.problem(
                    SETTING.key(),
                    "give --security DIR, with a directory from 'jangada security issue', or"
                            + " --security none on a fully trusted network");
            return Security.NONE;
        }
        return settings.parsed(
                        SETTING.key(),
                        text -> text.equals("none")
                                ? Security.NONE
                                : Security.of(Credentials.in(Path.of(text)).checked()))
                .orElse(Security.NONE);
    }

    /** Logs a warning if security is off or the certificate expires soon. Call this after the server has started. */
    static void warn(Security security) {
        (security.equals(Security.NONE)
                        ? Optional.of(Security.NONE_WARNING)
                        : security.credentials().flatMap(Credentials::warning))
                .ifPresent(LoggerFactory.getLogger(Security.class)::warn);
    }
}
