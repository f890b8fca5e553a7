package dev.jangada.storage.hadoop.nio;

import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.Semaphore;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.junit.jupiter.api.Test;

class HadoopWriteChannelTest {

    /** A real client hangs like this only if a DataNode dies at the moment when a block is created. */
    @Test
    void closingAFailedFileDoesNotWaitForHadoop() {
        Semaphore streamerEnds = new Semaphore(0);
        OutputStream broken = new OutputStream() {
            @Override
            public void write(int value) {}

            @Override
            public void flush() throws IOException {
                throw new IOException("All datanodes are bad");
            }

            @Override
            public void close() {
                streamerEnds.acquireUninterruptibly();
            }
        };
        HadoopWriteChannel channel = new HadoopWriteChannel(new FSDataOutputStream(broken, null));

        assertThatIOException().isThrownBy(() -> channel.force(true));
        assertThatIOException().isThrownBy(channel::close).withMessageContaining("incomplete");

        HadoopWriteChannel failsInClose = new HadoopWriteChannel(new FSDataOutputStream(broken, null));
        assertThatIOException().isThrownBy(failsInClose::close).withMessageContaining("datanodes");
        streamerEnds.release(2);
    }
}
