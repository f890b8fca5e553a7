package dev.jangada.architecture;

import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that a class is deterministic. The coordinator core must produce the same events from the same log on every
 * replica. It therefore may not use clocks, random numbers, threads, I/O, or collections whose order depends on hash
 * codes.
 */
final class BePure extends ArchCondition<JavaClass> {

    /** Forbidden packages. Each prefix also covers the subpackages. */
    private static final List<String> PACKAGES = List.of(
            "java.io.",
            "java.net.",
            "java.nio.channels.",
            "java.nio.file.",
            "java.util.concurrent.",
            "java.util.logging.",
            "java.util.random.",
            "org.slf4j.");

    private static final Set<String> TYPES = Set.of(
            "java.lang.Process",
            "java.lang.ProcessBuilder",
            "java.lang.Runtime",
            "java.lang.Thread",
            "java.lang.ThreadLocal",
            "java.security.SecureRandom",
            "java.time.Clock",
            "java.util.HashMap",
            "java.util.HashSet",
            "java.util.Hashtable",
            "java.util.IdentityHashMap",
            "java.util.Random",
            "java.util.SplittableRandom",
            "java.util.Timer",
            "java.util.WeakHashMap");

    /** Forbidden members, as {@code Type.member}. A star matches any type of the package. */
    private static final Set<String> MEMBERS = Set.of(
            "java.lang.Math.random",
            "java.lang.StrictMath.random",
            "java.lang.System.console",
            "java.lang.System.currentTimeMillis",
            "java.lang.System.err",
            "java.lang.System.getProperty",
            "java.lang.System.getenv",
            "java.lang.System.identityHashCode",
            "java.lang.System.in",
            "java.lang.System.nanoTime",
            "java.lang.System.out",
            "java.time.*.now",
            "java.util.*.parallelStream",
            "java.util.UUID.randomUUID",
            "java.util.stream.*.parallel");

    /** Factory methods of hash-ordered collections, with the parameter counts for which the order is still defined. */
    private static final List<HashOrdered> HASH_ORDERED = List.of(
            new HashOrdered("java.util.Map.copyOf", 0, 0),
            new HashOrdered("java.util.Map.of", 2, 0), // empty, or one entry
            new HashOrdered("java.util.Map.ofEntries", 0, 0),
            new HashOrdered("java.util.Set.copyOf", 0, 0),
            new HashOrdered("java.util.Set.of", 1, 0), // empty, or one element
            // with three parameters, the caller supplies the map
            new HashOrdered("java.util.stream.Collectors.groupingBy", 0, 3),
            // with four parameters, the caller supplies the map
            new HashOrdered("java.util.stream.Collectors.toMap", 0, 4),
            new HashOrdered("java.util.stream.Collectors.toSet", -1, 0),
            new HashOrdered("java.util.stream.Collectors.toUnmodifiableMap", 0, 0),
            new HashOrdered("java.util.stream.Collectors.toUnmodifiableSet", -1, 0));

    BePure() {
        super("use no clock, randomness, threads, I/O or hash order");
    }

    /**
     * A factory method. A call is allowed with at most {@code few} parameters, or with exactly {@code full} if that is
     * not 0.
     */
    private record HashOrdered(String member, int few, int full) {
        boolean matches(String used, AccessTarget target) {
            if (!member.equals(used) || !(target instanceof AccessTarget.CodeUnitAccessTarget call)) {
                return false;
            }
            List<JavaClass> parameters = call.getRawParameterTypes();
            boolean variable = parameters.size() == 1 && parameters.get(0).isArray();
            boolean harmless = (parameters.size() <= few && !variable) || (full > 0 && parameters.size() == full);
            return !harmless;
        }
    }

    @Override
    public void check(JavaClass type, ConditionEvents events) {
        for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
            JavaClass target = dependency.getTargetClass().getBaseComponentType();
            impurity(target).ifPresent(why -> report(events, type, dependency.getDescription(), why));
        }
        for (JavaAccess<?> access : type.getAccessesFromSelf()) {
            impurity(access.getTarget()).ifPresent(why -> report(events, type, access.getDescription(), why));
        }
    }

    private static void report(ConditionEvents events, JavaClass type, String use, String why) {
        events.add(SimpleConditionEvent.violated(type, use + ": " + why));
    }

    private static Optional<String> impurity(JavaClass target) {
        String name = target.getFullName();
        boolean forbidden = PACKAGES.stream().anyMatch(name::startsWith)
                || TYPES.stream().anyMatch(each -> name.equals(each) || name.startsWith(each + "$"));
        return forbidden ? Optional.of("the core may not use " + name) : Optional.empty();
    }

    private static Optional<String> impurity(AccessTarget target) {
        JavaClass owner = target.getOwner();
        String member = owner.getFullName() + "." + target.getName();
        String anyOfPackage = owner.getPackageName() + ".*." + target.getName();
        if (MEMBERS.contains(member) || MEMBERS.contains(anyOfPackage)) {
            return Optional.of("the core may not use " + member);
        }
        if (HASH_ORDERED.stream().anyMatch(each -> each.matches(member, target))) {
            return Optional.of(member + " is ordered by hashes: use a TreeMap, a LinkedHashMap or a List");
        }
        return Optional.empty();
    }
}
