package dev.jangada.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.JobDefinition;
import dev.jangada.api.Secret;
import dev.jangada.api.error.JobDefinitionException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SecretsTest {
    private static final JobDefinition PRINTING = job -> {
        Secret token = job.secret("token");
        job.of(List.of("a")).map(line -> token + " " + token.get()).writeText();
    };

    @Test
    void onlyGetShowsTheValue() {
        assertThat(LocalRun.of(PRINTING).secret("token", "v1").run().output()).containsExactly("<secret token> v1");
    }

    @Test
    void missingSecretFailsTheRun() {
        assertThatThrownBy(() -> LocalRun.of(PRINTING).secret("other", "v1").run())
                .isInstanceOf(JobDefinitionException.class)
                .hasMessageContainingAll("the secret token", "secret(name, value)");
    }

    @Test
    void defineCannotReadTheValue() {
        JobDefinition early = job -> job.of(List.of(job.secret("token").get())).writeText();

        assertThatThrownBy(() -> LocalRun.of(early).secret("token", "v1").run())
                .hasMessageContaining("has a value only in a task");
    }

    @Test
    void nameCannotBeAPath() {
        assertThatThrownBy(() -> LocalRun.of(job -> job.secret("../bob/token")).run())
                .hasMessageContaining("'../bob/token' is not a valid name for a secret");
    }

    @Test
    void functionWithASecretIsStillCheckedForState() {
        JobDefinition counting = job -> {
            Secret token = job.secret("token");
            AtomicLong calls = new AtomicLong();
            job.of(List.of("a", "b", "c"))
                    .map(line -> token.get() + calls.incrementAndGet())
                    .writeText();
        };

        assertThatThrownBy(() -> LocalRun.of(counting).secret("token", "v1").run())
                .hasMessageContaining("STATE");
    }
}
