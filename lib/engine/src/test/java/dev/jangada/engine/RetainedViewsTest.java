package dev.jangada.engine;

import static dev.jangada.api.type.Type.STRING;
import static dev.jangada.api.type.Type.TEXT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.jangada.api.JobDefinition;
import dev.jangada.api.Text;
import dev.jangada.api.annotation.Check;
import dev.jangada.api.annotation.SuppressCheck;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.engine.task.JobContractException;
import dev.jangada.engine.task.UserCodeException;
import dev.jangada.storage.memory.InMemoryStorage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that keys and values that user code retains stay valid, and that expired views are rejected. */
class RetainedViewsTest {

    private record Visit(long time, Utf8 page) {}

    @TempDir
    private Path work;

    private String run(JobDefinition definition) throws Exception {
        InMemoryStorage storage = new InMemoryStorage().with("f", "k one\nk two\nk three\nl four\nl five\n");
        new LocalJob(definition, storage, work).run();
        return storage.output();
    }

    @Test
    void reduceValuesRemainValid() throws Exception {
        assertThat(run(job -> job.read(Text.utf8())
                        .flatMapToPairs(
                                TEXT,
                                Type.record(Visit.class),
                                (line, out) -> out.emit(line.slice(0, 1), new Visit(1L, line.slice(2))))
                        .reduceGroups(TEXT, STRING, (key, visits, out) -> {
                            List<Visit> all = new ArrayList<>();
                            visits.forEach(all::add);
                            out.emit(
                                    key,
                                    all.stream()
                                            .map(visit -> visit.page().toString())
                                            .toList()
                                            .toString());
                        })
                        .writeText()))
                .isEqualTo("k\t[one, two, three]\nl\t[four, five]\n");
        assertThat(run(job -> job.read(Text.utf8())
                        .flatMapToPairs(TEXT, TEXT, (line, out) -> out.emit(line.slice(0, 1), line.slice(2)))
                        .reduceGroups(TEXT, STRING, (key, pages, out) -> {
                            List<Utf8> all = new ArrayList<>();
                            pages.forEach(all::add);
                            out.emit(key, all.toString());
                        })
                        .writeText()))
                .isEqualTo("k\t[one, two, three]\nl\t[four, five]\n");
    }

    @Test
    @SuppressCheck(Check.STATE)
    void reduceKeysRemainValid() throws Exception {
        assertThat(run(job -> {
                    Set<Utf8> seen = new LinkedHashSet<>();
                    job.read(Text.utf8())
                            .flatMapToPairs(TEXT, TEXT, (line, out) -> out.emit(line.slice(0, 1), line.slice(2)))
                            .reduceGroups(TEXT, STRING, (key, pages, out) -> {
                                seen.add(key);
                                out.emit(key, seen.toString());
                            })
                            .writeText();
                }))
                .isEqualTo("k\t[k]\nl\t[k, l]\n");
    }

    @Test
    void jobFailsAlsoWhenItsCodeSwallowsTheRefusal() {
        List<Utf8> seen = new ArrayList<>();
        assertThatExceptionOfType(JobContractException.class)
                .isThrownBy(() -> run(job -> job.read(Text.utf8())
                        .filter(line -> {
                            seen.add(line);
                            try {
                                return seen.get(0).equals(line);
                            } catch (RuntimeException e) {
                                return false;
                            }
                        })
                        .writeText()))
                .withMessageContaining("a Utf8 view was used after its record had expired");
    }

    /** Compares each record with a retained view of the previous one, which is a common bug. */
    private void assertRefused(Function<Utf8, Utf8> part, BiPredicate<Utf8, Utf8> use) {
        assertThatExceptionOfType(UserCodeException.class)
                .isThrownBy(() -> run(job -> {
                    AtomicReference<Utf8> last = new AtomicReference<>();
                    job.read(Text.utf8())
                            .filter(line -> {
                                Utf8 before = last.getAndSet(part.apply(line));
                                return before == null || use.test(before, line);
                            })
                            .writeText();
                }))
                .withMessageContaining("byte offset 6")
                .withMessageContaining("a Utf8 view was used after its record had expired")
                .withMessageContaining("call copy() or toString()");
    }

    @Test
    void recordsAndTheirPartsAreRefusedLater() throws Exception {
        assertRefused(line -> line, Utf8::equals);
        assertRefused(line -> line.slice(0, 1), (before, line) -> line.startsWith(before));
        assertRefused(line -> line.words().iterator().next(), (before, line) -> before.hashCode() == 0);
        assertRefused(
                line -> line.split(' ').iterator().next(),
                (before, line) -> before.toString().isEmpty());
        assertRefused(line -> line.slice(1).slice(1), (before, line) -> before.compareTo(line) == 0);
    }

    @Test
    void wordsAndFieldsAreValidAsLongAsTheirRecord() throws Exception {
        assertThat(run(job -> job.read(Text.utf8())
                        .flatMap(STRING, (line, out) -> {
                            List<Utf8> all = new ArrayList<>();
                            line.words().forEach(all::add);
                            line.split(' ').forEach(all::add);
                            out.emit(all.toString());
                        })
                        .writeText()))
                .startsWith("[k, one, k, one]\n[k, two, k, two]\n");
    }
}
