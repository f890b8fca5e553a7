package dev.jangada.benchmarks.suite;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Measures whole commands on an idle machine.
 *
 * @param log the file that receives the output of each command
 * @param idleSeconds how long the machine must be idle before a command starts
 */
record CommandTimer(Path log, PrintWriter out, int idleSeconds) {
    private static final int TIMEOUT_MINUTES = 30;

    /** Loads an input into the page cache, runs a command, and returns its duration in seconds. */
    double time(List<String> command, Path input) throws IOException, InterruptedException {
        new ProcessBuilder("sync").start().waitFor(); // Flush earlier writes, so that they do not slow this run.
        if (!IdleWait.await(idleSeconds)) {
            out.println("warning: the machine may be busy during the next command");
        }
        Inputs.warm(input);
        return run(command);
    }

    /** Runs a command at once, and returns its duration in seconds. */
    double run(List<String> command) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        process.getOutputStream().close();
        boolean ended = process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES);
        double seconds = (System.nanoTime() - begin) / 1e9;
        if (!ended) {
            process.destroyForcibly();
        }
        if (!ended || process.exitValue() != 0) {
            throw new IOException(String.join(" ", command)
                    + (ended ? " ended with code " + process.exitValue() : " took too long") + ":\n"
                    + Files.readString(log));
        }
        return seconds;
    }
}
