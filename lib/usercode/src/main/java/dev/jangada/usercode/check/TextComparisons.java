package dev.jangada.usercode.check;

import dev.jangada.usercode.classfile.ClassFiles;
import dev.jangada.usercode.classfile.Operands.Parameter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Finds comparisons of a {@code Utf8} with a {@code String}, which are always false. {@code Utf8.equals} refuses them
 * at run time, but {@code String.equals} cannot. Not thread-safe.
 */
record TextComparisons(ClassFiles classes, Set<Site> code) {
    private static final String REMEDY = " compares a Utf8 with a String, which it never equals: use contentEquals(...)"
            + " or toString(), or give the collection and the key one type";
    private static final Set<String> TEXTS = Set.of("Ljava/lang/String;", "Ldev/jangada/api/text/Utf8;");
    private static final Pattern COMPARES = Pattern.compile("[^(]*\\.(equals|areEqual)\\(Ljava/lang/Object;");
    private static final Pattern LOOKS_UP = Pattern.compile(
            "java/util/[^(]*\\.(contains(Key)?|get(OrDefault)?|remove|(lastI|i)ndexOf)\\(Ljava/lang/Object;");

    /** Describes the first such comparison. */
    Optional<String> first() {
        return code.stream().filter(this::isMixed).findFirst().map(site -> site.line() + REMEDY);
    }

    /** Returns whether an instruction compares the two types, or looks one up in a collection of the other. */
    private boolean isMixed(Site site) {
        boolean isLookup = site.calls(LOOKS_UP);
        if (!isLookup && !site.calls(COMPARES)) {
            return false;
        }
        Set<String> first = types(site, 0)
                .filter(type -> !isLookup || type.contains("<"))
                .map(type -> isLookup ? type.replaceFirst("^Ljava/util/[\\w/]+<\\+?([^;]*;).*", "$1") : type)
                .collect(Collectors.toSet());
        Set<String> second = types(site, 1).collect(Collectors.toSet());
        return first.size() == 1
                && second.size() == 1
                && !first.equals(second)
                && TEXTS.containsAll(first)
                && TEXTS.containsAll(second);
    }

    /** Returns the descriptors or generic signatures that the class file has for an operand. */
    private Stream<String> types(Site site, int index) {
        if (site.instruction() instanceof InvokeDynamicInsnNode reference) {
            int passed = index - Type.getArgumentCount(reference.desc);
            if (passed >= 0) {
                return Stream.of(((Type) reference.bsmArgs[2]).getArgumentTypes())
                        .skip(passed)
                        .limit(1)
                        .map(Type::getDescriptor);
            }
        }
        return site.operand(index).flatMap(this::types);
    }

    private Stream<String> types(Site site) {
        AbstractInsnNode source = site.instruction();
        if (source instanceof Parameter parameter) {
            return Stream.of(parameter.declared.getDescriptor());
        } else if (source instanceof VarInsnNode load) {
            return signatures(site, load);
        } else if (source instanceof FieldInsnNode read) {
            return Stream.of(classes.field(read.owner, read.name)
                    .map(field -> field.node().signature)
                    .orElse(read.desc));
        } else if (source instanceof MethodInsnNode call) {
            String type = classes.method(call.owner, call.name, call.desc)
                    .map(method -> method.node().signature)
                    .orElse(call.desc);
            return Stream.of(type.substring(type.indexOf(')') + 1));
        } else if (source instanceof InvokeDynamicInsnNode concatenation) {
            return Stream.of(Type.getReturnType(concatenation.desc).getDescriptor());
        } else if (source instanceof LdcInsnNode constant) {
            return Stream.of(Type.getDescriptor(constant.cst.getClass()));
        } else if (source.getOpcode() == Opcodes.AALOAD) {
            return site.operand(0)
                    .filter(array -> array.opcode() != Opcodes.AALOAD) // A loop could lead back here.
                    .flatMap(this::types)
                    .map(type -> type.replaceFirst("^\\[", ""));
        }
        return Stream.of(source instanceof TypeInsnNode named ? "L" + named.desc + ";" : "unknown");
    }

    /** A variable that a lambda captures has its signature in the enclosing method, under the same name. */
    private static Stream<String> signatures(Site site, VarInsnNode load) {
        List<String> names = Stream.ofNullable(site.method().node().localVariables)
                .flatMap(List::stream)
                .filter(variable -> variable.index == load.var)
                .map(variable -> variable.name + variable.desc)
                .toList();
        return site.method().owner().methods.stream()
                .flatMap(method -> Stream.ofNullable(method.localVariables).flatMap(List::stream))
                .filter(variable -> names.contains(variable.name + variable.desc))
                .flatMap(variable -> Stream.ofNullable(variable.signature));
    }
}
