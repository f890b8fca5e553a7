package dev.jangada.engine.input;

import dev.jangada.api.Document;
import dev.jangada.api.text.Utf8;
import dev.jangada.engine.task.InputException;
import dev.jangada.engine.task.TaskException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Reads whole files, each as one record. */
final class DocumentReader extends RecordReader {

    private final FileInput input;
    private Document document = new Document("", new Utf8());
    private long bytesRead;

    DocumentReader(FileInput input) {
        this.input = input;
    }

    @Override
    public boolean next() throws IOException, TaskException {
        document.content().end();
        if (!input.nextRange()) {
            return false;
        }
        FileRange range = input.range();
        if (range.length() > FileInput.LONGEST_RECORD) {
            throw new InputException("file " + range.displayName() + " is too large to be one document: it has "
                    + range.length() + " bytes, the limit is " + FileInput.LONGEST_RECORD);
        }
        while (input.position() + (input.limit() - input.start()) < input.end()) {
            if (!input.more() && input.position() + (input.limit() - input.start()) < input.end()) {
                throw input.endedEarly();
            }
        }
        int length = (int) (input.end() - input.position());
        document = new Document(range.displayName(), Utf8.wrap(input.bytes(), input.start(), length));
        bytesRead += length;
        return true;
    }

    @Override
    public Object record() {
        return document;
    }

    @Override
    public long bytesRead() {
        return bytesRead;
    }

    @Override
    public @Nullable String fileOrNull() {
        FileRange range = input.rangeOrNull();
        return range == null ? null : range.displayName();
    }

    @Override
    public long offset() {
        return 0;
    }

    @Override
    public void close() throws IOException {
        document.content().end();
        input.close();
    }
}
