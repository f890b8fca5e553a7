package dev.jangada.integration.compatibility;

import static dev.jangada.integration.support.ExternalCommand.PROJECT;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.integration.support.ExternalCommand;
import dev.jangada.master.replication.FatalErrorHandler;
import dev.jangada.testsupport.Slow;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares what this build offers with the {@link Baseline} of each release. */
class SurfaceTest {
    /** The constants that mark the formats of the files and frames that processes of two releases exchange. */
    private static final List<String> FORMAT_MARKS = List.of(
            "engine.run.Block#MAGIC",
            "engine.run.RunIndex#MAGIC",
            "worker.shuffle.FrameHeader#MAGIC",
            "worker.local.WorkerMarker#VERSION",
            "storage.upload.InputUpload#FORMAT",
            "master.ratis.storage.MasterIdentity#FORMAT",
            "scripts.ScriptPlan#PROTOCOL",
            "engine.collect.KeyRanges#VERSION",
            "engine.input.SplitCodec#VERSION",
            "planner.physical.PlanCursor#VERSION");

    private static String reference(String name) throws IOException {
        return Files.readString(PROJECT.resolve("docs/reference").resolve(name));
    }

    @Test
    void javaApiIsKept() throws Exception {
        List<String> facts = new ArrayList<>();
        for (JavaSignatures.Artifact artifact : JavaSignatures.Artifact.values()) {
            String signatures = JavaSignatures.of(artifact);
            assertThat(signatures.lines()).isNotEmpty().noneMatch(JavaSignatures::mentionsAnInternalClass);
            facts.addAll(JavaFacts.of(signatures));
        }
        Baseline.check("java", facts);
    }

    @Test
    void policyNamesTheTypesThatUsersMustNotImplement() throws IOException {
        assertThat(reference("compatibility.md"))
                .contains(JavaFacts.PROVIDED.stream()
                        .map(type -> "`" + type + "`")
                        .toList());
    }

    @Test
    @Slow
    void pythonApiIsKept() throws IOException {
        ProcessBuilder python =
                new ProcessBuilder(Tool.PYTHON_NEWEST.require().toString(), "-B", "src/test/resources/python_facts.py");
        python.environment()
                .put("PYTHONPATH", PROJECT.resolve("plugins/scripts/python").toString());
        ExternalCommand facts = ExternalCommand.run(python);
        assertThat(facts.code()).as(facts.out()).isZero();
        Baseline.check("python", facts.out().lines().toList());
    }

    @Test
    void commandsAreKept() throws IOException {
        Baseline.check("commands", ReferenceFacts.commands(reference("cli.md")));
    }

    @Test
    void settingsAreKept() throws IOException {
        Baseline.check("settings", ReferenceFacts.settings(reference("settings.md")));
    }

    @Test
    void metricsAreKept() throws IOException {
        Baseline.check("metrics", ReferenceFacts.metrics(reference("metrics.md")));
    }

    @Test
    void httpApiIsKept() throws IOException {
        Baseline.check("http", ReferenceFacts.http(new ObjectMapper().readTree(reference("openapi.json"))));
    }

    @Test
    void protocolIsKept() throws Exception {
        Baseline.check("protocol", ProtocolFacts.of(ProtocolFacts.files()));
    }

    @Test
    void exitCodesAreKept() throws Exception {
        List<String> facts = new ArrayList<>();
        for (Class<?> codes : List.of(ExitCode.class, FatalErrorHandler.class)) {
            for (Field code : codes.getFields()) {
                if (code.getType() == int.class) {
                    facts.add(code.getName() + ": " + code.get(null));
                }
            }
        }
        Baseline.check("exit-codes", facts);
    }

    @Test
    void marksOfExchangedFormatsAreKept() throws Exception {
        List<String> facts = new ArrayList<>();
        for (String mark : FORMAT_MARKS) {
            String[] names = mark.split("#", 2);
            Field constant = Class.forName("dev.jangada." + names[0]).getDeclaredField(names[1]);
            constant.setAccessible(true);
            facts.add(mark.substring(mark.lastIndexOf('.') + 1) + ": " + constant.get(null));
        }
        Baseline.check("formats", facts);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | public class a.A;public void f()                    | public class a.A;public void f();public void g()
            true  | public final class a.A                              | public class a.A implements a.B<C, D>
            true  | public abstract interface a.A;public abstract T f() | public abstract interface a.A;public T f()
            true  | public abstract interface a.Job                     | public abstract interface a.Job;public abstract T f()
            true  | public class a.A;@Experimental public void f()      | public class a.A
            true  | @Experimental public class a.A;public void f()      | public class a.B
            false | public class a.A;public void f()                    | public class a.A
            false | public class a.A;public void f()                    | public class a.A;public int f()
            false | public class a.A;public void f()                    | public class a.A;public static void f()
            false | public class a.A;public void f()                    | public class a.A;public final void f()
            false | public class a.A;public void f()                    | public class a.A;@Experimental public void f()
            false | public class a.A                                    | public final class a.A
            false | public class a.A<T>                                 | public class a.A<T extends a.B>
            false | public class a.A implements a.B, a.C                | public class a.A implements a.B
            false | public abstract interface a.A                       | public abstract interface a.A;public abstract T f()
            """)
    void changeToAJavaTypeIsJudged(boolean isCompatible, String before, String after) {
        List<String> breaks =
                Baseline.breaks(JavaFacts.of(before.replace(';', '\n')), JavaFacts.of(after.replace(';', '\n')));
        assertThat(breaks.isEmpty()).as("%s", breaks).isEqualTo(isCompatible);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | JOB           | [JOB]
            true  | JOB           | JOB [ATTEMPT]
            true  | --dir DIR JOB | JOB
            false | [JOB]         | JOB
            false | JOB           | JOB ATTEMPT
            false | JOB...        | JOB
            false | JOB           | --dir DIR JOB
            """)
    void changeToASynopsisIsJudged(boolean isCompatible, String before, String after) {
        String page = "## jangada show\n\n```text\njangada show [OPTIONS] ";
        List<String> breaks =
                Baseline.breaks(ReferenceFacts.commands(page + before), ReferenceFacts.commands(page + after));
        assertThat(breaks.isEmpty()).as("%s", breaks).isEqualTo(isCompatible);
    }
}
