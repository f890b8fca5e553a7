package dev.jangada.worker.shuffle;

import static dev.jangada.worker.TestJobs.map;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.jangada.protocol.v1.FetchAnswer;
import dev.jangada.protocol.v1.FetchRequest;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;

/** Any bytes on the wire yield either the messages that were sent or an exception. */
class DataPortFuzzTest {

    private static final String TIME = "2m";

    private static byte[] request() {
        return FrameHeader.frame(FetchRequest.newBuilder()
                .setClusterId("c1")
                .setMap(map(7))
                .setPartition(3)
                .build());
    }

    static Stream<byte[]> requests() {
        byte[] one = request();
        byte[] two = ByteBuffer.allocate(2 * one.length).put(one).put(one).array();
        return Stream.of(new byte[0], one, two, Arrays.copyOf(two, one.length + 5));
    }

    /** Returns the number of requests in the bytes. Throws if they contain anything else. */
    private static int decodeRequests(byte[] bytes) {
        EmbeddedChannel connection = new EmbeddedChannel(new RequestDecoder());
        try {
            connection.writeInbound(Unpooled.wrappedBuffer(bytes));
            return connection.inboundMessages().size();
        } finally {
            connection.finishAndReleaseAll();
        }
    }

    @MethodSource("requests")
    @FuzzTest(maxDuration = TIME)
    void requests(byte[] bytes) {
        try {
            assertThat(decodeRequests(bytes)).isLessThanOrEqualTo(bytes.length / FrameHeader.BYTES);
        } catch (DecoderException e) {
            assertThat(e).hasCauseInstanceOf(IOException.class);
        }
    }

    static Stream<byte[]> answers() {
        byte[] one = FrameHeader.frame(FetchAnswer.newBuilder().setTotalBytes(5).build());
        byte[] refusal = FrameHeader.frame(
                FetchAnswer.newBuilder().setRefusal("there is no file").build());
        return Stream.of(
                new byte[0],
                refusal,
                ByteBuffer.allocate(one.length + 5 + refusal.length)
                        .put(one)
                        .put(new byte[5])
                        .put(refusal)
                        .array());
    }

    @MethodSource("answers")
    @FuzzTest(maxDuration = TIME)
    void answers(byte[] bytes) {
        ResponseStream answers = new ResponseStream(new ByteArrayInputStream(bytes));
        byte[] content = new byte[1 << 10];
        long read = 0;
        try {
            while (true) {
                long left = answers.next().getTotalBytes();
                while (left > 0) {
                    int count = answers.read(content, 0, (int) Math.min(left, content.length));
                    left -= count;
                    read += count;
                }
            }
        } catch (IOException e) {
            assertThat(read).isLessThanOrEqualTo(bytes.length);
        }
    }

    /** A corrupt request could otherwise fetch another partition, whose checksums are valid. */
    @Test
    void requestWithAFlippedBitIsNone() {
        assertThat(decodeRequests(request())).isEqualTo(1);
        for (int bit = 0; bit < 8 * request().length; bit++) {
            byte[] damaged = request();
            damaged[bit / 8] ^= (byte) (1 << bit % 8);
            int found;
            try {
                found = decodeRequests(damaged);
            } catch (DecoderException e) {
                continue;
            }
            assertThat(found).as("bit %s", bit).isZero();
        }
    }
}
