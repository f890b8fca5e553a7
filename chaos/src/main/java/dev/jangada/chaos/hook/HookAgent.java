package dev.jangada.chaos.hook;

import static net.bytebuddy.matcher.ElementMatchers.isAbstract;
import static net.bytebuddy.matcher.ElementMatchers.isNative;
import static net.bytebuddy.matcher.ElementMatchers.isSynthetic;
import static net.bytebuddy.matcher.ElementMatchers.named;
import static net.bytebuddy.matcher.ElementMatchers.not;

import dev.jangada.chaos.hook.Hook.Position;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import net.bytebuddy.agent.builder.AgentBuilder;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.description.method.MethodDescription;
import net.bytebuddy.description.type.TypeDescription;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.dynamic.DynamicType;
import net.bytebuddy.matcher.ElementMatcher;
import net.bytebuddy.pool.TypePool;
import org.jspecify.annotations.Nullable;

/**
 * The Java agent that instruments the methods named in a {@link HookFile}, and follows changes to that file. The JVM
 * loads it at startup or on {@link HookAgentJar#attach}. Only classes on the system class path can be hooked.
 *
 * <p>If a hook matches no method at startup, the process prints an error and exits. Renaming a method therefore fails
 * the tests that hook it.
 */
public final class HookAgent {
    private static final int WRONG_HOOK = 78;
    private static final long LOOK_EVERY_MILLIS = 20;

    private static final AtomicBoolean BEGUN = new AtomicBoolean();

    private final Instrumentation instrumentation;
    private final Path file;
    private final Set<String> instrumented = new HashSet<>();
    private List<String> armed = List.of();

    private HookAgent(Instrumentation instrumentation, Path file) {
        this.instrumentation = instrumentation;
        this.file = file;
    }

    /** Called by the JVM before the main method. */
    public static void premain(@Nullable String options, Instrumentation instrumentation) {
        if (!begin(instrumentation)) {
            Runtime.getRuntime().halt(WRONG_HOOK);
        }
    }

    /** Called when the agent is attached to a running JVM. */
    public static void agentmain(@Nullable String options, Instrumentation instrumentation) {
        boolean unused = begin(instrumentation); // Errors are reported in the problem file.
    }

    private static boolean begin(Instrumentation instrumentation) {
        if (!BEGUN.compareAndSet(false, true)) {
            return true;
        }
        String name = System.getProperty(HookFile.PROPERTY, "");
        if (name.isEmpty()) {
            complain("the system property " + HookFile.PROPERTY + " is not set");
            return false;
        }
        HookAgent agent = new HookAgent(instrumentation, Path.of(name).toAbsolutePath());
        HookPoints.noteIn(agent.file);
        boolean isRight = agent.follow();
        HookFile.write(
                HookFile.agent(agent.file),
                List.of(String.valueOf(ProcessHandle.current().pid())));
        Thread thread = new Thread(agent::followForEver, "chaos-hooks");
        thread.setDaemon(true);
        thread.start();
        return isRight;
    }

    private void followForEver() {
        boolean keepGoing = true;
        while (keepGoing) {
            try {
                TimeUnit.MILLISECONDS.sleep(LOOK_EVERY_MILLIS);
                follow();
            } catch (InterruptedException e) {
                keepGoing = false;
            }
        }
    }

    /** Installs the hooks if the file has changed. Returns false if a hook cannot be installed. */
    private boolean follow() {
        try {
            List<String> lines = HookFile.lines(file);
            if (lines.equals(armed) && Files.exists(HookFile.armed(file))) {
                return true;
            }
            List<Hook> hooks = lines.stream().map(Hook::parse).toList();
            for (Hook hook : hooks) {
                instrument(hook);
            }
            HookPoints.arm(hooks);
            armed = lines;
            Files.deleteIfExists(HookFile.problem(file));
            HookFile.write(HookFile.armed(file), lines);
            return true;
        } catch (Exception e) {
            armed = List.of();
            complain(String.valueOf(e.getMessage()));
            HookFile.write(HookFile.problem(file), List.of(String.valueOf(e.getMessage())));
            return false;
        }
    }

    private static void complain(String what) {
        System.err.println("chaos hooks: " + what);
    }

    private void instrument(Hook hook) throws ClassNotFoundException {
        if (instrumented.contains(hook.key())) {
            return;
        }
        check(hook);
        List<String> problems = new ArrayList<>();
        Class<?> advice = hook.position() == Position.ENTRY ? HookAdvice.Entry.class : HookAdvice.Exit.class;
        builder(hook)
                .with(new AgentBuilder.Listener.Adapter() {
                    @Override
                    public void onError(
                            String typeName,
                            @Nullable ClassLoader loader,
                            net.bytebuddy.utility.@Nullable JavaModule module,
                            boolean loaded,
                            Throwable cause) {
                        complain("cannot instrument " + typeName + " for " + hook + ": " + cause);
                        problems.add(typeName + ": " + cause);
                    }
                })
                .type(named(hook.className()))
                .transform((builder, type, loader, module, domain) -> advised(builder, hook, advice))
                .installOn(instrumentation);
        if (!problems.isEmpty()) {
            throw new IllegalArgumentException(hook + ": " + String.join("; ", problems));
        }
        instrumented.add(hook.key());
    }

    /** Considers only the hooked class, because describing all loaded classes takes seconds on a busy machine. */
    private AgentBuilder builder(Hook hook) {
        AgentBuilder builder = new AgentBuilder.Default().disableClassFormatChanges();
        return Arrays.stream(instrumentation.getAllLoadedClasses())
                .filter(type -> type.getName().equals(hook.className()))
                .findFirst()
                .map(type -> (AgentBuilder) builder.with(AgentBuilder.RedefinitionStrategy.RETRANSFORMATION)
                        .with(new AgentBuilder.RedefinitionStrategy.DiscoveryStrategy.Explicit(type)))
                .orElse(builder);
    }

    private static DynamicType.Builder<?> advised(DynamicType.Builder<?> builder, Hook hook, Class<?> advice) {
        return builder.visit(Advice.withCustomMapping()
                .bind(HookAdvice.Key.class, hook.key())
                .to(advice)
                .on(methods(hook)));
    }

    private static ElementMatcher.Junction<MethodDescription> methods(Hook hook) {
        ElementMatcher.Junction<MethodDescription> named = hook.method().equals("<init>")
                ? net.bytebuddy.matcher.ElementMatchers.isConstructor()
                : named(hook.method());
        return named.and(not(isAbstract())).and(not(isNative())).and(not(isSynthetic()));
    }

    /** Checks that the hooked method exists, without loading its class. */
    private static void check(Hook hook) {
        TypePool.Resolution found = TypePool.Default.of(
                        ClassFileLocator.ForClassLoader.of(ClassLoader.getSystemClassLoader()))
                .describe(hook.className());
        if (!found.isResolved()) {
            throw new IllegalArgumentException(
                    "there is no class " + hook.className() + " for the hook '" + hook + "': was it renamed or moved?");
        }
        TypeDescription type = found.resolve();
        if (type.getDeclaredMethods().filter(methods(hook)).isEmpty()) {
            throw new IllegalArgumentException("the class " + hook.className() + " declares no method " + hook.method()
                    + " for the hook '" + hook + "': was it renamed or moved?");
        }
    }
}
