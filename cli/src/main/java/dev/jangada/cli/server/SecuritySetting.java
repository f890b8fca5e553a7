package dev.jangada.cli.server;

import dev.jangada.cli.config.Setting;
import dev.jangada.cli.config.Settings;
import dev.jangada.security.Credentials;
import dev.jangada.security.Security;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/** Reads {@code --security} of a master or worker, which has no default: a cluster is open only if that is asked for by name. */
final class SecuritySetting {
    static final Setting SETTING = Setting.of(
            "security",
            "DIR|none",
            "",
            "its ca.crt, tls.crt and tls.key, from 'jangada security issue'; none lets everybody in");

    private SecuritySetting() {}

    static Security of(Settings settings) {
        if (settings.find(SETTING.key()).isEmpty()) {
            settings.problem(
                    SETTING.key(),
                    "give --security DIR, which 'jangada security issue' makes; or, in a network that you trust"
                            + " entirely, --security none");
            return Security.NONE;
        }
        return settings.parsed(
                        SETTING.key(),
                        text -> text.equals("none")
                                ? Security.NONE
                                : Security.of(Credentials.in(Path.of(text)).checked()))
                .orElse(Security.NONE);
    }

    /** Once the process has started. */
    static void warn(Security security) {
        (security.equals(Security.NONE)
                        ? Optional.of(Security.NONE_WARNING)
                        : security.credentials().flatMap(Credentials::warning))
                .ifPresent(LoggerFactory.getLogger(Security.class)::warn);
    }
}
