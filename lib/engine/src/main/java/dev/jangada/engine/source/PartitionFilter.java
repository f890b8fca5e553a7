package dev.jangada.engine.source;

import dev.jangada.api.type.Type;
import dev.jangada.common.KeyBytes;
import dev.jangada.data.HashPartition;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.task.JobContractException;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.user.KeyText;
import java.io.IOException;

/**
 * Selects one hash partition from a part of a result. It also checks the partition of each key, because a
 * type with an unstable encoding would otherwise lose matches silently. Owned by one thread.
 */
final class PartitionFilter extends RecordCursor {

    private final RecordCursor source;
    private final HashPartition stored;
    private final HashPartition wanted;
    private final Type<Object> keyType;

    PartitionFilter(RecordCursor source, HashPartition stored, HashPartition wanted, Type<Object> keyType) {
        this.source = source;
        this.stored = stored;
        this.wanted = wanted;
        this.keyType = keyType;
    }

    @Override
    public boolean advance() throws IOException, TaskException {
        while (source.advance()) {
            copyPositionFrom(source);
            long hash = KeyBytes.hash(bytes, keyOffset, keyLength);
            if (KeyBytes.partition(hash, stored.count()) != stored.index()) {
                throw new JobContractException("the key " + KeyText.of(keyType, bytes, keyOffset, keyLength)
                        + " was encoded differently in an earlier step: a type must always encode equal values to the"
                        + " same bytes");
            }
            if (KeyBytes.partition(hash, wanted.count()) == wanted.index()) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void close() throws IOException {
        source.close();
    }
}
