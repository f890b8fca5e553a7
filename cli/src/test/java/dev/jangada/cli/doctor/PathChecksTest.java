package dev.jangada.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.protocol.v1.QueryStorageResponse;
import dev.jangada.protocol.v1.StorageAnswer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PathChecksTest {
    private static String listingAfter(int unansweredQueries) {
        AtomicInteger queries = new AtomicInteger();
        QueryStorageResponse silent =
                QueryStorageResponse.newBuilder().setSilent(1).build();
        QueryStorageResponse answered = QueryStorageResponse.newBuilder()
                .addAnswers(StorageAnswer.newBuilder().setWorker("w1"))
                .build();
        return new PathChecks(
                        request -> queries.getAndIncrement() < unansweredQueries ? silent : answered, List.of("w1"))
                .all(Set.of(), List.of("s3://bucket/data"))
                .toString();
    }

    @Test
    void workerThatIsSlowAtFirstPasses() {
        assertThat(listingAfter(1)).contains("w1 can list s3://bucket/data");
    }

    @Test
    void workerThatNeverAnswersFails() {
        assertThat(listingAfter(Integer.MAX_VALUE)).contains("w1 could not list s3://bucket/data");
    }
}
