package org.example.jobs;

import static dev.jangada.api.type.Type.LONG;
import static dev.jangada.api.type.Type.STRING;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.Text;
import dev.jangada.api.annotation.Check;
import dev.jangada.api.annotation.SuppressCheck;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Jobs that users have reported as failing in similar systems. Each is packaged in its own jar. */
public final class EverydayJobs {
    private EverydayJobs() {}

    /** Queries a database through a JDBC driver that registers itself with the JVM. */
    public static final class AsksDatabase implements JobDefinition {
        /** A driver for {@code jdbc:fake:}. */
        public static final class FakeDriver implements Driver {
            static {
                try {
                    DriverManager.registerDriver(new FakeDriver());
                } catch (SQLException e) {
                    throw new ExceptionInInitializerError(e);
                }
            }

            @Override
            public @Nullable Connection connect(String url, Properties info) {
                return acceptsURL(url)
                        ? (Connection) Proxy.newProxyInstance(
                                FakeDriver.class.getClassLoader(),
                                new Class<?>[] {Connection.class},
                                (proxy, method, arguments) -> null)
                        : null;
            }

            @Override
            public boolean acceptsURL(String url) {
                return url.startsWith("jdbc:fake:");
            }

            @Override
            public DriverPropertyInfo[] getPropertyInfo(String url, Properties info) {
                return new DriverPropertyInfo[0];
            }

            @Override
            public int getMajorVersion() {
                return 1;
            }

            @Override
            public int getMinorVersion() {
                return 0;
            }

            @Override
            public boolean jdbcCompliant() {
                return false;
            }

            @Override
            public Logger getParentLogger() {
                return Logger.getGlobal();
            }
        }

        @Override
        public void define(JobBuilder job) {
            job.read(Text.utf8())
                    .flatMapToPairs(STRING, LONG, (line, out) -> {
                        try (Connection connection = DriverManager.getConnection("jdbc:fake:x")) {
                            out.emit(connection == null ? "none" : "ok", 1);
                        }
                    })
                    .sum()
                    .writeText();
        }
    }

    /** Registers a URL stream handler, which a JVM accepts only once. Code that reads HDFS by URL does this. */
    public static final class RegistersHandler implements JobDefinition {
        static {
            URL.setURLStreamHandlerFactory(protocol -> null);
        }

        @Override
        public void define(JobBuilder job) {
            job.read(Text.utf8()).writeText();
        }
    }

    /** Keeps a large buffer in a thread-local variable. */
    public static final class FillsThreads implements JobDefinition {
        private static final ThreadLocal<byte[]> TABLE = ThreadLocal.withInitial(() -> new byte[300 << 20]);

        @Override
        public void define(JobBuilder job) {
            job.read(Text.utf8())
                    .flatMapToPairs(STRING, LONG, (line, out) -> out.emit("size", TABLE.get().length))
                    .max()
                    .writeText();
        }
    }

    /** Numbers the lines with a thread-local counter. */
    public static final class CountsInThreads implements JobDefinition {
        private static final ThreadLocal<int[]> MET = ThreadLocal.withInitial(() -> new int[1]);

        @Override
        public void define(JobBuilder job) {
            job.read(Text.utf8())
                    .flatMap(STRING, (line, out) -> out.emit(line + " " + ++MET.get()[0]))
                    .writeText();
        }
    }

    /** Uses {@code ServiceLoader} in its definition, in its functions, and in the common thread pool. */
    public static final class FindsServices implements JobDefinition {
        /** A service that filters lines. */
        public interface Rule {
            /** Returns whether to keep the line. */
            boolean keeps(String line);
        }

        /** Keeps only short lines. */
        public static final class ShortLines implements Rule {
            @Override
            public boolean keeps(String line) {
                return line.length() < 3;
            }
        }

        private static List<Rule> rules() {
            List<Rule> rules = new ArrayList<>();
            ServiceLoader.load(Rule.class).forEach(rules::add);
            return rules;
        }

        @Override
        public void define(JobBuilder job) {
            List<Rule> rules = rules();
            job.read(Text.utf8())
                    .filter(line -> rules.stream().allMatch(rule -> rule.keeps(line.toString())))
                    .flatMap(STRING, (line, out) -> {
                        // A parallel stream might run entirely in the calling thread.
                        FutureTask<Integer> inCommonPool = new FutureTask<>(() -> rules().size());
                        ForkJoinPool.commonPool().execute(inCommonPool);
                        out.emit(line + " " + rules().size() + " " + inCommonPool.get());
                    })
                    .writeText();
        }
    }

    /** Removes duplicate lines with a static set, and fails once on the line "c". */
    public static final class RemembersLines implements JobDefinition {
        @SuppressCheck(Check.STATE)
        private static final Set<String> SEEN = new HashSet<>();

        @Override
        public void define(JobBuilder job) {
            File flag = new File(job.arguments().string("flag"));
            job.read(Text.utf8())
                    .flatMap(STRING, (line, out) -> {
                        if (SEEN.add(line.toString())) {
                            out.emit(line.toString());
                        }
                        if (line.toString().equals("c") && flag.createNewFile()) {
                            throw new IllegalStateException("hiccup");
                        }
                    })
                    .writeText();
        }
    }

    /** Removes duplicate lines with a static set, and sorts them, which needs a sample first. */
    public static final class SortsWhatItRemembers implements JobDefinition {
        @SuppressCheck(Check.STATE)
        private static final Set<String> SEEN = new HashSet<>();

        @Override
        public void define(JobBuilder job) {
            job.read(Text.utf8())
                    .flatMapToPairs(STRING, LONG, (line, out) -> {
                        if (SEEN.add(line.toString())) {
                            out.emit(line.toString(), 1);
                        }
                    })
                    .partitionByRange()
                    .sum()
                    .writeText();
        }
    }

    /** Starts a process that inherits the standard streams of the executor. */
    public static final class StartsProcess implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            job.read(Text.utf8())
                    .flatMap(STRING, (line, out) -> {
                        Process process = new ProcessBuilder("sh", "-c", "cat; echo the process was here")
                                .inheritIO()
                                .start();
                        out.emit(line + " " + process.waitFor());
                    })
                    .writeText();
        }
    }

    /** Sets the interrupt flag of its own thread, as code that catches {@code InterruptedException} does. */
    public static final class InterruptsItself implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            job.read(Text.utf8())
                    .flatMapToPairs(STRING, LONG, (line, out) -> {
                        out.emit(line.toString(), 1);
                        Thread.currentThread().interrupt();
                    })
                    .reduceGroups(STRING, LONG, (key, values, out) -> {
                        out.emit(key, 1);
                        Thread.currentThread().interrupt();
                    })
                    .writeText();
        }
    }

    /** Needs a class that is not in its jar. */
    public static final class NeedsLibrary implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            job.read(Text.utf8())
                    .flatMap(STRING, (line, out) -> out.emit(Library.shout(line.toString())))
                    .writeText();
        }
    }

    /** Reads standard input and closes the standard streams. */
    public static final class ClosesStreams implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            job.read(Text.utf8())
                    .flatMap(STRING, (line, out) -> {
                        try {
                            out.emit(line + " " + System.in.read());
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                        System.out.close();
                        System.err.close();
                    })
                    .writeText();
        }
    }
}
