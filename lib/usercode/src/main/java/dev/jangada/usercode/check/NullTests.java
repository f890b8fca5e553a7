package dev.jangada.usercode.check;

import dev.jangada.usercode.classfile.ClassFiles;
import dev.jangada.usercode.classfile.Operands;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;

/** Finds code that takes a missing value for null, although it is an empty {@code Optional}. Not thread-safe. */
record NullTests(ClassFiles classes, Set<Site> code) {
    private static final Pattern TESTS_NULL = Pattern.compile("java/util/Objects\\.(isNull|nonNull)");
    private static final Pattern HANDLES_OPTIONAL =
            Pattern.compile("java/util/Optional\\.(?!get|orElseThrow|toString|of|empty)|.*Ljava/util/Optional;.*\\)");

    /** Describes the first such test. */
    Optional<String> first() {
        return code.stream()
                .filter(this::testsOptionalForNull)
                .findFirst()
                .map(site -> site.line()
                        + " compares an Optional with null, but it is never null:"
                        + " use isPresent(), isEmpty() or orElse(...)");
    }

    /**
     * Returns whether a method's only test of an {@code Optional} from the engine is one for null, which is not a mere
     * assertion.
     */
    private boolean testsOptionalForNull(Site site) {
        int opcode = site.opcode();
        return (opcode == Opcodes.IFNULL || opcode == Opcodes.IFNONNULL || site.calls(TESTS_NULL))
                && site.operand(0)
                        .filter(value -> value.opcode() != Opcodes.ALOAD)
                        .map(this::isOptionalOfEngine)
                        .reduce(Boolean::logicalAnd)
                        .orElse(false)
                && Site.all(site.method())
                        .noneMatch(each -> each.opcode() == Opcodes.ATHROW || each.calls(HANDLES_OPTIONAL));
    }

    /** The engine provides the arguments of functions and the components of records. */
    private boolean isOptionalOfEngine(Site value) {
        if (value.instruction() instanceof Operands.Parameter parameter) {
            return parameter.declared.equals(Type.getType(Optional.class))
                    && code.stream()
                            .anyMatch(site -> site.instruction() instanceof InvokeDynamicInsnNode lambda
                                    && lambda.desc.contains(")Ldev/jangada/api/function/")
                                    && site.callee()
                                            .flatMap(call -> classes.method(call.owner, call.name, call.desc))
                                            .equals(Optional.of(value.method())));
        }
        return value.callee()
                .filter(call -> call.desc.equals("()Ljava/util/Optional;"))
                .flatMap(call -> classes.field(call.owner, call.name))
                .filter(field -> "java/lang/Record".equals(field.owner().superName))
                .isPresent();
    }
}
