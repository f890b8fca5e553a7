package dev.jangada.planner.graph;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.jangada.api.Arguments;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.Text;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.text.Utf8;
import dev.jangada.planner.JobGraph;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that inputs are matched with their sources, and that missing or unexpected inputs are rejected. */
class InputNamesTest {

    private static final JobDefinition PLAIN = job -> job.read(Text.utf8()).writeText();
    private static final JobDefinition NAMED = job -> job.read(Text.utf8(), "users")
            .map(Utf8::copy)
            .union(job.read(Text.utf8(), "visits", "old-visits"))
            .writeText();
    private static final JobDefinition BOTH =
            job -> job.read(Text.utf8(), "users").union(job.read(Text.utf8())).writeText();

    private static InputNames names(JobDefinition job) {
        return JobGraph.of(job, Arguments.none()).inputNames();
    }

    private static void assertRefused(JobDefinition job, String why, String... inputs) {
        assertThatExceptionOfType(JobDefinitionException.class)
                .isThrownBy(() -> names(job).check("top", List.of(inputs)))
                .withMessage(why);
    }

    @Test
    void onlyDeclaredNamesAreParsedAsInputNames() {
        assertThat(names(NAMED).parse("users=/data/a=b")).isEqualTo(new InputNames.Input("users", "/data/a=b"));
        assertThat(names(NAMED).parse("./users=1")).isEqualTo(new InputNames.Input("", "./users=1"));
        assertThat(names(PLAIN).parse("day=2026-12-22")).isEqualTo(new InputNames.Input("", "day=2026-12-22"));
        names(PLAIN).check("top", List.of("day=2026-12-22", "users=u"));
        names(NAMED).check("top", List.of("visits=v", "users=u", "old-visits=o", "visits=w"));
        names(BOTH).check("top", List.of("users=u", "v"));
    }

    @Test
    void missingAndUnexpectedInputsAreReported() {
        assertRefused(PLAIN, "top reads input and was given none: name at least one INPUT");
        assertRefused(BOTH, "top reads input and was given none: name at least one INPUT", "users=u");
        assertRefused(BOTH, "top reads an input 'users' and was not given it: add users=PATH", "u");
        assertRefused(
                NAMED,
                "top reads 'users', 'visits', 'old-visits', and usrs=u has none of these names: put the name before"
                        + " the path, as in"
                        + " users=PATH",
                "usrs=u");
        assertRefused(
                NAMED,
                "the input 'users' of top is empty: give a path, and check for an unset shell variable",
                "users=");
        assertRefused(job -> job.generate(1).discard(), "top reads no input: remove u", "u");
        assertThatExceptionOfType(JobDefinitionException.class)
                .isThrownBy(() -> names(PLAIN).checkRead("top", "users"))
                .withMessage("top reads no input 'users': it reads no named inputs");
        assertThatExceptionOfType(JobDefinitionException.class)
                .isThrownBy(
                        () -> names(job -> job.read(Text.utf8(), "/data/users").writeText()))
                .withMessageContaining("'/data/users' is not a valid input name")
                .withMessageContaining("as in users=PATH");
    }
}
