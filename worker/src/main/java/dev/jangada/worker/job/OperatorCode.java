package dev.jangada.worker.job;

import com.google.protobuf.ByteString;
import dev.jangada.api.internal.Checksums;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.check.hash.JobHashes;
import dev.jangada.planner.graph.CallSite;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.SinkNode;
import dev.jangada.planner.loader.UserClassLoader;
import dev.jangada.planner.shuffle.Partitioning;
import dev.jangada.planner.transform.Transform;
import dev.jangada.protocol.v1.JobCode;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * Compares the code of a job with that of earlier jars. Operators are numbered as in {@link
 * dev.jangada.planner.physical.StepOperators}.
 *
 * <p>An operator behaves as before if the following are unchanged:
 *
 * <ul>
 *   <li>Its own code, which computes the arguments of its API call, and everything that these arguments reach.
 *   <li>The job's setup code. That is all that {@code define} and the initializers of its class do, apart from
 *       computing the arguments of operators. It can affect any operator, for example through a list that a function
 *       captures.
 *   <li>The rest of the jars, if one of these two may reach code or resources that its instructions do not name.
 * </ul>
 */
public final class OperatorCode {
    /** Later operators share the last hash. Each step stores 32 bytes for each hash in the replicated state. */
    private static final int MAX_OPERATORS = 200;

    private OperatorCode() {}

    /**
     * Hashes the code of a graph: what its definition {@linkplain CallSite#withCode states}, or else what is in its
     * jars.
     */
    public static JobCode of(JobGraph graph, Class<?> definition) {
        List<CallSite> sites = callSites(graph);
        byte[][] hashes = new byte[sites.size()][0];
        JobCode.Builder code = JobCode.newBuilder();
        if (isStated(graph)) {
            Arrays.setAll(hashes, i -> sha256(sites.get(i).code()));
            StringBuilder setup = new StringBuilder();
            for (Node node : graph.nodes()) {
                if (node instanceof Node.Loop loop) { // As in Java, the end of a loop belongs to the setup code.
                    loop.conditions().forEach(end -> setup.append(end.code()).append(loop.mustConverge()));
                }
            }
            code.setSetup(ByteString.copyFrom(sha256(setup.toString())));
        } else if (definition.getClassLoader() instanceof UserClassLoader loader) {
            JobHashes job = new JobHashes(loader, definition, sites);
            code.setSetup(ByteString.copyFrom(job.ofSetup()));
            Arrays.setAll(hashes, i -> job.ofArguments(sites.get(i)));
        }
        for (int i = MAX_OPERATORS; i < hashes.length; i++) {
            hashes[MAX_OPERATORS - 1] = sha256(Arrays.toString(hashes[MAX_OPERATORS - 1]) + Arrays.toString(hashes[i]));
        }
        Arrays.stream(hashes).limit(MAX_OPERATORS).map(ByteString::copyFrom).forEach(code::addOperators);
        return code.build();
    }

    private static byte[] sha256(String text) {
        return Checksums.sha256().digest(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns whether a definition states the code of its operators. That code then covers its shipped files. */
    public static boolean isStated(JobGraph graph) {
        return callSites(graph).stream().anyMatch(site -> !site.code().isEmpty());
    }

    /** Returns the operators of a graph that may behave differently, provided that the setup code is unchanged. */
    public static BitSet changed(JobGraph graph, JobCode before, JobCode now) {
        BitSet changed = new BitSet();
        int operators = graph.nodes().size() + graph.sinks().size();
        for (int i = 0; i < operators; i++) {
            changed.set(i, !Arrays.equals(hash(before, i), hash(now, i)));
        }
        return changed;
    }

    /**
     * Returns whether results of the old and the new version of an operator do not fit together. That holds if its own
     * code has changed, and it computes the keys or the partitions of a grouping, a join or a sort, or writes an
     * output.
     */
    public static boolean isIncompatible(JobGraph graph, int operator, JobCode before, JobCode now) {
        if (Arrays.equals(JobHashes.ownPart(hash(before, operator)), JobHashes.ownPart(hash(now, operator)))) {
            return false;
        } else if (operator >= graph.nodes().size()) {
            return true;
        }
        Node node = graph.nodes().get(operator);
        boolean computesKeys = node instanceof Node.Transformed step
                && (step.transform() instanceof Transform.ToPairs || step.transform() instanceof Transform.KeyBy)
                && !graph.callSite(node).method().matches("flatMapToPairs|flat_map_to_pairs");
        boolean computesPartitions = node instanceof Node.Grouping grouping
                && grouping.spec().partitioning() instanceof Partitioning.ByFunction;
        return computesKeys || computesPartitions || !graph.sortKey(node).isEmpty();
    }

    private static byte[] hash(JobCode code, int operator) {
        int index = Math.min(operator, code.getOperatorsCount() - 1);
        return index < 0 ? new byte[0] : code.getOperators(index).toByteArray();
    }

    /** Returns the API call that created each operator. */
    public static List<CallSite> callSites(JobGraph graph) {
        return Stream.concat(
                        graph.nodes().stream().map(graph::callSite),
                        graph.sinks().stream().map(SinkNode::callSite))
                .toList();
    }
}
