package dev.jangada.usercode.component;

import dev.jangada.usercode.classfile.ClassFiles;
import dev.jangada.usercode.loader.Signatures;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;

/**
 * Knows the instructions that only compute. Code that consists of these, and starts with immutable values, can reach
 * nothing but immutable values.
 */
final class PureCode {
    /** The immutable classes of the JDK, and those with functions of them. */
    private static final Pattern VALUES = Pattern.compile("java/(lang/(String|Long|Integer|Short|Byte|Character|Boolean"
            + "|Double|Float|Math)|math/(BigDecimal|BigInteger|RoundingMode)|util/(UUID|Optional|Objects)|time/(Instant"
            + "|LocalDate|LocalTime|LocalDateTime|DayOfWeek|Month|Year|YearMonth|Duration|ZoneOffset|temporal/Chrono"
            + "(Unit|Field)))");

    /** Their methods that read the clock, a random number or a system property, or that fill an array. */
    private static final Set<String> IMPURE =
            Set.of("now", "random", "randomUUID", "getLong", "getInteger", "getBoolean", "getChars", "getBytes");

    /** The final methods of every enum. */
    private static final Set<String> OF_ENUMS =
            Set.of("name()Ljava/lang/String;", "ordinal()I", "equals(Ljava/lang/Object;)Z");

    private PureCode() {}

    /** Returns whether the instances of a class are immutable, whatever they hold. */
    static boolean isValue(Class<?> type) {
        return type.isPrimitive()
                || Enum.class.isAssignableFrom(type)
                || (type != Optional.class && isOfJdk(Type.getInternalName(type)));
    }

    /** Returns whether a declared type is {@linkplain #isValue a value}, or an {@code Optional} of one. */
    static boolean isValueOrOptional(java.lang.reflect.Type declared) {
        return isValue(Signatures.raw(Signatures.content(declared)));
    }

    static boolean isOfJdk(String owner) {
        return VALUES.matcher(owner).matches();
    }

    /** Tests a method that is not followed into its code. */
    static boolean isPure(ClassFiles classes, String owner, String name, String descriptor) {
        return isOfJdk(owner) ? !IMPURE.contains(name) : OF_ENUMS.contains(name + descriptor) && isEnum(classes, owner);
    }

    private static boolean isEnum(ClassFiles classes, String name) {
        return classes.type(name)
                .filter(type -> (type.access & Opcodes.ACC_ENUM) != 0)
                .isPresent();
    }

    /** Tests an instruction that is no call. */
    static boolean isPure(ClassFiles classes, AbstractInsnNode instruction) {
        int opcode = instruction.getOpcode();
        if (instruction instanceof FieldInsnNode field) {
            return opcode == Opcodes.GETSTATIC && isConstant(classes, field);
        } else if (instruction instanceof InvokeDynamicInsnNode call) {
            return call.bsm.getOwner().equals("java/lang/invoke/StringConcatFactory");
        } else if (instruction instanceof LdcInsnNode constant) {
            return isValue(constant.cst.getClass());
        }
        boolean usesArray = (opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD)
                || (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE);
        return !usesArray && opcode != Opcodes.MONITORENTER;
    }

    private static boolean isConstant(ClassFiles classes, FieldInsnNode field) {
        Type type = Type.getType(field.desc);
        boolean isValue = type.getSort() < Type.ARRAY
                || (!type.equals(Type.getType(Optional.class)) && isOfJdk(type.getInternalName()))
                || isEnum(classes, type.getInternalName());
        return isValue
                && (isOfJdk(field.owner)
                        || classes.field(field)
                                .filter(found -> (found.node().access & Opcodes.ACC_FINAL) != 0)
                                .isPresent());
    }
}
