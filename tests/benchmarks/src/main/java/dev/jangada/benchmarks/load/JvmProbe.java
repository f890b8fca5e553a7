package dev.jangada.benchmarks.load;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Measures the heap usage of another JVM on this machine. */
final class JvmProbe {
    private static final Pattern TOTAL = Pattern.compile("(?m)^Total\\s+\\d+\\s+(\\d+)");

    private final ProcessHandle process;

    JvmProbe(ProcessHandle process) {
        this.process = process;
    }

    /** Returns the size of all live objects after a full collection. */
    long liveHeapBytes() throws IOException, InterruptedException {
        Path java = Path.of(process.info().command().orElseThrow());
        Process jcmd = new ProcessBuilder(
                        java.resolveSibling("jcmd").toString(), String.valueOf(process.pid()), "GC.class_histogram")
                .redirectErrorStream(true)
                .start();
        String histogram = new String(jcmd.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        Matcher total = TOTAL.matcher(histogram);
        if (jcmd.waitFor() != 0 || !total.find()) {
            throw new IOException("jcmd could not inspect process " + process.pid() + ": " + histogram);
        }
        return Long.parseLong(total.group(1));
    }
}
