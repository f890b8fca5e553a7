package dev.jangada.formats;

import dev.jangada.api.Document;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.format.Splitting;
import dev.jangada.api.internal.EngineAccess;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import java.io.IOException;

/**
 * Reads each file as one {@link Document}. This is the format of {@code WholeFiles.documents()}. A file with a byte
 * order mark is converted to UTF-8; any other content, text or binary, is returned unchanged.
 */
public final class WholeFileFormat implements ReadFormat<Document> {

    /** The only instance. */
    public static final WholeFileFormat INSTANCE = new WholeFileFormat();

    private WholeFileFormat() {}

    @Override
    public String id() {
        return "whole-file";
    }

    /** Always throws, because documents have no encoding. */
    @Override
    public Type<Document> type() {
        throw new JobDefinitionException("documents cannot be written or grouped as they are: convert them to text or"
                + " records first, with map or flatMap");
    }

    @Override
    public Splitting splitting() {
        return Splitting.NONE;
    }

    @Override
    public Reader<Document> open(InputRange range) throws IOException {
        if (range.fileLength() > InputWindow.MAX_RECORD_BYTES) {
            throw new FormatException("file " + range.fileName() + " is too large to be one document: it has "
                    + range.fileLength() + " bytes, and the limit is " + InputWindow.MAX_RECORD_BYTES);
        }
        InputWindow window = InputWindow.ofDocument(range);
        while (window.position() + window.length() < window.end()) {
            window.readMore(); // At the end of the content, this sets the window's end.
        }
        return new DocumentReader(
                new Document(range.fileName(), Utf8.wrap(window.bytes(), window.start(), window.length())));
    }

    /** Returns one document that is already in memory. */
    private static final class DocumentReader implements Reader<Document> {

        private final Document document;
        private boolean isRead;

        DocumentReader(Document document) {
            this.document = document;
        }

        @Override
        public boolean next() {
            boolean isFirstCall = !isRead;
            isRead = true;
            return isFirstCall;
        }

        @Override
        public Document record() {
            return document;
        }

        @Override
        public long offset() {
            return 0;
        }

        @Override
        public long bytesRead() {
            return isRead ? document.content().length() : 0;
        }

        @Override
        public void close() {
            EngineAccess.expire(document.content());
        }
    }
}
