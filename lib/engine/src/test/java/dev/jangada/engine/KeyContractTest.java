package dev.jangada.engine;

import static dev.jangada.api.type.Type.BYTES;
import static dev.jangada.api.type.Type.LONG;
import static dev.jangada.api.type.Type.STRING;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.jangada.api.JobDefinition;
import dev.jangada.api.Text;
import dev.jangada.api.Tsv;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.engine.task.JobContractException;
import dev.jangada.engine.task.UserCodeException;
import dev.jangada.storage.memory.InMemoryStorage;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a faulty partitioner or key type cannot split a key into several groups unnoticed. */
class KeyContractTest {

    private static final int REDUCERS = 3;

    private record Visit(String user, long time) {}

    /** Its {@code equals} agrees with the component for all but two values, so that only the shuffle can find it. */
    private record Name(String text) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Name name && name.text.replace("Ann", "ann").equals(text.replace("Ann", "ann"));
        }

        @Override
        public int hashCode() {
            return text.toLowerCase(Locale.ROOT).hashCode();
        }
    }

    @TempDir
    private Path work;

    private final InMemoryStorage storage = new InMemoryStorage();

    private void run(JobDefinition definition) throws Exception {
        new LocalJob(definition, storage, work)
                .reducers(REDUCERS)
                .splitBytes(100)
                .run();
    }

    @Test
    @SuppressWarnings("ArrayHashCode") // The unstable hash code is the subject of the test.
    void partitionsThatDoNotFollowFromTheKeyAreRefused() {
        storage.with("f", "a\nb\nc\nd\ne\nf\ng\n".repeat(100));
        assertThatExceptionOfType(JobContractException.class)
                .isThrownBy(() -> run(job -> job.read(Text.utf8())
                        .flatMapToPairs(BYTES, LONG, (line, out) -> out.emit(line.toByteArray(), 1))
                        .partitionBy((key, partitions) -> Math.floorMod(key.hashCode(), partitions))
                        .sum()
                        .writeText()))
                .withMessageContaining("the partitioner gives partition")
                .withMessageContaining(
                        "the partition must depend only on the content of the key, not on the hashCode() of an array");
        int[] turn = {0};
        assertThatExceptionOfType(JobContractException.class)
                .isThrownBy(() -> run(job -> job.read(Text.utf8())
                        .flatMapToPairs(STRING, LONG, (line, out) -> out.emit(line.toString(), 1))
                        .partitionBy((key, partitions) -> turn[0]++ % partitions)
                        .sortWithinPartitions()
                        .writeText()));
    }

    @Test
    void aPartitionerIsGivenTheKeyAloneThoughItsValuesAreSorted() throws Exception {
        StringBuilder visits = new StringBuilder();
        for (int time = 60; time > 0; time--) {
            visits.append("ann\t").append(time).append("\nbob\t").append(time).append('\n');
        }
        storage.with("f", visits.toString());

        run(job -> job.read(Tsv.of(Visit.class))
                .keyBy(Visit::user)
                .partitionBy((user, partitions) -> user.charAt(0) % partitions)
                .sortValuesBy(Visit::time)
                .mapGroups((user, sorted) -> {
                    long last = 0;
                    for (Visit visit : sorted) {
                        last = visit.time() == last + 1 ? visit.time() : -1;
                    }
                    return last;
                })
                .writeText());

        assertThat(storage.output().lines()).containsExactlyInAnyOrder("ann\t60", "bob\t60");
    }

    @Test
    void stringsOfTextThatIsNotUtf8NeverBecomeOneKey() throws Exception {
        storage.with("f", "M\u00fcller de\nM\u00f6ller de\n".getBytes(ISO_8859_1));

        assertThatExceptionOfType(UserCodeException.class)
                .isThrownBy(() -> count(line -> line.toString().split(" ", -1)[0]))
                .withMessageContainingAll("not UTF-8 (byte 0xfc at index 1)", "line.toString(ISO_8859_1)");
        assertThatExceptionOfType(JobContractException.class)
                .isThrownBy(() -> run(job -> job.read(Text.utf8())
                        .flatMapToPairs(
                                STRING, LONG, (line, out) -> out.context().count(line.toString(), 1))
                        .sum()
                        .writeText()))
                .withMessageContaining("not UTF-8");
        count(line -> line.toString(ISO_8859_1).split(" ", -1)[0]);
        assertThat(storage.output().lines()).hasSize(2);
        count(line -> line.toString().split(" ", -1)[1]);
        assertThat(storage.output()).isEqualTo("de\t2\n");
    }

    private void count(Function<Utf8, String> key) throws Exception {
        run(job -> job.read(Text.utf8())
                .flatMapToPairs(STRING, LONG, (line, out) -> out.emit(key.apply(line), 1))
                .sum()
                .writeText());
    }

    @Test
    void equalKeysWithDifferentEncodingsAreRefused() {
        storage.with("f", "ann\nAnn\nann\n");
        assertThatExceptionOfType(UserCodeException.class)
                .isThrownBy(() -> run(job -> job.read(Text.utf8())
                        .flatMapToPairs(
                                Type.record(Name.class), LONG, (line, out) -> out.emit(new Name(line.toString()), 1))
                        .partitionBy((name, partitions) -> 0)
                        .reduceGroups(STRING, LONG, (name, ones, out) -> out.emit(name.text(), 1))
                        .writeText()))
                .withMessageContaining("failed for key 'ann': the key equals an earlier key")
                .withMessageContaining("equal keys must encode to the same bytes");
    }

    @Test
    void equalKeysAreFoundThoughOtherKeysLieBetweenThem() {
        storage.with("f", "ann\nBob\nCid\nDan\nEve\nAnn\n");
        assertThatExceptionOfType(UserCodeException.class)
                .isThrownBy(() -> new LocalJob(
                                job -> job.read(Text.utf8())
                                        .map(line -> new Name(line.toString()))
                                        .distinct()
                                        .writeText(),
                                storage,
                                work)
                        .reducers(1)
                        .run())
                .withMessageContaining("equal keys must encode to the same bytes");
    }
}
