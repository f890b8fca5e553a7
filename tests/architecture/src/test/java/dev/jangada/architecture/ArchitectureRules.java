package dev.jangada.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import java.io.Serializable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Checks the dependencies between modules and packages. Every rule is relative to a root package, so that the same
 * rules run over the product ({@code dev.jangada}) and over fixtures that break them.
 */
final class ArchitectureRules {

    /** Each module, followed by the modules that its main code may use. */
    private static final String DEPENDENCIES = """
            api:
            common:     api
            formats:    api common
            pipe:       api common
            usercode:   api common
            planner:    api common formats pipe usercode
            testing:    api common formats pipe usercode planner
            tables:     api common formats
            exec:       api common
            scripts:    api common formats pipe usercode planner tables
            sql:        api common usercode planner tables
            security:
            protocol:   api common security
            core:       api common
            storage:    api common
            data:       api common storage
            engine:     api common formats usercode planner data storage
            iceberg:    api common engine storage tables
            jdbc:       api common storage tables
            master:     api common core protocol security storage
            console:    api common core master protocol security
            worker:     api common formats pipe usercode planner data engine protocol security storage
            client:     api common pipe usercode planner data protocol security storage
            hadoop:     api common pipe usercode planner client engine protocol storage
            embedded:   api common client console master protocol security storage worker
            cli:        api common formats pipe usercode planner client console data embedded engine exec hadoop master protocol scripts security storage tables worker
            simulator:  api common core master protocol worker
            examples:   api common tables
            chaos:      api common cli client core engine examples master protocol security simulator storage tables worker
            benchmarks: api common formats usercode planner chaos cli client core data engine examples master protocol security storage tables worker
            """;

    private static final Map<String, List<String>> MODULES = modules();

    private static final String[] GENERATED = {"protocol.v1"};

    private final String root;

    ArchitectureRules(String root) {
        this.root = root;
    }

    /** Returns all rules by name. */
    Map<String, ArchRule> all() {
        Map<String, ArchRule> rules = new LinkedHashMap<>();
        MODULES.forEach(
                (module, allowed) -> rules.put(module + " uses only its dependencies", usesOnly(module, allowed)));
        rules.put("api has no dependencies", apiHasNoDependencies());
        rules.put("core depends only on api", coreDependsOnlyOnApi());
        rules.put("no package cycles", noPackageCycles());
        rules.put("core is pure", coreIsPure());
        rules.put("engine has no network", engineHasNoNetwork());
        rules.put("Ratis in one package", ratisInOnePackage());
        rules.put("master has no console", masterHasNoConsole());
        rules.put("generated code in shells", generatedCodeInShells());
        rules.put("no Java serialization", noJavaSerialization());
        rules.put("nothing is Serializable", nothingIsSerializable());
        rules.put("masters load no user code", mastersLoadNoUserCode());
        return rules;
    }

    private static Map<String, List<String>> modules() {
        Map<String, List<String>> modules = new LinkedHashMap<>();
        for (String line : DEPENDENCIES.lines().toList()) {
            List<String> words = List.of(line.split("[: ]+"));
            modules.put(words.get(0), words.subList(1, words.size()));
        }
        return modules;
    }

    private ArchRule noPackageCycles() {
        return slices().matching(root + ".(**)")
                .should()
                .beFreeOfCycles()
                .because("a package must be understandable without the packages that use it");
    }

    private ArchRule usesOnly(String module, List<String> allowed) {
        String[] forbidden = MODULES.keySet().stream()
                .filter(other -> !other.equals(module) && !allowed.contains(other))
                .map(this::in)
                .toArray(String[]::new);
        return noClasses()
                .that(resideInAPackage(in(module)))
                .should()
                .dependOnClassesThat(resideInAnyPackage(forbidden))
                .because("dependencies between modules point one way");
    }

    private ArchRule apiHasNoDependencies() {
        return classes()
                .that(resideInAPackage(in("api")))
                .should()
                .onlyDependOnClassesThat(resideInAnyPackage(in("api"), "java..", "org.jspecify.."))
                .because("user code links to the API, which must have no dependencies");
    }

    private ArchRule coreDependsOnlyOnApi() {
        return classes()
                .that(resideInAPackage(in("core")))
                .should()
                .onlyDependOnClassesThat(
                        resideInAnyPackage(in("core"), in("api"), in("common"), "java..", "org.jspecify.."))
                .because("the core is a pure function of its inputs");
    }

    private ArchRule coreIsPure() {
        return classes().that(resideInAPackage(in("core"))).should(new BePure());
    }

    private ArchRule engineHasNoNetwork() {
        return noClasses()
                .that(resideInAPackage(in("engine")))
                .should()
                .dependOnClassesThat(resideInAnyPackage("java.net..", "java.nio.channels", "io.grpc..", "io.netty..")
                        .and(not(describe(
                                "about files",
                                type -> type.getSimpleName().contains("File")
                                        || type.getSimpleName().endsWith("ByteChannel")
                                        || type.getSimpleName().endsWith("Exception")))))
                .because("the data path is given its streams; workers own the network");
    }

    private ArchRule ratisInOnePackage() {
        return noClasses()
                .that(resideInAPackage(root + ".."))
                .and(not(resideInAPackage(in("master.ratis"))))
                .should()
                .dependOnClassesThat(resideInAPackage("org.apache.ratis.."))
                .because("the rest of the master must not depend on the Raft library");
    }

    private ArchRule masterHasNoConsole() {
        return noClasses()
                .that(resideInAPackage(in("master")))
                .should()
                .dependOnClassesThat(resideInAnyPackage(
                        in("console"),
                        "org.eclipse.jetty..",
                        "org.eclipse.elk..",
                        "io.opentelemetry..",
                        "io.prometheus.."))
                .because("the master is about Raft and scheduling; the console extends it");
    }

    private ArchRule generatedCodeInShells() {
        return noClasses()
                .that(resideInAnyPackage(
                        in("api"), in("common"), in("core"), in("engine"), in("storage"), in("examples")))
                .should()
                .dependOnClassesThat(generated().or(resideInAnyPackage("com.google.protobuf..", "io.grpc..")))
                .because("only codecs, services and snapshots handle protobuf messages");
    }

    private ArchRule noJavaSerialization() {
        return noClasses()
                .that(resideInAPackage(root + ".."))
                .and(not(generated()))
                .should()
                .dependOnClassesThat(describe(
                        "Java's object streams",
                        type -> type.getFullName().equals("java.io.ObjectInputStream")
                                || type.getFullName().equals("java.io.ObjectOutputStream")
                                || type.getFullName().equals("java.io.Externalizable")))
                .because("all messages and files have a documented format");
    }

    private ArchRule nothingIsSerializable() {
        return noClasses()
                .that(resideInAPackage(root + ".."))
                .and(not(generated()))
                // The compiler records the result class only of a Serializable lambda. No function is ever serialized.
                .and(not(resideInAPackage(root + ".api.function")))
                .should(new DeclareInterface(Serializable.class))
                .because("all messages and files have a documented format");
    }

    private ArchRule mastersLoadNoUserCode() {
        // A backup is an archive. Only the commands of an operator open it, so no class of a master may use it.
        String backup = root + ".master.ratis.storage.Backup";
        return noClasses()
                .that(resideInAnyPackage(in("master"), in("console")))
                .and(not(describe("are the backup", type -> type.getName().equals(backup))))
                .should()
                .dependOnClassesThat(describe(
                        "load classes or open archives",
                        type -> Stream.of(
                                                backup,
                                                "java.net.URLClassLoader",
                                                "java.util.zip.ZipFile",
                                                "java.util.zip.ZipInputStream")
                                        .anyMatch(type.getFullName()::equals)
                                || type.getPackageName().equals("java.util.jar")))
                .because("masters only store a job's jars; workers open them");
    }

    private DescribedPredicate<JavaClass> generated() {
        return resideInAnyPackage(Stream.of(GENERATED).map(this::in).toArray(String[]::new));
    }

    private String in(String subpackage) {
        return root + "." + subpackage + "..";
    }
}
