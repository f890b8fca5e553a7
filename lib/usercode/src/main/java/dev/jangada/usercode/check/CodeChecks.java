package dev.jangada.usercode.check;

import dev.jangada.api.annotation.Check;
import dev.jangada.api.internal.Checks;
import dev.jangada.usercode.check.Site.Phase;
import dev.jangada.usercode.classfile.ClassFiles;
import dev.jangada.usercode.classfile.OwnClasses;
import java.nio.charset.Charset;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.MethodInsnNode;

/** Runs the checks that read the bytecode of a job. Not thread-safe. */
public final class CodeChecks {
    static final String DEFINE = "define(Ldev/jangada/api/JobBuilder;)V";

    private final Class<?> job;
    private final ClassFiles classes;
    private final List<MethodInsnNode> roots;
    private Set<Site> code = Set.of();

    private CodeChecks(Class<?> job, String... methods) {
        this.job = job;
        this.classes = new OwnClasses(job).files();
        this.roots =
                Stream.of(methods).map(each -> ReachableCode.root(job, each)).toList();
    }

    /**
     * Checks a job's class. A class without a constructor for the workers runs only in this JVM and may read its host.
     *
     * @throws dev.jangada.api.error.JobDefinitionException if a check refuses the job
     */
    public static void check(Class<?> definition) {
        check(definition, Charset.defaultCharset());
    }

    static void check(Class<?> definition, Charset charset) {
        CodeChecks checks = new CodeChecks(definition, "<init>()V", DEFINE);
        if (Stream.of(definition.getDeclaredConstructors()).anyMatch(each -> each.getParameterCount() == 0)) {
            checks.run(Check.HOST, code -> new HostCheck(checks.classes, code, charset).first(definition));
        }
        checks.checkFunctions();
    }

    /** Checks a job that is a lambda, given the name and descriptor of its body. It may read its host. */
    public static void checkLambda(Class<?> owner, String body) {
        new CodeChecks(owner, body).checkFunctions();
    }

    private void checkFunctions() {
        run(
                Check.STATE,
                all -> new StaticState(classes, checked(all), new LogFlow(classes, all))
                        .used(Type.getInternalName(job)));
        run(Check.STATE, all -> SharedObjects.first(classes, checked(all), new LogFlow(classes, all), roots));
        run(Check.OPTIONAL_NULL, all -> new NullTests(classes, checked(all)).first());
        run(Check.TEXT_COMPARISON, all -> new TextComparisons(classes, checked(all)).first());
    }

    private static Set<Site> checked(Set<Site> all) {
        return all.stream()
                .filter(site -> site.phase() != Phase.EXEMPT)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private void run(Check check, Function<Set<Site>, Optional<String>> finder) {
        if (code.isEmpty() || classes.hasSuppressions()) { // Otherwise it is the same for all checks.
            code = ReachableCode.of(classes, check, Phase.SETUP, roots);
        }
        finder.apply(code).ifPresent(problem -> {
            throw Checks.refusal(check, problem);
        });
    }
}
