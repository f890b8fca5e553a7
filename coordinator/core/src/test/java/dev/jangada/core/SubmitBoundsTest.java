package dev.jangada.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.command.Command;
import dev.jangada.core.command.Refusal;
import dev.jangada.core.command.Reply;
import dev.jangada.core.decide.Coordinator;
import dev.jangada.core.spec.HoldPolicy;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.state.ClusterState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests each limit on submitted jobs: a value at the limit is accepted, and the next one is refused with a message that
 * names it.
 */
class SubmitBoundsTest {
    private static final String DIGEST = "0123456789abcdef".repeat(4);
    private static final long YEAR_MILLIS = 365L * 24 * 3_600_000;

    /** A minimal submission with the token "t". */
    private static final JobSpec SMALL = new JobSpec(
            "n",
            JobSpec.Program.builtIn("n"),
            List.of(),
            List.of(),
            List.of(),
            Optional.empty(),
            JobSpec.Options.DEFAULT);

    private static Reply submit(String token, JobSpec spec) {
        return new Coordinator(new ClusterState())
                .apply(new EntryPosition(1, 1, 1_000, LogFormat.latest()), new Command.SubmitJob(token, spec))
                .reply();
    }

    private static void assertRefused(Reply reply, String why) {
        assertThat(reply)
                .isInstanceOfSatisfying(
                        Reply.Refused.class,
                        refused -> assertThat(refused.code()).isEqualTo(Refusal.INVALID));
        assertThat(((Reply.Refused) reply).message()).contains(why);
    }

    private record Bound(String what, int least, int most, IntFunction<Command.SubmitJob> ofSize) {
        @Override
        public String toString() {
            return what;
        }
    }

    private static Bound bound(String what, int min, int max, IntFunction<JobSpec> ofSize) {
        return new Bound(what, min, max, size -> new Command.SubmitJob("t", ofSize.apply(size)));
    }

    static Stream<Bound> bounds() {
        return Stream.of(
                new Bound("the token", 1, 200, size -> new Command.SubmitJob("t".repeat(size), SMALL)),
                bound("the job's name", 0, 200, size -> named("n".repeat(size), "n")),
                bound("the name of the job's program", 1, 500, size -> named("n", "d".repeat(size))),
                bound("the output", 1, 4_096, size -> holding(List.of(), List.of(), Optional.of("o".repeat(size)))),
                bound("at most 100 jars", 0, 100, size -> jars(Collections.nCopies(size, DIGEST))),
                bound("at most 1000 arguments", 0, 1_000, size -> arguments(size, "k", "v")),
                bound("the name of an argument", 1, 200, size -> arguments(1, "k".repeat(size), "v")),
                bound("the value of an argument", 0, 65_536, size -> arguments(1, "k", "v".repeat(size))),
                bound("at most 10000 inputs", 0, 10_000, size -> inputs(size, "p", "d")),
                bound("an input", 1, 4_096, size -> inputs(1, "p".repeat(size), "d")),
                bound("an input", 0, 4_096, size -> inputs(1, "p", "d".repeat(size))),
                bound("the name of an input", 0, 4_096, size -> input("n".repeat(size), new JobSpec.PathPattern("p"))),
                bound("the warehouse", 1, 4_096, size -> input("", new JobSpec.DataSetRef("w".repeat(size), "n"))),
                bound(
                        "the name of a data set",
                        1,
                        100,
                        size -> input("", new JobSpec.DataSetRef("w", "n".repeat(size)))),
                bound("the warehouse", 1, 4_096, size -> writing(appended("w".repeat(size), "n"), Blob.EMPTY)),
                bound("the name of a data set", 1, 100, size -> writing(appended("w", "n".repeat(size)), Blob.EMPTY)),
                bound(
                        "the output",
                        1,
                        4_096,
                        size -> writing(new JobSpec.Output.Result("o".repeat(size), 1), Blob.EMPTY)),
                bound(
                        "the options for workers",
                        0,
                        65_536,
                        size -> writing(JobSpec.Output.files("o"), Blob.copyOf(new byte[size]))),
                bound("the job's arguments and paths", 0, 1 << 20, SubmitBoundsTest::ofTexts));
    }

    private static JobSpec named(String name, String definition) {
        return new JobSpec(
                name,
                JobSpec.Program.builtIn(definition),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty(),
                JobSpec.Options.DEFAULT);
    }

    private static JobSpec holding(
            List<JobSpec.Argument> arguments, List<JobSpec.Input> inputs, Optional<String> output) {
        return new JobSpec(
                "n",
                JobSpec.Program.builtIn("n"),
                List.of(),
                arguments,
                inputs,
                output.map(JobSpec.Output::files),
                JobSpec.Options.DEFAULT);
    }

    private static JobSpec input(String name, JobSpec.Source source) {
        return holding(List.of(), List.of(new JobSpec.Input(name, source, "d")), Optional.empty());
    }

    private static JobSpec.Output appended(String warehouse, String name) {
        return new JobSpec.Output.DataSet(new JobSpec.DataSetRef(warehouse, name), JobSpec.Output.Mode.APPEND);
    }

    private static JobSpec writing(JobSpec.Output output, Blob workerOptions) {
        return new JobSpec(
                "n",
                SMALL.program(),
                List.of(),
                List.of(),
                List.of(),
                Optional.of(output),
                SMALL.options(),
                workerOptions,
                SMALL.origin());
    }

    private static JobSpec jars(List<String> digests) {
        return new JobSpec(
                "n",
                JobSpec.Program.builtIn("n"),
                digests,
                List.of(),
                List.of(),
                Optional.empty(),
                JobSpec.Options.DEFAULT);
    }

    private static JobSpec arguments(int count, String key, String value) {
        return holding(Collections.nCopies(count, new JobSpec.Argument(key, value)), List.of(), Optional.empty());
    }

    private static JobSpec inputs(int count, String path, String displayName) {
        return holding(List.of(), Collections.nCopies(count, new JobSpec.Input(path, displayName)), Optional.empty());
    }

    /** Returns a spec whose strings, including the token, have {@code length} characters in total. */
    private static JobSpec ofTexts(int length) {
        int others = "t".length() + "n".length() + "n".length() + DIGEST.length() + "pdo".length();
        int left = Math.max(0, length - others);
        int arguments = left / 65_537;
        String rest = "v".repeat(Math.max(0, left % 65_537 - 1));
        List<JobSpec.Argument> all =
                new ArrayList<>(Collections.nCopies(arguments, new JobSpec.Argument("k", "v".repeat(65_536))));
        all.add(new JobSpec.Argument("k", rest));
        return new JobSpec(
                "n",
                JobSpec.Program.builtIn("n"),
                List.of(DIGEST),
                all,
                List.of(new JobSpec.Input("p", "d")),
                Optional.of(JobSpec.Output.files("o")),
                JobSpec.Options.DEFAULT);
    }

    @ParameterizedTest
    @MethodSource("bounds")
    void lengthsAndNumbersAreBounded(Bound bound) {
        assertThat(apply(bound, bound.least())).isInstanceOf(Reply.JobAccepted.class);
        assertThat(apply(bound, bound.most())).isInstanceOf(Reply.JobAccepted.class);
        assertRefused(apply(bound, bound.most() + 1), bound.what());
        if (bound.least() > 0) {
            assertRefused(apply(bound, bound.least() - 1), bound.what());
        }
    }

    private static Reply apply(Bound bound, int size) {
        Command.SubmitJob command = bound.ofSize().apply(size);
        return submit(command.token(), command.spec());
    }

    @Test
    void aJarIsNamedByADigest() {
        for (char edge : new char[] {'0', '9', 'a', 'f'}) {
            assertThat(submit("t", jars(List.of(DIGEST.substring(1) + edge)))).isInstanceOf(Reply.JobAccepted.class);
        }
        for (char beyond : new char[] {'/', ':', '`', 'g', 'A'}) {
            assertRefused(submit("t", jars(List.of(DIGEST.substring(1) + beyond))), "SHA-256");
        }
        assertRefused(submit("t", jars(List.of('x' + DIGEST.substring(1)))), "SHA-256");
        assertRefused(submit("t", jars(List.of(DIGEST.substring(1)))), "SHA-256");
        assertRefused(submit("t", jars(List.of(DIGEST + "0"))), "SHA-256");
    }

    private record Option(String what, long least, long most, LongFunction<JobSpec.Options> of) {
        @Override
        public String toString() {
            return what;
        }
    }

    static Stream<Option> options() {
        return Stream.of(
                new Option("the failure budget", 1, 1_000, n -> options(n, 100, 0, 0)),
                new Option("the loss budget", 1, 1_000, n -> options(4, n, 0, 0)),
                new Option("the attempt timeout", 1_000, YEAR_MILLIS, n -> options(4, 100, n, 0)),
                new Option("the deadline", 0, YEAR_MILLIS, n -> options(4, 100, 0, n)));
    }

    private static JobSpec.Options options(long failures, long losses, long timeout, long deadline) {
        return new JobSpec.Options((int) failures, (int) losses, true, timeout, deadline, 0, 0, HoldPolicy.DEFAULT);
    }

    @ParameterizedTest
    @MethodSource("options")
    void optionsAreBounded(Option option) {
        assertThat(submit("t", with(option, option.least()))).isInstanceOf(Reply.JobAccepted.class);
        assertThat(submit("t", with(option, option.most()))).isInstanceOf(Reply.JobAccepted.class);
        assertRefused(submit("t", with(option, option.most() + 1)), option.what());
        assertRefused(submit("t", with(option, option.least() - 1)), option.what());
    }

    private static JobSpec with(Option option, long value) {
        return new JobSpec(
                "n",
                JobSpec.Program.builtIn("n"),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty(),
                option.of().apply(value));
    }
}
