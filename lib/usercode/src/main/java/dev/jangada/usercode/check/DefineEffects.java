package dev.jangada.usercode.check;

import dev.jangada.usercode.check.Site.Phase;
import dev.jangada.usercode.classfile.ClassFiles;
import dev.jangada.usercode.loader.UserClassLoader;
import java.util.List;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.FieldNode;

/** Finds out from its bytecode whether a job could notice that a call of {@code define} was left out. Thread-safe. */
public final class DefineEffects {
    /** The descriptors of the types whose values {@code define} cannot change. */
    private static final Pattern IMMUTABLE = Pattern.compile("[A-Z]|L(java/(time/.*|math/.*|util/regex/Pattern"
            + "|lang/String|util/logging/Logger)|org/slf4j/Logger|dev/jangada/api/type/.*);");

    /** The packages of our API, formats and commands. */
    private static final Pattern HARMLESS = Pattern.compile("dev/jangada/(api|exec|formats|pipe|planner|sql|tables)/");

    private DefineEffects() {}

    /**
     * Returns whether a job assigns no static variable, and its {@code define} method uses only constants, the API, a
     * log, and the parts of the JDK that compute. Our own jobs do so.
     */
    public static boolean onlyBuildsGraph(Class<?> job) {
        if (UserClassLoader.isShared(job.getName())) {
            return true;
        }
        ClassFiles classes = StaticUses.classesOf(job);
        List<Site> code = StaticUses.code(job, classes);
        return !code.isEmpty() // Otherwise the class file is not available.
                && code.stream()
                        .flatMap(site -> Effects.changedBy(classes, site, true))
                        .noneMatch(
                                target -> target.opcode() == Opcodes.GETSTATIC || target.opcode() == Opcodes.PUTSTATIC)
                && code.stream().allMatch(site -> site.phase() == Phase.FUNCTION || isHarmless(classes, site));
    }

    private static boolean isHarmless(ClassFiles classes, Site site) {
        if (site.opcode() == Opcodes.GETSTATIC) {
            return classes.staticField(site.instruction())
                    .map(DefineEffects::isConstant)
                    .orElse(true); // What is done with a field of a library shows in the calls.
        }
        return site.calls(HARMLESS) || Effects.computes(classes, site.instruction());
    }

    private static boolean isConstant(ClassFiles.Field field) {
        return has(field.node(), Opcodes.ACC_ENUM)
                ? field.owner().fields.stream().allMatch(each -> has(each, Opcodes.ACC_STATIC) || isImmutable(each))
                : has(field.node(), Opcodes.ACC_SYNTHETIC) || isImmutable(field.node());
    }

    private static boolean isImmutable(FieldNode field) {
        return has(field, Opcodes.ACC_FINAL) && IMMUTABLE.matcher(field.desc).matches();
    }

    private static boolean has(FieldNode field, int flag) {
        return (field.access & flag) != 0;
    }
}
