package dev.jangada.hadoop.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.Priority;
import dev.jangada.hadoop.protocol.Field;
import dev.jangada.hadoop.protocol.Message;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class SubmissionTest {
    private static Priority priority(String given) throws IOException {
        return Submission.priority(new Message(Message.Kind.SUBMIT).add(Field.PRIORITY, given));
    }

    @Test
    void noPriorityOfHadoopIsUrgent() throws IOException {
        for (String low : List.of("VERY_LOW", "low", "2", "-7")) {
            assertThat(priority(low)).isEqualTo(Priority.LOW);
        }
        for (String normal : List.of("DEFAULT", "NORMAL", "0", "3")) {
            assertThat(priority(normal)).isEqualTo(Priority.NORMAL);
        }
        for (String high : List.of("HIGH", "VERY_HIGH", "4", "100")) {
            assertThat(priority(high)).isEqualTo(Priority.HIGH);
        }
        assertThatThrownBy(() -> priority("soon")).hasMessageContaining("mapreduce.job.priority");
    }
}
