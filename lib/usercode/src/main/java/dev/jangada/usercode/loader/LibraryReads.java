package dev.jangada.usercode.loader;

import java.io.File;
import java.io.FileDescriptor;
import java.net.URL;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Notices when the classes of one loader make {@linkplain OutsideCalls calls that leave the job}. No analysis can tell
 * that in advance for a library, which has many such calls and reaches them through interfaces or reflection. The
 * loader therefore inserts a call of {@link #note} before each. A note is never withdrawn, because a static field may
 * keep what was read. Thread-safe.
 */
public final class LibraryReads {
    /** Tags of the constant pool, from section 4.4 of the JVM specification. */
    private static final int METHOD = 10;

    private static final int INTERFACE_METHOD = 11;

    /** Libraries size their pools and seed their generators from these. */
    private static final List<String> SYSTEM_PLACES =
            List.of("/proc/", "/sys/", "/dev/random", "/dev/urandom", System.getProperty("java.home") + File.separator);

    /** The names of the watched methods in {@code java.lang}. */
    private static final Set<String> IN_CORE =
            Set.of("random", "load", "loadLibrary", "start", "startPipeline", "exec");

    /** Whether each method of the JDK that a class has named is watched. */
    private static final Map<String, Boolean> WATCHED = new ConcurrentHashMap<>();

    private final List<String> jars;
    private volatile @Nullable String file;
    private volatile @Nullable String other;

    LibraryReads(List<Path> jars) {
        this.jars = jars.stream().map(jar -> jar.toAbsolutePath().toString()).toList();
    }

    /** Returns the notes of the job whose code the calling thread runs, if that code is from jars. */
    public static Optional<LibraryReads> current() {
        return Thread.currentThread().getContextClassLoader() instanceof UserClassLoader loader
                ? Optional.of(loader.reads())
                : Optional.empty();
    }

    /** Returns the first call that has read a file, as a clause. */
    public Optional<String> ofFiles() {
        return Optional.ofNullable(file);
    }

    /** Returns a call of any kind, as a clause. */
    public Optional<String> any() {
        return ofFiles().or(() -> Optional.ofNullable(other));
    }

    /**
     * Is called by the classes of a job.
     *
     * @param place the file or the address that the call gets, if it is known
     */
    public static void note(@Nullable Object place, String method, boolean readsFile, Class<?> caller) {
        if (caller.getClassLoader() instanceof UserClassLoader loader) {
            LibraryReads reads = loader.reads();
            boolean isFile =
                    readsFile || (place instanceof URL url && url.getProtocol().equals("file"));
            if (isFile ? reads.file == null && !reads.isCovered(place) : reads.other == null && !isResource(place)) {
                reads.add(caller.getName() + " calls " + method, isFile);
            }
        }
    }

    private void add(String clause, boolean isFile) {
        if (isFile) {
            file = clause;
        } else {
            other = clause;
        }
    }

    /** A descriptor belongs to a file that was opened earlier, or to a standard stream. */
    private boolean isCovered(@Nullable Object place) {
        String name = place instanceof URL url ? url.getPath() : String.valueOf(place);
        return place instanceof FileDescriptor
                || jars.contains(name)
                || SYSTEM_PLACES.stream().anyMatch(name::startsWith);
    }

    private static boolean isResource(@Nullable Object place) {
        return place instanceof URL url && List.of("jar", "jrt").contains(url.getProtocol());
    }

    /** Returns a class file that notes its calls. Most have none, and are returned as they are. */
    static byte[] watched(String name, byte[] classFile) {
        ClassReader reader;
        try {
            reader = new ClassReader(classFile);
        } catch (IllegalArgumentException | IndexOutOfBoundsException unreadable) {
            return classFile; // The JVM says what is wrong with it.
        }
        if (!needsNotes(reader) || OutsideCalls.isLogger(name)) {
            return classFile;
        }
        ClassNode type = new ClassNode();
        reader.accept(type, 0);
        if ((type.version & 0xffff) < Opcodes.V1_5) {
            type.version = Opcodes.V1_5; // Older ones cannot have a class as a constant.
        }
        type.methods.forEach(method -> addNotes(type.name, method));
        ClassWriter writer = new ClassWriter(reader, 0);
        type.accept(writer);
        return writer.toByteArray();
    }

    /** A class that adds operators is analyzed in advance, and the offsets of its calls must match its file. */
    private static boolean needsNotes(ClassReader pool) {
        char[] buffer = new char[pool.getMaxStringLength()];
        boolean hasCalls = false;
        for (int i = 1; i < pool.getItemCount(); i++) {
            int at = pool.getItem(i);
            if (at != 0 && (pool.readByte(at - 1) == METHOD || pool.readByte(at - 1) == INTERFACE_METHOD)) {
                String owner = pool.readClass(at, buffer);
                if (owner.startsWith("dev/jangada/api/") && owner.matches(".*(JobBuilder|DataSet|Joined)")) {
                    return false;
                }
                int member = pool.getItem(pool.readUnsignedShort(at + 2));
                hasCalls =
                        hasCalls || isWatched(owner, pool.readUTF8(member, buffer), pool.readUTF8(member + 2, buffer));
            }
        }
        return hasCalls;
    }

    /** Most classes call only the core of the JDK, and so need no patterns. */
    private static boolean isWatched(String owner, String name, String descriptor) {
        return owner.startsWith("java")
                && (!owner.startsWith("java/lang/") || IN_CORE.contains(name))
                && WATCHED.computeIfAbsent(
                        owner + "." + name + descriptor,
                        method -> readsContent(method)
                                || OutsideCalls.usesService(method)
                                || OutsideCalls.varies(method));
    }

    /** Libraries test for many files that they never read. */
    private static boolean readsContent(String method) {
        return OutsideCalls.opensFile(method)
                || (OutsideCalls.readsFile(method)
                        && !method.startsWith("java/io/File.")
                        && !method.startsWith("java/nio/file/"));
    }

    private static void addNotes(String caller, MethodNode method) {
        int firstFree = method.maxLocals;
        method.maxStack += 4; // The arguments of a note.
        for (AbstractInsnNode each : method.instructions.toArray()) {
            if (each instanceof MethodInsnNode call && isWatched(call.owner, call.name, call.desc)) {
                method.maxLocals =
                        Math.max(method.maxLocals, firstFree + (Type.getArgumentsAndReturnSizes(call.desc) >> 2));
                method.instructions.insertBefore(call, noteWithPlace(caller, call, firstFree));
            } else if (each instanceof InvokeDynamicInsnNode reference
                    && reference.bsmArgs.length > 1
                    && reference.bsmArgs[1] instanceof Handle body
                    && isWatched(body.getOwner(), body.getName(), body.getDesc())) {
                method.instructions.insertBefore(each, new InsnNode(Opcodes.ACONST_NULL));
                method.instructions.insertBefore(
                        each, callOfNote(caller, body.getOwner(), body.getName(), body.getDesc()));
            }
        }
    }

    /** The place is the receiver if that is a URL, and else the first argument. The arguments wait in variables. */
    private static InsnList noteWithPlace(String caller, MethodInsnNode call, int firstFree) {
        InsnList code = new InsnList();
        InsnList reload = new InsnList();
        Type[] arguments = Type.getArgumentTypes(call.desc);
        int slot = firstFree;
        for (Type argument : arguments) {
            code.insert(new VarInsnNode(argument.getOpcode(Opcodes.ISTORE), slot));
            reload.add(new VarInsnNode(argument.getOpcode(Opcodes.ILOAD), slot));
            slot += argument.getSize();
        }
        if (call.owner.equals("java/net/URL")) {
            code.add(new InsnNode(Opcodes.DUP));
        } else if (arguments.length > 0 && arguments[0].getSort() == Type.OBJECT) {
            code.add(new VarInsnNode(Opcodes.ALOAD, firstFree));
        } else {
            code.add(new InsnNode(Opcodes.ACONST_NULL));
        }
        code.add(callOfNote(caller, call.owner, call.name, call.desc));
        code.add(reload);
        return code;
    }

    private static InsnList callOfNote(String caller, String owner, String name, String descriptor) {
        InsnList code = new InsnList();
        code.add(new LdcInsnNode(OutsideCalls.shown(owner, name)));
        code.add(new InsnNode(readsContent(owner + "." + name + descriptor) ? Opcodes.ICONST_1 : Opcodes.ICONST_0));
        code.add(new LdcInsnNode(Type.getObjectType(caller)));
        code.add(new MethodInsnNode(
                Opcodes.INVOKESTATIC,
                Type.getInternalName(LibraryReads.class),
                "note",
                "(Ljava/lang/Object;Ljava/lang/String;ZLjava/lang/Class;)V"));
        return code;
    }
}
