package dev.jangada.cli.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import dev.jangada.worker.task.report.OutputCapture;
import java.util.regex.Pattern;
import org.slf4j.Marker;

/** Lets a job log from the level INFO upwards, however quiet Jangada itself is. Stateless. */
final class JobLogFilter extends TurboFilter {
    /** Jangada and the libraries that it calls in the thread of an attempt. They keep their configured levels. */
    private static final Pattern FRAMEWORK = Pattern.compile(
            "(dev\\.jangada|io\\.(netty|grpc)|software\\.amazon|org\\.apache\\.(hadoop|hc|iceberg|parquet|avro|ratis))\\.");

    /** Returns whether a line of this logger, written by the calling thread, comes from a job. */
    static boolean isOfJob(String logger) {
        return OutputCapture.isActive() && !FRAMEWORK.matcher(logger).lookingAt();
    }

    @Override
    public FilterReply decide(
            Marker marker, Logger logger, Level level, String format, Object[] values, Throwable thrown) {
        return level.isGreaterOrEqual(Level.INFO) && isOfJob(logger.getName())
                ? FilterReply.ACCEPT
                : FilterReply.NEUTRAL;
    }
}
