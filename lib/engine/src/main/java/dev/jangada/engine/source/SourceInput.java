package dev.jangada.engine.source;

import dev.jangada.engine.input.Split;
import dev.jangada.engine.task.TaskException;
import java.io.IOException;
import java.util.List;

/** The listed input of one branch, which can be divided into splits and sampled. Owned by one thread. */
public interface SourceInput {

    /** Maximum number of pairs that are sampled from one probe. */
    int PAIRS_PER_PROBE = 2000;

    /** Maximum number of bytes that are read from one probe. This bounds a probe of a file that cannot be split. */
    long BYTES_PER_PROBE = 1 << 20;

    /** Returns the size of the job's input that is read. Results of earlier steps count as 0. */
    long bytes();

    /** Returns the number of input files. */
    int files();

    /** Returns splits of about {@code splitBytes} each. */
    default List<Split> splits(long splitBytes) throws IOException, TaskException {
        return cut(splitBytes);
    }

    /** Returns the same splits as {@link #splits}, but without details that require a scan, such as line numbers. */
    List<Split> cut(long splitBytes) throws IOException, TaskException;

    /** Returns whether the probes give a representative sample. They do not for whole documents or compressed files. */
    boolean isSampleRepresentative() throws IOException, TaskException;

    /** Returns small splits from which keys are sampled. */
    List<Split> probes() throws IOException, TaskException;
}
