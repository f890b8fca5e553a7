package dev.jangada.usercode.check;

import dev.jangada.usercode.classfile.ClassFiles;
import dev.jangada.usercode.classfile.ClassFiles.Field;
import dev.jangada.usercode.classfile.Method;
import dev.jangada.usercode.classfile.Operands;
import dev.jangada.usercode.classfile.Operands.Parameter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Decides whether a value affects nothing but a log. It follows the value through variables, fields, lambdas and the
 * job's own methods, and through the code that runs or does not run because of it. A use that it does not know counts
 * as a result. It makes one assumption: a library method whose result is used changes nothing but its operands. Not
 * thread-safe.
 */
final class LogFlow {
    /** Bounds the time for one value. */
    private static final int MAX_STEPS = 10_000;

    private static final int MAX_CHAINED_CALLS = 8;

    /** In place of an operand's index: the value decides whether the instruction runs. */
    private static final int RUNS = -1;

    /** In place of an operand's index: the value changes the object that the instruction gives. */
    private static final int CHANGED = -2;

    /** In place of an operand's index: the value decides whether the call throws an exception. */
    private static final int FAILS = -3;

    /** The types of values that no library method changes. */
    private static final Pattern READ_ONLY =
            Pattern.compile(".|Ljava/(lang/(String|Integer|Long|Double|Throwable|Class)|time/.*|util/Locale);");

    /** Each pattern matches the start of {@code owner.name(descriptor)}. */
    private static final Pattern LOGS = Pattern.compile(
            "(org/(slf4j|apache/(logging/log4j|log4j|commons/logging))|java/util/logging)/(spi/)?(Log|MDC)\\w*\\."
                    + "|java/lang/System\\$Logger\\.|[^(]*\\.printStackTrace\\(\\)");

    private static final Pattern PRINTS = Pattern.compile("java/io/PrintStream\\.(print|format|flush)");

    /** The methods that only compute. Parsers are left out, because their failures must be followed too. */
    private static final Pattern COMPUTES = Pattern.compile("(java/(lang/(String|Math|Boolean|Character|Integer|Long"
            + "|Float|Double)|(time|math)/[\\w/]+|util/(Objects|UUID|concurrent/TimeUnit)|net/InetAddress)"
            + "|dev/jangada/api/Arguments)\\.(?!getChars|parse(?!Boolean)|decode|require|fromString"
            + "|(valueOf|of|<init>)\\(Ljava/lang/S)"
            + "|java/lang/System\\.(nanoTime|currentTimeMillis|getenv|getProperty)|java/lang/Thread\\.currentThread"
            + "|java/util/(?!function/)[\\w/]+\\.(size|isEmpty|get|getOrDefault|contains|containsKey|sum)\\("
            + "|java/text/\\w+\\.format\\([^;]*;?\\)|java/util/(Arrays\\.(toString|asList)|List\\.of)"
            + "|[^(]*\\.(toString|length|get(Message|Name|SimpleName|Class)|context|file|offset|lineNumber)\\(\\)");

    /** The methods that change nothing but their receiver. */
    private static final Pattern KEEPS = Pattern.compile("java/(lang/StringBuilder|util/(concurrent/atomic/\\w+|Date"
            + "|Optional|(concurrent/Concurrent)?(Hash|Array|Tree)?(List|Set|Map)))"
            + "\\.(?!toArray|getChars|orElseThrow)");

    private final ClassFiles classes;
    private final Set<Method> methods;
    private final Map<String, Boolean> privateClasses = new HashMap<>();
    private final Set<Step> seen = new HashSet<>();
    private final Queue<Step> pending = new ArrayDeque<>();

    /** The calls through which the value has entered the method of the current step, the innermost last. */
    private List<Site> stack = List.of();

    /** An instruction that the value reaches, with the index of the operand. */
    private record Step(Site site, int index, List<Site> stack) {}

    /** Creates the analysis for all code that a job can run. */
    LogFlow(ClassFiles classes, Set<Site> code) {
        this.classes = classes;
        this.methods = code.stream().map(Site::method).collect(Collectors.toSet());
    }

    /** Returns whether the result of a call, or the value of a field that is read, affects nothing but a log. */
    boolean isOnlyLogged(Site source) {
        // A call that stands for a method reference is in no method, so its uses are not known.
        return source.instruction().getNext() != null
                && followAll(() -> add(new Site(source.method(), source.instruction(), Site.Phase.SETUP), 0));
    }

    /** Returns whether a parameter of a method affects nothing but a log. */
    boolean isOnlyLogged(Method method, Parameter parameter) {
        // Other functions are not part of the code, and might read a field.
        return followAll(() -> addUsers(method, Set.of(parameter)))
                && seen.stream()
                        .noneMatch(step -> step.site.opcode() == Opcodes.PUTSTATIC
                                || step.site.opcode() == Opcodes.PUTFIELD
                                || (step.index == CHANGED && step.site.instruction() instanceof FieldInsnNode));
    }

    private boolean followAll(Runnable addFirstSteps) {
        seen.clear();
        pending.clear();
        within(List.of(), addFirstSteps);
        while (!pending.isEmpty()) {
            if (seen.size() > MAX_STEPS || !follow(pending.remove())) {
                return false;
            }
        }
        return true;
    }

    /** Follows one step. This method and those that it calls return false if a result may be affected. */
    private boolean follow(Step step) {
        stack = step.stack;
        return switch (step.index) {
            case CHANGED -> change(step.site);
            case FAILS -> fail(step.site);
            default -> use(step.site, step.index);
        };
    }

    private void within(List<Site> calls, Runnable addSteps) {
        List<Site> before = stack;
        stack = calls;
        addSteps.run();
        stack = before;
    }

    /** A recursive call forgets how it was reached, so that the number of stacks is finite. */
    private void inCallee(Site call, Runnable addSteps) {
        within(
                stack.contains(call)
                        ? List.of()
                        : Stream.concat(stack.stream(), Stream.of(call)).toList(),
                addSteps);
    }

    /**
     * Continues at the call through which the value has entered a method, or else at all its calls. One helper can thus
     * format both a logged value and a result.
     *
     * @return false if a library may call the method too
     */
    private boolean inCallers(Method method, Consumer<Site> addSteps) {
        if (!stack.isEmpty()) {
            Site call = stack.get(stack.size() - 1);
            within(stack.subList(0, stack.size() - 1), () -> addSteps.accept(call));
            return true;
        }
        List<Site> calls = code().filter(site -> site.callee()
                        .filter(call -> call.name.equals(method.node().name))
                        .flatMap(call -> classes.method(call.owner, call.name, call.desc))
                        .equals(Optional.of(method)))
                .toList();
        calls.forEach(addSteps);
        return !calls.isEmpty()
                && !classes.overrides(method.owner().name).contains(method)
                && (method.owner().recordComponents == null || isPrivate(method.owner().name));
    }

    private void add(Site site, int index) {
        Step step = new Step(site, index, stack);
        if (seen.add(step)) {
            pending.add(step);
        }
    }

    /** Follows the results of some instructions of a method to the other instructions that use them. */
    private void addUsers(Method method, Set<AbstractInsnNode> sources) {
        Operands operands = method.operands();
        Site.all(method).filter(user -> !sources.contains(user.instruction())).forEach(user -> {
            for (int i = 0; i < operands.count(user.instruction()); i++) {
                if (operands.sources(user.instruction(), i).stream().anyMatch(sources::contains)) {
                    add(user, i);
                }
            }
        });
    }

    private void addUsers(Site source) {
        addUsers(source.method(), Set.of(source.instruction()));
    }

    private void addChanged(Site site, int index) {
        site.operand(index)
                .filter(source -> source.opcode() == Opcodes.NEW
                        || !READ_ONLY.matcher(source.resultType()).matches())
                .forEach(source -> add(source, CHANGED));
    }

    private boolean use(Site site, int index) {
        int opcode = site.opcode();
        if (site.callee().isPresent()) {
            return call(site, index);
        } else if (opcode == Opcodes.PUTSTATIC || opcode == Opcodes.PUTFIELD) {
            if (!field(site, false)) {
                addChanged(site, 0); // The whole object now stands for the value.
                return opcode == Opcodes.PUTFIELD && methods.contains(site.method());
            }
            return methods.contains(site.method());
        } else if (site.storesElement()) {
            addChanged(site, 0);
        } else if (index == RUNS) {
            return opcode != Opcodes.ATHROW;
        } else if (returnsValue(site)) {
            // A library can call an accessor only on an object that it has got, and such an object is followed too.
            return inCallers(site.method(), this::addUsers) || isAccessor(site.method());
        } else if ((opcode >= Opcodes.IFEQ && opcode <= Opcodes.LOOKUPSWITCH) || opcode >= Opcodes.IFNULL) {
            addControlled(site, List.of());
        } else {
            addUsers(site);
            if (opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD && index == 1) {
                add(site, FAILS);
            }
        }
        return opcode != Opcodes.ATHROW;
    }

    /** A handler can turn the failure of a parser into a result. */
    private boolean fail(Site call) {
        List<AbstractInsnNode> handlers = call.handlers();
        if (!handlers.isEmpty()) {
            addControlled(call, handlers);
        }
        inCallers(call.method(), caller -> add(caller, FAILS));
        // The handlers around the calls of such a lambda are not known.
        return !(call.instruction() instanceof InvokeDynamicInsnNode lambda && lambda.name.matches("run|call"));
    }

    /** Follows a choice to the code that it controls. A choice between equal results does not change the result. */
    private void addControlled(Site branch, List<AbstractInsnNode> handlers) {
        Set<AbstractInsnNode> controlled = branch.method().operands().controlledBy(branch.instruction(), handlers);
        List<Site> sites = controlled.stream().map(branch::at).toList();
        List<AbstractInsnNode> inner = sites.stream()
                .flatMap(each -> each.handlers().stream())
                .filter(handler ->
                        !handlers.contains(handler) && !branch.handlers().contains(handler))
                .distinct()
                .toList();
        if (!inner.isEmpty()) { // The choice also controls the handlers of the code that it controls.
            addControlled(
                    branch, Stream.concat(handlers.stream(), inner.stream()).toList());
            return;
        }
        List<Object> results = sites.stream()
                .filter(LogFlow::returnsValue)
                .map(each -> valueOf(each, 0, controlled))
                .toList();
        boolean isSame = results.size() > 1 && Set.copyOf(results).size() == 1;
        sites.forEach(each -> add(each, returnsValue(each) && !isSame ? 0 : RUNS));
        addUsers(branch.method(), controlled);
    }

    /** Returns an object that is equal for two operands only if they have equal values on all controlled paths. */
    private static Object valueOf(Site user, int index, Set<AbstractInsnNode> controlled) {
        List<Site> producers = user.operand(index)
                .filter(each -> each.opcode() != Opcodes.ALOAD)
                .toList();
        if (producers.size() != 1) {
            return new Object();
        }
        Site producer = producers.get(0);
        AbstractInsnNode instruction = producer.instruction();
        if (!controlled.contains(instruction)) {
            return instruction;
        } else if (instruction instanceof MethodInsnNode call && call.getOpcode() == Opcodes.INVOKESTATIC) {
            return call.owner.startsWith("java/") && call.desc.matches("\\(.?\\).*")
                    ? List.of(
                            call.owner + call.name + call.desc,
                            call.desc.startsWith("()") ? "" : valueOf(producer, 0, controlled))
                    : new Object();
        } else if (instruction instanceof LdcInsnNode constant) {
            return List.of(constant.cst);
        }
        return producer.opcode() <= Opcodes.DCONST_1 ? (Object) producer.opcode() : new Object();
    }

    /** Returns whether a method of a record only returns a component, and implements no interface. */
    private boolean isAccessor(Method method) {
        List<Site> body = Site.all(method).filter(each -> each.opcode() >= 0).toList();
        return method.owner().recordComponents != null
                && !classes.overrides(method.owner().name).contains(method)
                && body.size() == 3
                && body.get(1).opcode() == Opcodes.GETFIELD;
    }

    private static boolean returnsValue(Site site) {
        return site.opcode() >= Opcodes.IRETURN && site.opcode() <= Opcodes.ARETURN;
    }

    private boolean call(Site site, int index) {
        MethodInsnNode call = site.callee().orElseThrow();
        Optional<Method> own = classes.method(call.owner, call.name, call.desc);
        if (own.isPresent()) {
            return enter(site, own.get(), index);
        } else if (index != RUNS) {
            addUsers(site);
        }
        if (index > 0 && call.name.matches("charAt|substring")) {
            add(site, FAILS);
        }
        if (site.calls(LOGS) && call.name.matches("setLevel|put")) { // The job can read these settings back.
            Pattern getters = Pattern.compile(Pattern.quote(call.owner) + "\\.(is|getLevel|get\\()");
            within(List.of(), () -> code().filter(each -> each.calls(getters)).forEach(this::addUsers));
            return true;
        } else if (site.calls(LOGS) || (call.owner + call.name).matches("java/lang/(Object|Record)<init>")) {
            return true;
        } else if (site.calls(PRINTS)) {
            // The standard output of main is the result of a program.
            String streams = site.method().node().name.equals("main") ? "err" : "err|out";
            return site.operand(0)
                    .allMatch(stream -> stream.instruction() instanceof FieldInsnNode read
                            && read.owner.equals("java/lang/System")
                            && read.name.matches(streams));
        } else if (call.name.equals("<init>") || (!site.calls(COMPUTES) && call.getOpcode() != Opcodes.INVOKESTATIC)) {
            addChanged(site, 0);
        }
        return (site.calls(COMPUTES) || site.calls(KEEPS) || convert(site, call)) && callBack(site, call);
    }

    /** Follows a value through a library method that is called for its result, such as a parser or a formatter. */
    private boolean convert(Site site, MethodInsnNode call) {
        add(site, FAILS);
        arguments(site, call).forEach((index, type) -> {
            if (!READ_ONLY.matcher(type).matches() && !isFunction(type)) {
                addChanged(site, index);
            }
        });
        int next = site.instruction().getNext().getOpcode();
        boolean isUsed = (call.name.equals("<init>") || !call.desc.endsWith(")V"))
                && next != Opcodes.POP
                && next != Opcodes.POP2;
        // An interface of the job's own may stand for any of its methods.
        return isUsed
                && !call.owner.matches("dev/jangada/.*|java/(util/function|lang/(reflect|invoke))/.*")
                && classes.type(call.owner).isEmpty();
    }

    /** Follows a value into the functions that a library method gets with it, as in {@code Optional.map}. */
    private boolean callBack(Site site, MethodInsnNode call) {
        List<Site> functions = arguments(site, call).entrySet().stream()
                .filter(argument -> isFunction(argument.getValue()))
                .flatMap(argument -> site.operand(argument.getKey()))
                .toList();
        for (Site function : functions) {
            if (!(function.instruction() instanceof InvokeDynamicInsnNode)
                    || function.callee().isEmpty()) {
                return false;
            }
            add(function, RUNS);
            int captured = function.method().operands().count(function.instruction());
            int last = Type.getArgumentCount(function.callee().orElseThrow().desc);
            IntStream.rangeClosed(captured, last).forEach(index -> add(function, index));
        }
        return true;
    }

    private static boolean isFunction(String descriptor) {
        return descriptor.matches("Ljava/(util/(function/.*|Comparator;)|lang/Runnable;)");
    }

    /** Returns the descriptors of a call's arguments, by the index of their operand. A method reference has none. */
    private static Map<Integer, String> arguments(Site site, MethodInsnNode call) {
        Map<Integer, String> arguments = new LinkedHashMap<>();
        if (site.instruction() instanceof MethodInsnNode) {
            int index = call.getOpcode() == Opcodes.INVOKESTATIC ? 0 : 1;
            for (Type type : Type.getArgumentTypes(call.desc)) {
                arguments.put(index++, type.getDescriptor());
            }
        }
        return arguments;
    }

    /** Follows a value into one of the job's own methods. */
    private boolean enter(Site site, Method callee, int index) {
        boolean isLambda = site.instruction() instanceof InvokeDynamicInsnNode;
        List<Parameter> parameters = callee.operands().parameters();
        if (index == RUNS || (index == 0 && !isLambda && site.opcode() != Opcodes.INVOKESTATIC)) {
            inCallee(site, () -> Site.all(callee).forEach(each -> add(each, RUNS)));
        }
        if (index != RUNS && index < parameters.size()) {
            inCallee(site, () -> addUsers(callee, Set.of(parameters.get(index))));
        }
        boolean isOverridden = !callee.node().name.equals("<init>")
                && methods.stream()
                        .anyMatch(other -> !other.equals(callee)
                                && other.node().name.equals(callee.node().name)
                                && other.node().desc.equals(callee.node().desc)
                                && classes.hierarchy(other.owner().name).anyMatch(callee.owner().name::equals));
        // The arguments of a constructor reference begin at another index.
        return methods.contains(callee)
                && !isOverridden
                && !(isLambda && callee.node().name.equals("<init>"));
    }

    /** Follows an object back to its creation, so that all uses of it are found. */
    private boolean change(Site source) {
        int opcode = source.opcode();
        addUsers(source);
        if (source.instruction() instanceof Parameter parameter) {
            List<Site> callers = new ArrayList<>();
            boolean areKnown = inCallers(source.method(), caller -> {
                callers.add(caller);
                addChanged(caller, parameter.index);
            });
            return areKnown
                    && callers.stream()
                            .allMatch(caller ->
                                    caller.operand(parameter.index).findAny().isPresent());
        } else if (source.instruction() instanceof FieldInsnNode) {
            return field(source, true);
        } else if (isMadeFromValue(source, 0)) {
            return true;
        } else if (source.instruction() instanceof MethodInsnNode call
                && opcode != Opcodes.INVOKESTATIC
                && call.desc.endsWith(")L" + call.owner + ";")
                && classes.type(call.owner).isEmpty()) { // It may return its receiver, as append does.
            addChanged(source, 0);
            return true;
        }
        return (opcode >= Opcodes.NEW && opcode <= Opcodes.ANEWARRAY)
                || opcode == Opcodes.ALOAD
                || (opcode == Opcodes.INVOKESTATIC && source.calls(KEEPS));
    }

    /** Returns whether a library has made an object from the value alone, as {@code System.getenv().keySet()} is. */
    private boolean isMadeFromValue(Site source, int depth) {
        if (source.instruction() instanceof MethodInsnNode call
                && classes.type(call.owner).isEmpty()) {
            if (call.getOpcode() == Opcodes.INVOKESTATIC) {
                return seen.contains(new Step(source, 0, stack))
                        && arguments(source, call).values().stream()
                                .allMatch(type ->
                                        READ_ONLY.matcher(type.replace("[", "")).matches());
            }
        } else if (source.opcode() != Opcodes.CHECKCAST) {
            return false;
        }
        return depth < MAX_CHAINED_CALLS
                && source.operand(0)
                        .allMatch(each -> each.opcode() == Opcodes.ALOAD || isMadeFromValue(each, depth + 1));
    }

    /** Follows a field to its reads. Returns false if the engine or a library may also read it, by reflection. */
    private boolean field(Site access, boolean isChanged) {
        Optional<Field> field = classes.field(access.instruction());
        code().filter(site ->
                        field.isPresent() && classes.field(site.instruction()).equals(field))
                .forEach(site -> within(List.of(), () -> {
                    if (site.opcode() == Opcodes.GETSTATIC || site.opcode() == Opcodes.GETFIELD) {
                        addUsers(site);
                    } else if (isChanged) {
                        addChanged(site, site.opcode() == Opcodes.PUTSTATIC ? 0 : 1);
                    }
                }));
        return field.map(Field::owner)
                .filter(owner -> access.opcode() <= Opcodes.PUTSTATIC
                        || (classes.implementsApi(owner.name) && owner.recordComponents == null)
                        || isPrivate(owner.name))
                .isPresent();
    }

    private boolean isPrivate(String type) {
        return privateClasses.computeIfAbsent(type, name -> code().noneMatch(new Escapes(classes, name)::at));
    }

    private Stream<Site> code() {
        return methods.stream().flatMap(Site::all);
    }
}
