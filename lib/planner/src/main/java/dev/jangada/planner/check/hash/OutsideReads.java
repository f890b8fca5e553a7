package dev.jangada.planner.check.hash;

import dev.jangada.planner.check.classfile.Method;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.Handle;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Finds out whether the calls of some code may read what no hash of the job covers: a file, a service, the clock or
 * random numbers. A cache needs a version for such code. An instance is used once, by one thread.
 *
 * <p>A library has such calls whether or not the job needs them. Its code therefore counts only where a chain of calls
 * names it, and only if it reaches a file or a service. Libraries read the clock and draw numbers for their own ends.
 */
final class OutsideReads {
    /** Bounds the time for large libraries. The search is breadth first, so it omits the longest chains. */
    private static final int MAX_LIBRARY_METHODS = 5_000;

    /** The methods that reach a file or a service, as {@code owner.name(descriptor)}. */
    private static final Pattern SYSTEMS = Pattern.compile(
            "(java/nio/file/Files\\.(read.*|lines|newInputStream|newBufferedReader|newByteChannel|list|walk.*)"
                    + "|java/io/(FileInputStream|FileReader|RandomAccessFile)\\.<init>"
                    + "|java/nio/channels/\\w*(File|Socket|Datagram)Channel\\.open"
                    + "|java/sql/DriverManager\\.getConnection|javax/sql/DataSource\\.getConnection"
                    + "|java/net/((Datagram)?Socket\\.<init>|URL\\.open.*|InetAddress\\.get(All)?ByName)"
                    + "|java/net/http/HttpClient\\.send.*|javax/net/(ssl/SSL)?SocketFactory\\.\\w+"
                    + "|java/lang/(ProcessBuilder\\.start|Runtime\\.exec))\\(.*");

    /** The further methods that count in the job's own jar. */
    private static final Pattern VOLATILE =
            Pattern.compile("(java/time/\\w+\\.now|java/time/Clock\\.system.*|java/util/Calendar\\.getInstance"
                    + "|java/lang/(System\\.currentTimeMillis|Math\\.random)|java/security/SecureRandom\\..*"
                    + "|java/util/(UUID\\.randomUUID|concurrent/ThreadLocalRandom\\.current)|kotlin/random/Random\\$Default\\.\\w+"
                    + "|java/io/File\\.(exists|isFile|isDirectory|length|lastModified|list.*)"
                    + "|java/util/(zip/Zip|jar/Jar)File\\.<init>)\\(.*"
                    + "|java/util/random/RandomGenerator\\.(getDefault|of)\\(.*"
                    + "|javax/xml/parsers/\\w+\\.parse\\(Ljava/lang/String;.*"
                    + "|java/util/(Date|GregorianCalendar|(Splittable)?Random)\\.<init>\\(\\)V"
                    + "|java/util/Collections\\.shuffle\\(Ljava/util/List;\\)V");

    /** A method outside the job's jar that takes a file or an address probably reads it. */
    private static final Pattern TAKES_PLACE = Pattern.compile(".*\\(.*Ljava/(io/File|nio/file/Path|net/URL);.*\\).*");

    /** These only compute with a path, or write to it. */
    private static final Pattern ONLY_NAMES = Pattern.compile(
            "(dev/jangada/|java/(io/(File|FileOutputStream|FileWriter|PrintWriter|PrintStream)|nio/file/Path|net/URL)\\."
                    + "|java/nio/file/Files\\.(write|create|delete|newOutputStream|newBufferedWriter)).*");

    /** A logger reads its settings, which do not affect records. */
    private static final Pattern LOGGING =
            Pattern.compile("(org/slf4j|ch/qos/logback|org/apache/(logging|log4j|commons/logging))/.*");

    private final JobHashes job;
    private final Set<Method> seen = new HashSet<>();
    private final Queue<Reached> pending = new ArrayDeque<>();
    private Optional<String> found = Optional.empty();

    /**
     * A method that is yet to be examined.
     *
     * @param entry the method of a library through which the job's own code reaches it, or an empty string
     */
    private record Reached(Method method, String entry) {}

    OutsideReads(JobHashes job) {
        this.job = job;
    }

    /** Examines an instruction that may run. It is ignored unless its method is in the job's own jar. */
    void add(Method caller, AbstractInsnNode instruction) {
        if (job.isInJobJar(caller.owner().name)) {
            examine(instruction, "");
        }
    }

    /** Examines a method of the job's own jar whose instructions are not passed to {@link #add}. */
    void addUnhashed(Method method) {
        if (job.isInJobJar(method.owner().name) && seen.add(method)) {
            pending.add(new Reached(method, ""));
        }
    }

    /** Returns what the code may read, as a clause such as "calls Files.lines". */
    Optional<String> finish() {
        while (found.isEmpty() && !pending.isEmpty()) {
            Reached next = pending.remove();
            for (AbstractInsnNode instruction : next.method().node().instructions) {
                examine(instruction, next.entry());
                if (next.entry().isEmpty() && instruction instanceof MethodInsnNode call) {
                    job.classes().methods(call.owner, call.name, call.desc).forEach(this::addUnhashed);
                }
            }
        }
        return found;
    }

    private void examine(AbstractInsnNode instruction, String entry) {
        if (instruction instanceof MethodInsnNode call) {
            examine(call.owner, call.name, call.desc, entry);
        } else if (instruction instanceof InvokeDynamicInsnNode dynamic) {
            for (Object argument : dynamic.bsmArgs) {
                if (argument instanceof Handle handle) {
                    examine(handle.getOwner(), handle.getName(), handle.getDesc(), entry);
                }
            }
        }
    }

    private void examine(String owner, String name, String descriptor, String entry) {
        if (found.isPresent() || (job.classes().type(owner).isPresent() && job.isInJobJar(owner))) {
            return;
        }
        String method = owner + "." + name + descriptor;
        String type = owner.substring(owner.lastIndexOf('/') + 1);
        String shown = name.equals("<init>") ? "new " + type : type + "." + name;
        if (SYSTEMS.matcher(method).matches() || (entry.isEmpty() && countsInJobJar(method))) {
            found = Optional.of("calls " + (entry.isEmpty() ? "" : entry + ", which may call ") + shown);
        } else if (!LOGGING.matcher(owner).matches()) {
            for (Method callee : job.classes().methods(owner, name, descriptor)) {
                if (seen.size() < MAX_LIBRARY_METHODS && seen.add(callee)) {
                    pending.add(new Reached(callee, entry.isEmpty() ? shown : entry));
                }
            }
        }
    }

    private static boolean countsInJobJar(String method) {
        return VOLATILE.matcher(method).matches()
                || (TAKES_PLACE.matcher(method).matches()
                        && !ONLY_NAMES.matcher(method).matches());
    }
}
