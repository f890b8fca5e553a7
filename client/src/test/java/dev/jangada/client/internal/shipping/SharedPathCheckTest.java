package dev.jangada.client.internal.shipping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.jangada.client.Job;
import dev.jangada.client.PathMismatchException;
import dev.jangada.client.RefusedException;
import dev.jangada.data.Warehouse;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.QueryStorageRequest;
import dev.jangada.protocol.v1.QueryStorageResponse;
import dev.jangada.protocol.v1.SharedDirectory;
import dev.jangada.protocol.v1.StorageAnswer;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fingerprint.DirectoryFingerprint;
import dev.jangada.storage.fingerprint.InputFingerprint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests path checks against one fake worker, which shares the client's files unless a test says otherwise. */
class SharedPathCheckTest {
    @TempDir
    private Path root;

    private final List<String> notices = new ArrayList<>();
    private Look inputs = path -> InputFingerprint.of(path).encode();
    private Look directories = path -> DirectoryFingerprint.of(path).encode();
    private Function<QueryStorageRequest, QueryStorageResponse> leader = this::askWorker;

    private interface Look {
        byte[] at(String path) throws StorageException;
    }

    @BeforeEach
    void makeInput() throws IOException {
        Files.writeString(root.resolve("in"), "word\n");
    }

    private QueryStorageResponse askWorker(QueryStorageRequest request) {
        StorageAnswer.Builder answer =
                StorageAnswer.newBuilder().setWorker("w1").setHostId("alpha/1");
        try {
            for (String path : request.getQuery().getInputs().getPathsList()) {
                answer.addViews(ByteString.copyFrom(inputs.at(path)));
            }
            for (String path : request.getQuery().getDirectories().getPathsList()) {
                answer.addViews(ByteString.copyFrom(directories.at(path)));
            }
        } catch (StorageException e) {
            throw new UncheckedIOException(e);
        }
        return QueryStorageResponse.newBuilder().addAnswers(answer).build();
    }

    private Job job(String output) {
        return Job.builtIn("wordcount").input(root.resolve("in")).output(output);
    }

    private Job job() {
        return job(root.resolve("out").toString());
    }

    private JobSubmission submission(Job job) {
        return JobSubmission.of(job, false, () -> Warehouse.at(root.toString()));
    }

    private JobSubmission prepare(Job job) {
        return new SharedPathCheck(leader, job, notices::add).prepare(submission(job));
    }

    private void assertUnchanged(Job job) {
        assertThat(prepare(job).request().toBuilder().clearDirectories().build())
                .isEqualTo(submission(job).request());
    }

    /** Adds the worker w2, which has no input and sees {@code directory} at every path. */
    private void addWorkerWithoutTheMount(DirectoryFingerprint directory) {
        leader = request -> {
            QueryStorageResponse.Builder response = askWorker(request).toBuilder();
            StorageAnswer.Builder other =
                    StorageAnswer.newBuilder().setWorker("w2").setHostId("beta/2");
            byte[] view = request.getQuery().hasInputs() ? InputFingerprint.UNLISTED.encode() : directory.encode();
            response.getAnswers(0).getViewsList().forEach(each -> other.addViews(ByteString.copyFrom(view)));
            boolean isAsked =
                    request.getWorkersCount() == 0 || request.getWorkersList().contains("w2");
            return (isAsked ? response.addAnswers(other) : response).build();
        };
    }

    private Job withRemoteInput() {
        return Job.builtIn("wordcount").input("s3://bucket/in").output(root.resolve("out"));
    }

    @Test
    void jobAvoidsAWorkerThatDisagreesWithTheClient() throws IOException {
        addWorkerWithoutTheMount(new DirectoryFingerprint(0, 1, 1, true));
        long inode = DirectoryFingerprint.of(root.toString()).inode();

        for (Job job : List.of(
                job(), job().remotePaths(), withRemoteInput(), withRemoteInput().remotePaths())) {
            JobRequest request = prepare(job).request();

            assertThat(request.getWorkersWithoutPathsList()).containsExactly("w2");
            assertThat(request.getDirectoriesList())
                    .isNotEmpty()
                    .allMatch(each -> each.getPath().equals(root.toString()) && each.getInode() == inode);
        }
        assertThat(notices).hasSize(4).allMatch(notice -> notice.contains("w2"));
    }

    @Test
    void clientWithoutTheMountPrefersADirectoryWithEntriesAndRefusesATie() {
        directories = path -> new DirectoryFingerprint(0, 2, 2).encode();

        addWorkerWithoutTheMount(new DirectoryFingerprint(0, 1, 1, true));
        assertThat(prepare(withRemoteInput().remotePaths()).request().getWorkersWithoutPathsList())
                .containsExactly("w2");

        addWorkerWithoutTheMount(new DirectoryFingerprint(0, 1, 1, false));
        assertThatThrownBy(() -> prepare(withRemoteInput().remotePaths())).hasMessageContainingAll("w1", "w2", "Mount");
    }

    @Test
    void busyDirectoryStillRevealsAMissingMount() throws IOException {
        long inode = DirectoryFingerprint.of(root.toString()).inode();
        long[] time = {0};
        directories = path -> new DirectoryFingerprint(0, inode, ++time[0]).encode();
        addWorkerWithoutTheMount(new DirectoryFingerprint(0, 1, 1, true));

        assertThat(prepare(withRemoteInput()).request().getWorkersWithoutPathsList())
                .containsExactly("w2");
    }

    @Test
    void outputMeansTheDirectoryOfTheClientIfNoWorkerAnswers() {
        leader = request -> QueryStorageResponse.getDefaultInstance();

        assertThat(prepare(job()).request().getDirectoriesList())
                .singleElement()
                .matches(SharedDirectory::getWritten);
        assertThat(prepare(job().remotePaths()).request().getDirectoriesList()).isEmpty();
    }

    @Test
    void sharedPathsAreSubmittedAsTheyAre() {
        assertUnchanged(job());
        assertThat(notices).isEmpty();
    }

    @Test
    void outputOnTheDiskOfTheOnlyWorkerIsRefused() {
        directories = path -> new DirectoryFingerprint(0, 1, 1).encode();

        assertThatThrownBy(() -> prepare(job()))
                .isInstanceOf(PathMismatchException.class)
                .hasMessageContainingAll(
                        "this client", "w1 on host alpha sees a different directory", "--remote-paths");
        assertUnchanged(job().remotePaths());
    }

    @Test
    void absoluteOutputMayLieOnStorageThatTheClientLacksButARelativeOneMayNot() {
        directories = path -> new DirectoryFingerprint(0, 1, 1).encode();

        assertUnchanged(job(root.resolve("unmounted/out").toString()));
        assertThat(notices).singleElement().asString().contains("not be visible on this host", "w1 on host alpha");
        assertThatThrownBy(() -> prepare(job("unmounted/out"))).isInstanceOf(PathMismatchException.class);
    }

    @Test
    void directoryThatKeepsChangingIsNoEvidenceOfADifference() {
        long[] time = {0};
        directories = path -> new DirectoryFingerprint(0, 1, ++time[0]).encode();

        assertUnchanged(job());
    }

    @Test
    void inputThatOnlyTheWorkersHaveIsTheirs() throws IOException {
        InputFingerprint theirs = InputFingerprint.of(root.resolve("in").toString());
        inputs = path -> theirs.encode();
        Files.delete(root.resolve("in"));

        assertUnchanged(job());
    }

    @Test
    void inputThatDiffersFromTheWorkersIsRefused() throws IOException {
        InputFingerprint theirs = InputFingerprint.of(root.resolve("in").toString());
        inputs = path -> theirs.encode();
        Files.writeString(root.resolve("in"), "other words\n");

        assertThatThrownBy(() -> prepare(job())).hasMessageContainingAll("12 bytes", "5 bytes", "--upload");
        assertUnchanged(job().remotePaths());
    }

    /** A repeated submit with the same token must carry the same request. */
    @Test
    void uploadIsTheSameEachTime() {
        inputs = path -> InputFingerprint.UNLISTED.encode();

        JobSubmission first = prepare(job());

        assertThat(first.request().getInputs(0).getPath()).isEqualTo("upload:" + root.resolve("in"));
        assertThat(first.artifacts())
                .containsOnlyKeys(first.request().getArtifactsList())
                .hasSize(2);
        assertThat(prepare(job()).request()).isEqualTo(first.request());
    }

    @Test
    void refusedQueryDoesNotStopTheSubmission() {
        leader = request -> {
            throw new RefusedException(RefusedException.Reason.INTERNAL, "the query failed", null);
        };

        assertUnchanged(job());
    }

    @Test
    void outputThatAppearsOnlyOnAWorkerIsReportedAfterTheJob() throws IOException {
        SharedPathCheck paths = new SharedPathCheck(leader, job(), notices::add);
        paths.prepare(submission(job()));
        directories = path -> new DirectoryFingerprint(0, 1, 1).encode();

        assertThatThrownBy(paths::verifyOutput).hasMessageContainingAll("not on this host", "w1 on host alpha");
        Files.createDirectory(root.resolve("out"));
        paths.verifyOutput();
    }
}
