package dev.jangada.usercode.check;

import dev.jangada.api.JobDefinition;
import dev.jangada.api.annotation.Check;
import dev.jangada.usercode.check.Site.Phase;
import dev.jangada.usercode.classfile.ClassFiles;
import dev.jangada.usercode.classfile.OwnClasses;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * The static fields of a job's own classes that its code uses, apart from their initializers.
 *
 * @param read the fields that it reads
 * @param changed the fields that it is seen to assign or modify; it may change others too
 */
public record StaticUses(Set<Name> read, Set<Name> changed) {
    /** A field, by the binary name of the class that declares it. */
    public record Name(String owner, String field) {
        @Override
        public String toString() {
            return owner + "." + field;
        }
    }

    /** Finds the uses by a job. A lambda stands for all jobs that are lambdas of the same class. */
    public static StaticUses of(Class<?> job) {
        ClassFiles classes = classesOf(job);
        List<Site> code = code(job, classes);
        return new StaticUses(
                names(classes, code.stream().filter(site -> site.opcode() == Opcodes.GETSTATIC)),
                names(classes, code.stream().flatMap(site -> Effects.changedBy(classes, site, true))));
    }

    static ClassFiles classesOf(Class<?> job) {
        return new OwnClasses(job.isHidden() ? job.getNestHost() : job).files();
    }

    /** Returns the instructions that a job can run, apart from static initializers. */
    static List<Site> code(Class<?> job, ClassFiles classes) {
        List<MethodInsnNode> roots = job.isHidden()
                ? Effects.methodsAround(classes, job)
                        .filter(site -> site.opcode() == Opcodes.INVOKEDYNAMIC
                                && site.resultType().equals(Type.getDescriptor(JobDefinition.class)))
                        .flatMap(site -> site.callee().stream())
                        .toList()
                : List.of(ReachableCode.root(job, "<init>()V"), ReachableCode.root(job, CodeChecks.DEFINE));
        return ReachableCode.of(classes, Check.STATE, Phase.SETUP, roots).stream()
                .filter(site -> !site.method().node().name.equals("<clinit>"))
                .toList();
    }

    private static Set<Name> names(ClassFiles classes, Stream<Site> accesses) {
        return accesses.flatMap(site -> classes.staticField(site.instruction()).stream())
                .filter(field -> (field.node().access & Opcodes.ACC_SYNTHETIC) == 0)
                .map(field -> new Name(field.owner().name.replace('/', '.'), field.node().name))
                .collect(Collectors.toSet());
    }
}
