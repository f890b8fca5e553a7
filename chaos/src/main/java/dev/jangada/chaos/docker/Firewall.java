package dev.jangada.chaos.docker;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Adds iptables rules to a container's network namespace. It enters the namespace from the host with nsenter, so the
 * containers need neither iptables nor privileges. The rules disappear when the container stops. Requires root.
 */
final class Firewall {
    private static final int TIMEOUT_SECONDS = 20;

    private final DockerEngine engine;

    Firewall(DockerEngine engine) {
        this.engine = engine;
    }

    /** The action for matching packets. */
    enum Action {
        /** Drops them silently. */
        DROPPED("-j DROP"),
        /** Drops 30% of them. */
        LOSSY("-m statistic --mode random --probability 0.3 -j DROP"),
        /** Resets the connection. */
        RESET("-p tcp -j REJECT --reject-with tcp-reset");

        private final String rule;

        Action(String rule) {
            this.rule = rule;
        }
    }

    /** Applies an action to the packets that a container receives from an address. */
    void incoming(String container, String fromAddress, Action action) throws IOException, InterruptedException {
        rule(container, "INPUT", "-s", fromAddress, action);
    }

    /** Applies an action to the packets that a container sends to an address. */
    void outgoing(String container, String toAddress, Action action) throws IOException, InterruptedException {
        rule(container, "OUTPUT", "-d", toAddress, action);
    }

    private void rule(String container, String chain, String side, String address, Action action)
            throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of("-A", chain, side, address));
        words.addAll(List.of(action.rule.split(" ")));
        iptables(container, words);
    }

    /** Removes all rules. A container that is not running has none. */
    void clear(String container) throws IOException, InterruptedException {
        if (engine.pid(container) > 0) {
            iptables(container, List.of("-F"));
        }
    }

    private void iptables(String container, List<String> words) throws IOException, InterruptedException {
        long pid = engine.pid(container);
        if (pid <= 0) {
            throw new IOException(container + " does not run, so its links cannot be cut");
        }
        List<String> line = new ArrayList<>(List.of("nsenter", "-t", String.valueOf(pid), "-n", "iptables", "-w"));
        line.addAll(words);
        Process process = new ProcessBuilder(line).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS) || process.exitValue() != 0) {
            throw new IOException(String.join(" ", line) + " failed (" + output
                    + "): cutting links needs root, and nsenter and iptables on the host");
        }
    }
}
