package dev.jangada.benchmarks.load;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Measures the memory and time that another JVM on this machine takes. */
record JvmProbe(ProcessHandle process) {
    private static final Pattern TOTAL = Pattern.compile("(?m)^Total\\s+\\d+\\s+(\\d+)");

    /** The share of one core that it takes while {@code time} passes. */
    double coreShare(Duration time) throws InterruptedException {
        long begin = System.nanoTime();
        Duration before = cpu();
        Thread.sleep(time.toMillis());
        return (double) cpu().minus(before).toNanos() / (System.nanoTime() - begin);
    }

    private Duration cpu() {
        return process.info()
                .totalCpuDuration()
                .orElseThrow(() -> new IllegalStateException("process " + process.pid() + " does not run"));
    }

    /** The bytes of all objects that live in it, after a full collection. */
    long liveHeapBytes() throws IOException, InterruptedException {
        Path java = Path.of(process.info().command().orElseThrow());
        Process jcmd = new ProcessBuilder(
                        java.resolveSibling("jcmd").toString(), String.valueOf(process.pid()), "GC.class_histogram")
                .redirectErrorStream(true)
                .start();
        String histogram = new String(jcmd.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        Matcher total = TOTAL.matcher(histogram);
        if (jcmd.waitFor() != 0 || !total.find()) {
            throw new IOException("jcmd could not look into process " + process.pid() + ": " + histogram);
        }
        return Long.parseLong(total.group(1));
    }
}
