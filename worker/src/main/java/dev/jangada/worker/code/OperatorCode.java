package dev.jangada.worker.code;

import dev.jangada.planner.JobGraph;
import dev.jangada.planner.graph.CallSite;
import dev.jangada.planner.graph.CallSite.Instruction;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.SinkNode;
import dev.jangada.planner.transform.Transform;
import dev.jangada.worker.code.JarClasses.Call;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Compares the code of a job's operators with that of an earlier jar. Operators are numbered as in {@link
 * dev.jangada.planner.physical.StepOperators}.
 *
 * <p>The code of an operator is the code that computes the arguments of its API call, and all code of the same jar that
 * these arguments reach. Other jars are not included.
 *
 * <p>Some arguments also depend on code that data flow does not reveal. A captured list is an example, because any
 * statement can add to it. The code of such an operator includes the job's setup code. That is {@code define}, the
 * initializers of its class, and everything that they reach, except for the functions that they pass to operators.
 */
public final class OperatorCode {
    /** Later operators are not compared. Each step stores four bytes for each operator in the replicated state. */
    private static final int MAX_OPERATORS = 200;

    private final Map<Class<?>, Optional<JarClasses>> jars = new HashMap<>();
    private final Map<String, JarClasses> jarsByRoot = new HashMap<>();
    private final Map<JarClasses, Integer> setupHashes = new HashMap<>();
    private final List<CallSite> sites;

    private OperatorCode(List<CallSite> sites) {
        this.sites = sites;
    }

    /** Returns a hash of the code of each operator. */
    public static List<Integer> hashes(JobGraph graph) {
        OperatorCode code =
                new OperatorCode(callSites(graph).limit(MAX_OPERATORS).toList());
        return code.sites.stream().map(code::hash).toList();
    }

    /** Returns the numbers of the operators whose hashes differ. */
    public static BitSet changed(List<Integer> before, List<Integer> now) {
        BitSet changed = new BitSet();
        for (int i = 0; i < Math.min(before.size(), now.size()); i++) {
            changed.set(i, !before.get(i).equals(now.get(i)));
        }
        return changed;
    }

    /** Returns the API call that created an operator. */
    public static CallSite callSite(JobGraph graph, int operator) {
        return callSites(graph).skip(operator).findFirst().orElseThrow();
    }

    /**
     * Returns whether all tasks must run the same version of an operator for their results to fit together. That holds
     * for the key functions of groupings, joins and sorts, and for the formats of outputs.
     */
    public static boolean mustAgreeAcrossTasks(JobGraph graph, int operator) {
        if (operator >= graph.nodes().size()) {
            return true;
        }
        Node node = graph.nodes().get(operator);
        boolean computesKeys = node instanceof Node.Transformed step
                && (step.transform() instanceof Transform.ToPairs || step.transform() instanceof Transform.KeyBy)
                && !graph.callSite(node).method().equals("map");
        return computesKeys || !graph.sortKey(node).isEmpty();
    }

    private static Stream<CallSite> callSites(JobGraph graph) {
        return Stream.concat(
                graph.nodes().stream().map(graph::callSite),
                graph.sinks().stream().map(SinkNode::callSite));
    }

    private int hash(CallSite site) {
        return operatorCall(site)
                .flatMap(at -> jar(at).flatMap(jar ->
                        call(jar, at).map(call -> CodeHash.ofArguments(jar, call, () -> setupHash(jar)))))
                .orElse(0);
    }

    /** Returns empty for a loop, whose body consists of operators and setup code. */
    private static Optional<Instruction> operatorCall(CallSite site) {
        return site.instruction().filter(instruction -> !site.method().equals("iterate"));
    }

    private int setupHash(JarClasses jar) {
        return setupHashes.computeIfAbsent(
                jar,
                key -> CodeHash.ofSetup(
                        jar,
                        calls(jar, CallSite::outermostCall).map(Call::caller).toList(),
                        calls(jar, OperatorCode::operatorCall).toList()));
    }

    private Stream<Call> calls(JarClasses jar, Function<CallSite, Optional<Instruction>> position) {
        return sites.stream().flatMap(site -> position.apply(site).stream()).flatMap(at -> call(jar, at).stream());
    }

    private static Optional<Call> call(JarClasses jar, Instruction at) {
        return jar.call(at.type().getName().replace('.', '/'), at.method(), at.offset());
    }

    private Optional<JarClasses> jar(Instruction at) {
        return jars.computeIfAbsent(
                at.type(),
                type -> JarClasses.around(type).map(jar -> jarsByRoot.computeIfAbsent(jar.root(), root -> jar)));
    }
}
