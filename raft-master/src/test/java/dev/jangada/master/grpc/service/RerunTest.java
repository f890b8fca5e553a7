package dev.jangada.master.grpc.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.common.TableWrite;
import dev.jangada.core.command.Command;
import dev.jangada.core.state.Job;
import dev.jangada.master.codec.Codecs;
import dev.jangada.master.codec.MalformedMessageException;
import dev.jangada.master.leader.SampleCluster;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.CheckRerunResponse;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.OutputTarget;
import dev.jangada.protocol.v1.WriteMode;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RerunTest {
    private static final OutputTarget CREATED = JobRequests.files("/out", false);
    private static final OutputTarget REPLACED = JobRequests.files("/out", true);

    private final SampleCluster cluster = new SampleCluster();

    static Stream<OutputTarget> replacing() {
        return Stream.of(
                REPLACED,
                JobRequests.dataSet("/w", "a", WriteMode.REPLACE),
                JobRequests.files("iceberg://lake/db/t", true),
                JobRequests.files("postgresql://host/db/t?secret=s", true));
    }

    static Stream<OutputTarget> keepingOtherData() {
        List<TableWrite> day = List.of(new TableWrite("", List.of("day=1")));
        return Stream.of(
                JobRequests.partitions("/out", day),
                JobRequests.partitions("iceberg://lake/db/t", day),
                JobRequests.dataSet("/w", "a", WriteMode.APPEND),
                JobRequests.files("iceberg://lake/db/t?append", false),
                JobRequests.files("postgresql://host/db/t?append", false),
                JobRequests.files("postgresql://host/db/t?upsert=id", false),
                JobRequests.files("postgresql://host/db/t?replace.day=1", false));
    }

    private static JobRequest request(OutputTarget output) {
        return JobRequest.newBuilder()
                .setName("count")
                .setProgram(JobRequests.builtIn("d"))
                .setOutput(output)
                .build();
    }

    private Job submit(JobRequest request) throws MalformedMessageException {
        var id = cluster.state().nextJobId();
        cluster.apply(new Command.SubmitJob(id.value(), Codecs.SPEC.decode(request)));
        return cluster.state().job(id).orElseThrow();
    }

    private Job cancelled(OutputTarget output) throws MalformedMessageException {
        Job job = submit(request(output));
        cluster.apply(new Command.CancelJob(job.id(), "", "", true));
        return job;
    }

    private Job succeeded(JobRequest request) throws MalformedMessageException {
        Job job = submit(request);
        cluster.plan(job.id(), 1);
        cluster.reduce(job, 0, 1, 1, "");
        return job;
    }

    private Rerun of(Job job) {
        return new Rerun(cluster.state(), job);
    }

    @ParameterizedTest
    @MethodSource("replacing")
    void jobThatReplacesDoesSoAgainUntilALaterJobHasWritten(OutputTarget output) throws MalformedMessageException {
        succeeded(request(output));
        Job job = cancelled(output);

        assertThat(of(job).request(false).getOutput()).isEqualTo(output);
        assertThat(of(job).check().getEffect()).startsWith("It will replace").doesNotContain("secret");

        succeeded(of(job).request(false).build());
        assertThat(of(job).refusal(false)).isEmpty();

        Job later = succeeded(request(output));
        assertThat(of(job).check().getRefusal())
                .startsWith(later + " has written")
                .endsWith(job + " --overwrite");
        assertThat(of(job).refusal(false)).isPresent();
        assertThat(of(job).refusal(true)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("keepingOtherData")
    void jobThatKeepsOtherDataNeverReplacesAll(OutputTarget output) throws MalformedMessageException {
        Job job = succeeded(request(output));
        CheckRerunResponse.Builder check = of(job).check();

        assertThat(check.getOverwrite()).isFalse();
        assertThat(check.getEffect()).containsAnyOf("keep the rest", "add its records");
        assertThat(of(job).request(true).getOutput()).isEqualTo(output);
    }

    @Test
    void oneClickReplacesOnlyTheResultOfTheSameJob() throws MalformedMessageException {
        Job stopped = cancelled(CREATED);
        assertThat(of(stopped).check().build()).isEqualTo(CheckRerunResponse.getDefaultInstance());

        Job job = succeeded(request(CREATED));
        assertThat(of(job).check().getOverwrite()).isTrue();
        assertThat(of(job).request(false).getOutput()).isEqualTo(CREATED);
        assertThat(of(job).request(true).getOutput()).isEqualTo(REPLACED);
        assertThat(of(stopped).check().getRefusal()).startsWith(job + " has written /out");

        Job partition = succeeded(request(JobRequests.files("/out/day=2", false)));
        assertThat(of(job).check().getRefusal()).startsWith(partition + " has written /out");
    }

    @Test
    void outputInUseIsNotOffered() throws MalformedMessageException {
        Job job = cancelled(REPLACED);
        Job running = submit(request(REPLACED));

        assertThat(of(job).check().getRefusal()).startsWith(running + " has not ended");
    }

    @Test
    void removedOutputHasNothingToLose() throws MalformedMessageException {
        Job job = cancelled(REPLACED);
        succeeded(request(REPLACED));
        succeeded(JobRequests.removal(CREATED));

        assertThat(of(job).refusal(false)).isEmpty();
    }
}
