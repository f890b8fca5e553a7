package dev.jangada.engine.source;

import dev.jangada.api.internal.KeyBytes;
import dev.jangada.api.type.Type;
import dev.jangada.data.HashPartition;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.task.JobContractException;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.user.KeyText;
import java.io.IOException;
import java.util.Arrays;

/**
 * Selects one hash partition from a part of a result. It also checks the partition and the order of each key, because a
 * type with an unstable encoding would otherwise lose matches silently. Owned by one thread.
 */
final class PartitionFilter extends RecordCursor {

    private final RecordCursor source;
    private final HashPartition stored;
    private final HashPartition wanted;
    private final Type<Object> keyType;
    private byte[] previousKey = new byte[0];
    private int previousLength;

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
            if (KeyBytes.partition(hash, stored.count()) != stored.index() || !isInOrder()) {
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

    private boolean isInOrder() {
        if (Arrays.compareUnsigned(previousKey, 0, previousLength, bytes, keyOffset, keyOffset + keyLength) > 0) {
            return false;
        }
        if (previousKey.length < keyLength) {
            previousKey = new byte[Math.max(keyLength, 2 * previousKey.length)];
        }
        System.arraycopy(bytes, keyOffset, previousKey, 0, keyLength);
        previousLength = keyLength;
        return true;
    }
}
