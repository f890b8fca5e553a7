package dev.jangada.usercode.hash;

import dev.jangada.usercode.classfile.ClassFiles;
import dev.jangada.usercode.classfile.Method;
import dev.jangada.usercode.hash.Piece.Reference;
import dev.jangada.usercode.loader.OutsideCalls;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.Handle;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Finds out whether some code may read what no hash of the job covers: a file, a service, the clock or random numbers.
 * Not thread-safe.
 *
 * <p>A call of the job's own classes counts unless it is known to be safe. A library has such calls whether or not the
 * job needs them, so it counts only where a chain of calls names one. {@code LibraryReads} notices the others when they
 * happen.
 */
final class OutsideReads {
    /** Bounds the time for large libraries. The search is breadth first, so it omits the longest chains. */
    private static final int MAX_LIBRARY_METHODS = 5_000;

    /** The packages outside the jars that only compute, unless {@link OutsideCalls} lists the method. */
    private static final Pattern COMPUTES = Pattern.compile("\\[.*|org/(slf4j|w3c|xml)/.*"
            + "|java/(lang(?!/foreign|/management)|util(?!/prefs)|math|time|text|io|nio|security|awt|beans)/.*"
            + "|java/net/(URI|URL|URLDecoder|URLEncoder|IDN|Inet\\w*Address|HttpCookie|\\w+Exception)"
            + "|java/sql/(Date|Time|Timestamp|\\w+Exception)|javax/(crypto|xml|imageio|sound|swing/text|security)/.*"
            + "|dev/jangada/(api|tables|sql)/.*");

    /** Libraries use these for their own ends, such as the seed of a hash table. */
    private static final Pattern TIMES_OR_DRAWS = Pattern.compile("(java/lang/System\\.currentTimeMillis"
            + "|java/security/SecureRandom\\.\\S+?|java/util/concurrent/ThreadLocalRandom\\.current"
            + "|java/time/Clock\\.system\\w*|java/util/Calendar\\.getInstance"
            + "|java/util/GregorianCalendar\\.<init>(?=\\(\\))|kotlin/random/Random\\$Default\\.\\w+)\\(.*");

    private static final Pattern TAKES_FILE = Pattern.compile("[^(]*\\([^)]*Ljava/(io/File|nio/file/Path);.*");
    private static final Pattern TAKES_ADDRESS =
            Pattern.compile("(?!java/net/|dev/jangada/)[^(]*\\([^)]*Ljava/net/URL;.*");

    private final JobCode code;
    private final ClassFiles libraries;
    private final boolean countsOnlyFiles;
    private final Map<Set<Reference>, Optional<String>> known = new HashMap<>();

    /**
     * A method of a library that is yet to be examined.
     *
     * @param entry the method through which the job's own code reaches it
     */
    private record Reached(Method method, String entry) {}

    OutsideReads(JobCode code, ClassLoader loader, boolean countsOnlyFiles) {
        this.code = code;
        this.libraries = new ClassFiles(loader, code::isInJars, false);
        this.countsOnlyFiles = countsOnlyFiles;
    }

    /** Returns what some code may read, as a clause such as "calls Files.lines". */
    Optional<String> of(Calls calls) {
        return known.computeIfAbsent(calls.external, this::search);
    }

    private Optional<String> search(Set<Reference> calls) {
        Set<Method> seen = new HashSet<>();
        Queue<Reached> pending = new ArrayDeque<>();
        for (Reference call : calls) {
            if (countsInOwnCode(call)) {
                return Optional.of("calls " + shown(call));
            }
            follow(call, shown(call), seen, pending);
        }
        while (!pending.isEmpty()) {
            Reached next = pending.remove();
            String caller = next.method().owner().name;
            boolean isOwn = code.isOwn(caller);
            boolean isInJobJar = code.jars.areInOneJar(caller, code.definition);
            for (AbstractInsnNode instruction : next.method().node().instructions) {
                for (Reference call : callee(instruction).stream().toList()) {
                    if (isOwn ? countsInOwnCode(call) : countsInLibrary(call, isInJobJar)) {
                        return Optional.of("calls " + next.entry() + ", which may call " + shown(call));
                    }
                    follow(call, next.entry(), seen, pending);
                }
            }
        }
        return Optional.empty();
    }

    private void follow(Reference call, String entry, Set<Method> seen, Queue<Reached> pending) {
        if (!OutsideCalls.isLogger(call.owner())) {
            for (Method callee : libraries.methods(call.owner(), call.name(), call.descriptor())) {
                if (seen.size() < MAX_LIBRARY_METHODS && seen.add(callee)) {
                    pending.add(new Reached(callee, entry));
                }
            }
        }
    }

    private static Optional<Reference> callee(AbstractInsnNode instruction) {
        if (instruction instanceof MethodInsnNode call) {
            return Optional.of(new Reference(call.owner, call.name, call.desc));
        }
        return instruction instanceof InvokeDynamicInsnNode dynamic
                        && dynamic.bsmArgs.length > 1
                        && dynamic.bsmArgs[1] instanceof Handle body
                ? Optional.of(new Reference(body.getOwner(), body.getName(), body.getDesc()))
                : Optional.empty();
    }

    /** A library that is given a file probably reads it. */
    private boolean countsInOwnCode(Reference call) {
        String method = call.owner() + "." + call.name() + call.descriptor();
        boolean isInJars = code.isInJars(call.owner());
        if (OutsideCalls.readsFile(method)
                || (isInJars
                        && !code.isOwn(call.owner())
                        && TAKES_FILE.matcher(method).matches())) {
            return true;
        }
        boolean isNative = libraries.methods(call.owner(), call.name(), call.descriptor()).stream()
                .anyMatch(callee -> code.isOwn(callee.owner().name) && Modifier.isNative(callee.node().access));
        return isNative
                || (!countsOnlyFiles
                        && (OutsideCalls.usesService(method)
                                || OutsideCalls.varies(method)
                                || TIMES_OR_DRAWS.matcher(method).matches()
                                || TAKES_ADDRESS.matcher(method).matches()
                                || !(isInJars || COMPUTES.matcher(call.owner()).matches())));
    }

    /** A class in the job's jar may be its author's, whatever its package is. */
    private boolean countsInLibrary(Reference call, boolean isInJobJar) {
        String method = call.owner() + "." + call.name() + call.descriptor();
        return OutsideCalls.opensFile(method)
                || (!countsOnlyFiles
                        && (OutsideCalls.usesService(method)
                                || (isInJobJar && TIMES_OR_DRAWS.matcher(method).matches())));
    }

    private static String shown(Reference call) {
        return OutsideCalls.shown(call.owner(), call.name());
    }
}
