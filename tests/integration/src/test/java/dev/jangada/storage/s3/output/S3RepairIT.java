package dev.jangada.storage.s3.output;

import static dev.jangada.storage.s3.TestOutput.CLIENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.Principal;
import dev.jangada.storage.s3.Before;
import dev.jangada.storage.s3.TestOutput;
import dev.jangada.storage.s3.client.S3Objects;
import dev.jangada.storage.s3.client.S3Uploads;
import dev.jangada.storage.s3.client.TestStore;
import dev.jangada.storage.support.ManifestJson;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests what a later job makes of an output that a killed job has left. */
class S3RepairIT {

    private final TestOutput out = new TestOutput();

    @AfterEach
    void clear() {
        out.clear();
    }

    @Test
    void jobWithoutOverwriteFinishesTheKilledJob() throws IOException {
        out.published();
        Manifest killed = out.killedAfter(S3PublishStep.OLD_PART_DELETED);

        assertThatThrownBy(() -> out.area(TestOutput.nextJob()).prepare(false))
                .hasMessageContaining("give --overwrite");

        out.assertAlone(killed);
    }

    @ParameterizedTest
    @EnumSource(names = {"CLAIMED", "PART_COMPLETED", "MANIFEST_COMPLETED"})
    @LongForm
    void outputIsReplacedThoughTheUploadsOfTheKilledJobHaveExpired(S3PublishStep last) throws IOException {
        Manifest old = out.published();
        out.killedAfter(last);
        TestStore.abortUploads(CLIENT, out.key(""));

        Manifest next = out.written();
        if (last == S3PublishStep.CLAIMED) {
            out.assertRead(old);
        }
        out.area(next).publish(next);

        out.assertAlone(next);
    }

    @Test
    void jobThatMayNotReplaceTheOutputRepairsNothing() throws IOException {
        out.published();
        out.killedAfter(S3PublishStep.CLAIMED);
        List<String> before = out.names();

        assertThatThrownBy(() -> out.written(new JobIdentity("c", "life", "job-0", new Principal("bob@ca", false))))
                .hasMessageContaining("only an operator may change it");

        assertThat(out.names()).isEqualTo(before);
    }

    /**
     * The steps are those of a publisher without a plan, which completes the new parts beside the old ones and holds an
     * upload of {@code _SUCCESS} from the start. After the last, S3 refuses that upload.
     */
    @ParameterizedTest
    @CsvSource({"1, false", "2, false", "4, false", "4, true", "5, false", "6, false", "6, true"})
    void publicationWithoutAPlanIsRepaired(int steps, boolean isRemoved) throws IOException {
        Manifest old = out.published();
        Manifest job = out.written();
        for (Before.Event step : stepsWithoutPlan(job).subList(0, steps)) {
            step.happen();
        }

        assertThat(out.area(TestOutput.nextJob()).repair()).isTrue();
        out.assertAlone(steps < 5 ? old : job);

        if (isRemoved) {
            out.remove();
            assertThat(out.names()).isEmpty();
        } else {
            out.assertAlone(out.published());
        }
    }

    private List<Before.Event> stepsWithoutPlan(Manifest committed) throws IOException {
        S3Objects objects = new S3Objects(CLIENT);
        S3Uploads uploads = new S3Uploads(objects);
        S3OutputLayout layout = S3OutputLayout.of(out.path(), committed.owner());
        PendingUploadStore records = new PendingUploadStore(layout, objects);
        JobUploads job = records.job().orElseThrow();
        JobUploads.Replaced old = Objects.requireNonNull(job.replaces());
        JobUploads withSuccess =
                new JobUploads(job.claim(), job.manifest(), uploads.begin(layout.success(), layout.mark()), old);
        objects.replace(layout.jobRecord(), withSuccess.toPendingUploads().encode());
        OutputObjects files = OutputObjects.of(committed, layout, records);
        return List.of(
                () -> uploads.complete(old.successor(), layout.mark(), layout.uniqueContent(), null),
                () -> uploads.complete(job.claim(), layout.mark(), layout.uniqueContent(), old.claim()),
                () -> objects.deleteVersion(layout.success(), old.success()),
                () -> {
                    for (PendingUploadStore.CommittedUpload file : files.published()) {
                        uploads.complete(file.upload(), layout.mark(1));
                    }
                },
                () -> uploads.complete(
                        job.manifest(), layout.mark(), ManifestJson.encode(files.manifest()), old.manifest()),
                () -> new S3ReplacedOutput(layout, objects).deleteParts(old, step -> {}));
    }
}
