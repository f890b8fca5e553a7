package dev.jangada.usercode.hash;

import dev.jangada.usercode.classfile.Method;
import dev.jangada.usercode.hash.Roles.Role;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;

/**
 * Divides a method into its <em>sinks</em>, which are calls of operators or assignments of constants, and its
 * <em>rest</em>. The rest is every {@linkplain Role#EFFECT effect} and branch, with all that computes their operands.
 * The <em>slice</em> of a sink is what else computes its operands. Immutable.
 *
 * <p>An instruction outside the rest changes nothing that the rest reads, and if it throws, the job fails. So equal
 * rests run alike. A slice then yields equal values if it has equal instructions at equal places in the rest, and takes
 * equal values from it. Operands are named after their sources, so the slots of variables do not matter.
 */
final class Slices {
    private static final String ARGUMENTS = "dev/jangada/api/Arguments";

    private final MethodNode method;
    private final InsnList instructions;
    private final DataFlow flow;
    private final Map<AbstractInsnNode, Role> roles = new HashMap<>();
    /** The instructions that fill each new object or array. They belong to every slice that has its creation. */
    private final Map<AbstractInsnNode, List<AbstractInsnNode>> fills = new HashMap<>();

    private final List<AbstractInsnNode> rest;
    private final Set<AbstractInsnNode> isInRest;
    /** The number of instructions of the rest before each one. */
    private final int[] places;

    /**
     * Some instructions, as a method that is only hashed.
     *
     * @param wiring gives the place and the sources of the operands of each instruction
     * @param arguments the names of the job's arguments that they read, or empty if these are not known
     */
    record Slice(MethodNode code, String wiring, Optional<List<String>> arguments) {}

    /** Divides a method. {@code isSink} accepts the calls that have added operators, and the stores of constants. */
    Slices(Method member, Roles known, Predicate<AbstractInsnNode> isSink) throws AnalyzerException {
        this.method = member.node();
        this.instructions = method.instructions;
        this.flow = new DataFlow(member.owner().name, method);
        for (AbstractInsnNode each : instructions) {
            Role role = each instanceof FieldInsnNode && isSink.test(each) ? Role.OPERATOR : known.of(member, each);
            // No operator would have the arguments of a call that has added none.
            boolean isLost =
                    role == Role.OPERATOR && !isSink.test(each) && !((MethodInsnNode) each).owner.equals(Roles.QUERY);
            roles.put(each, isLost || (each.getOpcode() >= 0 && isInTry(method, each)) ? Role.EFFECT : role);
        }
        Set<AbstractInsnNode> effects = effects();
        this.isInRest = withSources(effects, Set.of());
        this.rest = inOrder(isInRest);
        this.places = new int[instructions.size()];
        for (int i = 1; i < places.length; i++) {
            places[i] = places[i - 1] + (isInRest.contains(instructions.get(i - 1)) ? 1 : 0);
        }
    }

    /** Any instruction may throw, and so decide whether a handler runs. */
    static boolean isInTry(MethodNode method, AbstractInsnNode instruction) {
        InsnList all = method.instructions;
        int index = all.indexOf(instruction);
        return method.tryCatchBlocks.stream()
                .anyMatch(block -> all.indexOf(block.start) < index && index < all.indexOf(block.end));
    }

    /** Code that cannot lead to a return is left out. It has not run, or else the job would have failed. */
    private Set<AbstractInsnNode> effects() {
        Set<AbstractInsnNode> effects = new HashSet<>();
        for (AbstractInsnNode each = instructions.getLast(); each != null; each = each.getPrevious()) {
            if (!flow.mayReturn(each)) {
                continue;
            }
            if (roles.get(each) == Role.FILL && isNew(sources(each, 0))) {
                fills.computeIfAbsent(sources(each, 0).iterator().next(), absent -> new ArrayList<>())
                        .add(each);
            } else if (roles.get(each) == Role.FILL || (roles.get(each) == Role.EFFECT && !isIdle(each, effects))) {
                effects.add(each);
            }
        }
        for (AbstractInsnNode effect : List.copyOf(effects)) {
            effects.addAll(targets(effect));
        }
        method.tryCatchBlocks.forEach(block -> effects.addAll(List.of(block.start, block.end, block.handler)));
        return effects;
    }

    private static boolean isNew(Set<AbstractInsnNode> sources) {
        int opcode = sources.size() == 1 ? sources.iterator().next().getOpcode() : Opcodes.NOP;
        return opcode == Opcodes.NEW || opcode == Opcodes.NEWARRAY || opcode == Opcodes.ANEWARRAY;
    }

    private static List<LabelNode> targets(AbstractInsnNode instruction) {
        List<LabelNode> targets = new ArrayList<>();
        if (instruction instanceof JumpInsnNode jump) {
            targets.add(jump.label);
        } else if (instruction instanceof TableSwitchInsnNode table) {
            targets.addAll(table.labels);
            targets.add(table.dflt);
        } else if (instruction instanceof LookupSwitchInsnNode lookup) {
            targets.addAll(lookup.labels);
            targets.add(lookup.dflt);
        }
        return targets;
    }

    /**
     * Returns whether an effect cannot have changed a result. That holds for a line on the standard output, for the
     * return at the end, and for the branch of {@code if (condition) throw ...}.
     */
    private boolean isIdle(AbstractInsnNode effect, Set<AbstractInsnNode> laterEffects) {
        if (isInTry(method, effect)) {
            return false;
        } else if (effect instanceof MethodInsnNode call) {
            return (call.owner + "." + call.name + call.desc).equals("java/io/PrintStream.println(Ljava/lang/String;)V")
                    && sources(call, 0).stream()
                            .allMatch(out ->
                                    out instanceof FieldInsnNode field && field.owner.equals("java/lang/System"));
        } else if (effect instanceof JumpInsnNode jump && jump.getOpcode() != Opcodes.GOTO) {
            return !flow.mayReturn(jump.label) || skipsNothing(jump, laterEffects);
        }
        AbstractInsnNode next = effect.getNext();
        while (next != null && next.getOpcode() < 0) {
            next = next.getNext();
        }
        return effect.getOpcode() == Opcodes.RETURN && next == null;
    }

    /** Both ways reach the target in the same state if the code between them assigns and leaves nothing. */
    private boolean skipsNothing(JumpInsnNode jump, Set<AbstractInsnNode> laterEffects) {
        for (AbstractInsnNode at = jump.getNext(); at != null; at = at.getNext()) {
            if (at.equals(jump.label)) {
                return flow.hasEmptyStack(at);
            }
            boolean assigns = at instanceof IincInsnNode
                    || (at instanceof VarInsnNode && at.getOpcode() >= Opcodes.ISTORE)
                    || roles.get(at) == Role.FILL
                    || roles.get(at) == Role.OPERATOR
                    || (Roles.callsBuilder(at) && !((MethodInsnNode) at).name.equals("arguments"));
            if (flow.mayReturn(at) && (assigns || laterEffects.contains(at))) {
                return false;
            }
        }
        return false;
    }

    /** Returns the sources of an operand. A copy with only one source stands for that source. */
    private Set<AbstractInsnNode> sources(AbstractInsnNode instruction, int operand) {
        Set<AbstractInsnNode> sources = flow.sources(instruction, operand);
        while (sources.size() == 1 && roles.get(sources.iterator().next()) == Role.COPY) {
            sources = flow.sources(sources.iterator().next(), 0);
        }
        return sources;
    }

    /** Returns the instructions that create the value of an operand, behind all copies. */
    private List<AbstractInsnNode> origins(AbstractInsnNode instruction, int operand) {
        List<AbstractInsnNode> found = new ArrayList<>(flow.sources(instruction, operand));
        Set<AbstractInsnNode> seen = new HashSet<>(found);
        for (int i = 0; i < found.size(); i++) {
            if (roles.get(found.get(i)) == Role.COPY) {
                flow.sources(found.get(i), 0).stream().filter(seen::add).forEach(found::add);
            }
        }
        found.removeIf(each -> roles.get(each) == Role.COPY);
        return found;
    }

    /** Returns the sources of an operand, or none for a data set, because the plan shows which one it is. */
    private Set<AbstractInsnNode> inputs(AbstractInsnNode instruction, int operand) {
        boolean isInPlan = origins(instruction, operand).stream().allMatch(each -> roles.get(each) == Role.OPERATOR);
        return isInPlan ? Set.of() : sources(instruction, operand);
    }

    private Set<AbstractInsnNode> withSources(Collection<AbstractInsnNode> start, Set<AbstractInsnNode> ends) {
        Set<AbstractInsnNode> found = new HashSet<>();
        List<AbstractInsnNode> pending = new ArrayList<>(start);
        for (int i = 0; i < pending.size(); i++) {
            AbstractInsnNode next = pending.get(i);
            if (!(next instanceof DataFlow.Parameter) && !ends.contains(next) && found.add(next)) {
                pending.addAll(fills.getOrDefault(next, List.of()));
                IntStream.range(0, flow.count(next)).forEach(operand -> pending.addAll(inputs(next, operand)));
            }
        }
        return found;
    }

    private List<AbstractInsnNode> inOrder(Collection<AbstractInsnNode> some) {
        return some.stream()
                .sorted(Comparator.comparingInt(instructions::indexOf))
                .toList();
    }

    boolean hasRest() {
        return !rest.isEmpty();
    }

    Slice rest() {
        Map<LabelNode, LabelNode> labels = new HashMap<>();
        Slice slice = describe(rest, true, labels);
        for (TryCatchBlockNode block : method.tryCatchBlocks) {
            slice.code()
                    .tryCatchBlocks
                    .add(new TryCatchBlockNode(
                            labels.get(block.start), labels.get(block.end), labels.get(block.handler), block.type));
        }
        return slice;
    }

    /** Returns the slice of some sinks. One that is in the rest has only its place. */
    Slice of(List<AbstractInsnNode> sinks) {
        Slice slice = describe(inOrder(withSources(sinks, isInRest)), true, new HashMap<>());
        List<Integer> at = sinks.stream().map(this::place).toList();
        return new Slice(slice.code(), at + slice.wiring(), slice.arguments());
    }

    /** Returns all that computes the operands of a call, also in the rest, and without places. */
    Slice wholeOf(AbstractInsnNode call) {
        return describe(inOrder(withSources(List.of(call), Set.of())), false, new HashMap<>());
    }

    private int place(AbstractInsnNode instruction) {
        return places[instructions.indexOf(instruction)];
    }

    private Slice describe(List<AbstractInsnNode> some, boolean hasPlaces, Map<LabelNode, LabelNode> labels) {
        Map<AbstractInsnNode, Integer> numbers = new HashMap<>();
        for (AbstractInsnNode each : some) {
            numbers.put(each, numbers.size());
            if (each instanceof LabelNode label) {
                labels.put(label, new LabelNode());
            }
        }
        MethodNode code = new MethodNode(0, "slice", "()V", null, null);
        StringBuilder wiring = new StringBuilder();
        for (AbstractInsnNode each : some) {
            code.instructions.add(withoutSlot(each, labels));
            wiring.append(hasPlaces ? place(each) : 0).append(' ').append(broadcastsBefore(each));
            for (int operand = 0; operand < flow.count(each); operand++) {
                Set<String> names = new TreeSet<>();
                for (AbstractInsnNode source : inputs(each, operand)) {
                    names.add(
                            source instanceof DataFlow.Parameter parameter
                                    ? "parameter " + parameter.slot
                                    : numbers.containsKey(source) ? "" + numbers.get(source) : "rest " + place(source));
                }
                wiring.append(names);
            }
            wiring.append(';');
        }
        return new Slice(code, wiring.toString(), argumentsOf(some));
    }

    private static AbstractInsnNode withoutSlot(AbstractInsnNode instruction, Map<LabelNode, LabelNode> labels) {
        if (instruction instanceof VarInsnNode) {
            return new VarInsnNode(instruction.getOpcode(), 0);
        }
        return instruction instanceof IincInsnNode increment
                ? new IincInsnNode(0, increment.incr)
                : instruction.clone(labels);
    }

    /** The plan numbers the broadcast variables, but does not show which of them a function has captured. */
    private static int broadcastsBefore(AbstractInsnNode instruction) {
        int count = 0;
        for (AbstractInsnNode at = instruction; at != null && isBroadcast(instruction); at = at.getPrevious()) {
            count += isBroadcast(at) ? 1 : 0;
        }
        return count;
    }

    private static boolean isBroadcast(AbstractInsnNode instruction) {
        return Roles.callsBuilder(instruction) && ((MethodInsnNode) instruction).name.startsWith("broadcast");
    }

    /** Returns the names of the job's arguments that the method reads with a constant. */
    List<String> arguments() {
        List<String> names = new ArrayList<>();
        instructions.forEach(each -> argumentsOf(List.of(each)).ifPresent(names::addAll));
        return names;
    }

    private Optional<List<String>> argumentsOf(List<AbstractInsnNode> some) {
        List<String> names = new ArrayList<>();
        for (AbstractInsnNode each : some) {
            if (each instanceof MethodInsnNode call && call.owner.equals(ARGUMENTS)) {
                Set<AbstractInsnNode> name = flow.count(call) > 1 ? sources(call, 1) : Set.of();
                if (name.size() != 1 || !(name.iterator().next() instanceof LdcInsnNode constant)) {
                    return Optional.empty();
                }
                names.add(constant.cst.toString());
            } else if (each instanceof InvokeDynamicInsnNode dynamic && dynamic.desc.contains(ARGUMENTS)) {
                return Optional.empty();
            }
        }
        return Optional.of(names);
    }

    /** Returns whether other code gets the job's builder or its arguments, and can so read any of them. */
    boolean passesArguments() {
        for (AbstractInsnNode each : instructions) {
            boolean keepsThem = roles.get(each) == Role.COPY
                    || Roles.callsBuilder(each)
                    || (each instanceof MethodInsnNode call
                            && (call.owner.equals(ARGUMENTS) || call.owner.equals("kotlin/jvm/internal/Intrinsics")));
            for (int operand = 0; !keepsThem && operand < flow.count(each); operand++) {
                if (origins(each, operand).stream().anyMatch(Slices::hasArguments)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean hasArguments(AbstractInsnNode origin) {
        Type type = origin instanceof DataFlow.Parameter parameter
                ? parameter.declared
                : origin instanceof MethodInsnNode call ? Type.getReturnType(call.desc) : Type.VOID_TYPE;
        return type.getDescriptor().matches("Ldev/jangada/api/(JobBuilder|Arguments);")
                || origin instanceof VarInsnNode;
    }
}
