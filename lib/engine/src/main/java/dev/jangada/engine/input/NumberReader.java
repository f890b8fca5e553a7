package dev.jangada.engine.input;

/** Reads a split of a generated source. Its only record is the split's number. */
public final class NumberReader extends RecordReader {

    private final long number;
    private boolean done;

    /** Creates the reader of the split with this number. */
    public NumberReader(long number) {
        this.number = number;
    }

    @Override
    public boolean next() {
        boolean first = !done;
        done = true;
        return first;
    }

    @Override
    public Object record() {
        return number;
    }

    @Override
    public long bytesRead() {
        return 0;
    }

    @Override
    public long offset() {
        return number;
    }
}
