package dev.jangada.usercode.hash;

import dev.jangada.common.Checksums;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;

/**
 * The hash of a part of a class, and what that part refers to. The part is written as a class file of its own, and the
 * references are read from the constant pool of that file. No kind of instruction or attribute can thus be forgotten.
 * Not modified once it is written.
 */
final class Piece {
    private static final String ARGUMENTS = "dev/jangada/api/Arguments";

    /** Tags of the constant pool, from section 4.4 of the JVM specification. */
    private static final int UTF8 = 1;

    private static final int FIELD = 9;
    private static final int INTERFACE_METHOD = 11;

    /** The classes of the job's jars that it names in any way. */
    final Set<String> classes = new LinkedHashSet<>();

    final Set<Reference> references = new LinkedHashSet<>();

    /** The names of the job's arguments that it reads. */
    final Set<String> arguments = new LinkedHashSet<>();

    private final StringBuilder notes = new StringBuilder();
    private boolean readsAnyArgument;
    private boolean namesItsArguments;
    private String hash = "";

    /** A method or a field. */
    record Reference(String owner, String name, String descriptor) {
        boolean isMethod() {
            return descriptor.startsWith("(");
        }
    }

    String hash() {
        return hash;
    }

    boolean readsAnyArgument() {
        return readsAnyArgument;
    }

    /** Adds a text to the hash. */
    void note(Object text) {
        notes.append(text).append('\n');
    }

    /** States that the code calls {@code Arguments} only for these names. Otherwise any call may read all of them. */
    void readsOnly(List<String> names) {
        namesItsArguments = true;
        arguments.addAll(names);
    }

    /** Adds all of another piece. */
    void include(Piece other) {
        note(other.hash);
        classes.addAll(other.classes);
        references.addAll(other.references);
        arguments.addAll(other.arguments);
        readsAnyArgument |= other.readsAnyArgument;
    }

    /** Completes the piece with what {@code content} writes. */
    Piece write(Consumer<ClassVisitor> content, UnaryOperator<Handle> handles, Predicate<String> isInJars) {
        ClassWriter writer = new ClassWriter(0);
        writer.visit(Opcodes.V17, 0, "-", null, null, null);
        content.accept(new WithoutDebugging(writer, handles));
        byte[] bytes = writer.toByteArray();
        MessageDigest digest = Checksums.sha256();
        digest.update(bytes);
        hash = HexFormat.of().formatHex(digest.digest(notes.toString().getBytes(StandardCharsets.UTF_8)));
        readPool(bytes, isInJars);
        return this;
    }

    private void readPool(byte[] bytes, Predicate<String> isInJars) {
        ClassReader pool = new ClassReader(bytes);
        char[] buffer = new char[pool.getMaxStringLength()];
        for (int i = 1; i < pool.getItemCount(); i++) {
            int at = pool.getItem(i);
            int tag = at == 0 ? 0 : pool.readByte(at - 1); // A long or a double takes two entries.
            if (tag == UTF8) {
                addClasses(text(bytes, at), isInJars);
            } else if (tag >= FIELD && tag <= INTERFACE_METHOD) {
                int member = pool.getItem(pool.readUnsignedShort(at + 2));
                String owner = pool.readClass(at, buffer);
                references.add(new Reference(owner, pool.readUTF8(member, buffer), pool.readUTF8(member + 2, buffer)));
                readsAnyArgument |= owner.equals(ARGUMENTS) && !namesItsArguments;
            }
        }
    }

    private static String text(byte[] bytes, int at) {
        try {
            return new DataInputStream(new ByteArrayInputStream(bytes, at, bytes.length - at)).readUTF();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A constant is the name of a class, or has names in the form {@code Lname;} or {@code Lname<}. */
    private void addClasses(String constant, Predicate<String> isInJars) {
        if (isInJars.test(constant)) {
            classes.add(constant);
        }
        int start = 0;
        for (int end = 0; end < constant.length(); end++) {
            char next = constant.charAt(end);
            for (; (next == ';' || next == '<') && start < end; start++) {
                if (constant.charAt(start) == 'L' && isInJars.test(constant.substring(start + 1, end))) {
                    classes.add(constant.substring(start + 1, end));
                }
            }
            start = Character.isWhitespace(next) ? end : start;
        }
    }
}
