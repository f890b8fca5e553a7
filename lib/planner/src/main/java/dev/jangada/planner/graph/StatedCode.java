package dev.jangada.planner.graph;

import dev.jangada.usercode.CallSite;
import java.util.Map;

/**
 * A job definition that states the code of its operators with {@link CallSite#withCode}. That
 * code also covers the job's shipped files.
 */
public interface StatedCode {
    /** Returns whether the graph and the stated code reflect an argument. Any other may affect every operator. */
    boolean covers(String argument);

    /** Returns hashes of the files that some stated code covers, by subjects that name them in a summary. */
    default Map<String, String> filesOf(String code) {
        return Map.of();
    }
}
