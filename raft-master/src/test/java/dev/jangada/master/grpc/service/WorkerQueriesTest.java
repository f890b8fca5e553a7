package dev.jangada.master.grpc.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.master.leader.WorkerChannel;
import dev.jangada.protocol.v1.ErrorDetail;
import dev.jangada.protocol.v1.LeaderMessage;
import dev.jangada.protocol.v1.LogAnswer;
import dev.jangada.protocol.v1.LogQuery;
import dev.jangada.protocol.v1.Report;
import dev.jangada.protocol.v1.StorageAnswer;
import dev.jangada.protocol.v1.StorageQuery;
import dev.jangada.testsupport.Slow;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A worker that is slow, and not down, is heard in the end. */
class WorkerQueriesTest {
    private static final Set<String> WORKER = Set.of("w1");

    private final WorkerQueries queries = new WorkerQueries();
    private final WorkerChannel session = new SlowWorker();

    WorkerQueriesTest() {
        queries.attached("w1", session);
    }

    @Test
    @Slow
    void logsOfASlowWorkerArrive() {
        assertThat(queries.ask(WORKER, LogQuery.newBuilder()).join()).containsKey("w1");
    }

    @Test
    @Slow
    void repeatedStorageQueryReachesASlowWorker() {
        Stream<Map<String, StorageAnswer>> tries = Stream.generate(
                () -> queries.ask(WORKER, StorageQuery.getDefaultInstance()).join());
        assertThat(tries.limit(5).anyMatch(answers -> answers.containsKey("w1")))
                .isTrue();
    }

    @Test
    void queryEndsWithItsSession() {
        CompletableFuture<Map<String, LogAnswer>> answers = queries.ask(WORKER, LogQuery.newBuilder());
        queries.detached(session);
        assertThat(answers.join()).isEmpty();
    }

    /** Answers each query after 2.2 s. */
    private final class SlowWorker implements WorkerChannel {
        @Override
        public void send(LeaderMessage query) {
            Report.Builder answer = Report.newBuilder();
            if (query.hasLogQuery()) {
                answer.getLogAnswerBuilder().setId(query.getLogQuery().getId());
            } else {
                answer.getStorageAnswerBuilder().setId(query.getStorageQuery().getId());
            }
            CompletableFuture.delayedExecutor(2_200, TimeUnit.MILLISECONDS)
                    .execute(() -> queries.answered(this, answer.build()));
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void receiveNext() {}

        @Override
        public void refuse(ErrorDetail why) {}

        @Override
        public void end() {}
    }
}
