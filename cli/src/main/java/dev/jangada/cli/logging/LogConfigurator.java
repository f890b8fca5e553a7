package dev.jangada.cli.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ConfiguratorRank;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.spi.ContextAwareBase;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Configures Logback for commands and servers. It takes precedence over Logback's default configuration, so
 * {@code logback.xml} and the {@code logback.configurationFile} property are ignored.
 */
@ConfiguratorRank(ConfiguratorRank.CUSTOM_LOW_PRIORITY)
public final class LogConfigurator extends ContextAwareBase implements Configurator {
    private static final String SERVER_LINE =
            "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} level=%-5level logger=%logger{0} %replace(%kvp{NONE}){'.+','$0"
                    + " '}%msg%n%ex";
    private static final String COMMAND_LINE = "jangada: %-5level %logger{0}: %msg%n%ex{short}";
    private static final String JOB_LINE = "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger: %msg%n%ex";

    /** Loggers whose errors are routine or already reported by Jangada, such as a failed start. */
    private static final List<String> NOISY =
            List.of("org.apache.ratis.util.LifeCycle", "org.apache.ratis.grpc", "org.apache.ratis.thirdparty");

    /** Loggers whose warnings matter: JVM pauses, and a leader that has lost its majority. */
    private static final List<String> IMPORTANT =
            List.of("org.apache.ratis.util.JvmPauseMonitor", "org.apache.ratis.server.RaftServer$Division");

    @Override
    public ExecutionStatus configure(LoggerContext context) {
        LogProfile profile = LogProfile.chosen();
        boolean server = profile == LogProfile.SERVER;
        Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        root.addAppender(
                appender(context, server ? SERVER_LINE : COMMAND_LINE, server ? "System.out" : "System.err", false));
        root.addAppender(appender(context, JOB_LINE, "System.err", true));
        context.addTurboFilter(new JobLogFilter());
        root.setLevel(profile == LogProfile.QUIET ? Level.ERROR : Level.WARN);
        context.getLogger("dev.jangada").setLevel(profile == LogProfile.QUIET ? Level.WARN : Level.INFO);
        configureRatis(context, profile);
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    /** Creates an appender for the lines of jobs, or for all other lines. */
    private static ConsoleAppender<ILoggingEvent> appender(
            LoggerContext context, String pattern, String target, boolean isForJobs) {
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setContext(context);
        encoder.setPattern(pattern);
        if (isForJobs) {
            encoder.setCharset(StandardCharsets.UTF_8); // The log of an attempt is read as UTF-8 in every locale.
        }
        encoder.start();
        ConsoleAppender<ILoggingEvent> appender = new ConsoleAppender<>() {
            @Override
            protected void append(ILoggingEvent event) {
                if (JobLogFilter.isOfJob(event.getLoggerName()) == isForJobs) {
                    super.append(event);
                }
            }
        };
        appender.setContext(context);
        appender.setTarget(target);
        appender.setEncoder(encoder);
        appender.start();
        return appender;
    }

    /**
     * Silences most of Ratis. It logs warnings and stack traces whenever a peer is briefly unreachable, which happens
     * at every failover and shutdown. Jangada logs the relevant events itself.
     */
    private static void configureRatis(LoggerContext context, LogProfile profile) {
        boolean server = profile == LogProfile.SERVER;
        context.getLogger("org.apache.ratis").setLevel(server ? Level.ERROR : Level.OFF);
        if (!server) {
            context.getLogger("io.grpc").setLevel(Level.OFF);
            return;
        }
        NOISY.forEach(name -> context.getLogger(name).setLevel(Level.OFF));
        IMPORTANT.forEach(name -> context.getLogger(name).setLevel(Level.WARN));
    }
}
