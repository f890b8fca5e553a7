package dev.jangada.engine.source;

import dev.jangada.engine.input.Split;
import dev.jangada.engine.task.TaskException;
import java.io.IOException;
import java.util.List;

/** Cuts what one source of a job reads. Owned by one thread. */
public interface SourceInput {

    /** Maximum number of pairs that are sampled from one probe. */
    int PAIRS_PER_PROBE = 2000;

    /** Maximum number of bytes that are read from one probe. This bounds a probe of a file that cannot be split. */
    long BYTES_PER_PROBE = 1 << 20;

    /** How much is read of the job's inputs. */
    long bytes();

    /** How many files are read of them. */
    int files();

    /** Splits of about a size. */
    default List<Split> splits(long splitBytes) throws IOException, TaskException {
        return cut(splitBytes);
    }

    /** The same, without what the input has to be read for, such as the numbers of lines. */
    List<Split> cut(long splitBytes) throws IOException, TaskException;

    /** Whether a few records from some places tell about all: documents may be large, and what is packed shows its start only. */
    boolean isSampleRepresentative() throws IOException, TaskException;

    /** Small splits from which keys are sampled. */
    List<Split> probes() throws IOException, TaskException;
}
