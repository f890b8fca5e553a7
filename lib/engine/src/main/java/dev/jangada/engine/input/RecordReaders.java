package dev.jangada.engine.input;

import dev.jangada.api.function.TextSearch;
import dev.jangada.engine.decode.Content;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.storage.Storage;

/** Makes readers of splits; they ask for cancellation whenever they read from storage. */
public final class RecordReaders {

    private RecordReaders() {}

    /** A reader of lines. */
    public static RecordReader lines(Split split, Storage storage, CancellationCheck cancellation) {
        return new LineReader(new FileInput(split.ranges(), Content.LINES, storage, cancellation));
    }

    /** A reader of those lines that contain a text. */
    public static RecordReader search(TextSearch wanted, Split split, Storage storage, CancellationCheck cancellation) {
        return new SearchingReader(new FileInput(split.ranges(), Content.LINES, storage, cancellation), wanted);
    }

    /** A reader of records of a fixed length. */
    public static RecordReader fixed(
            SourceKind.Fixed kind, Split split, Storage storage, CancellationCheck cancellation) {
        return new FixedReader(new FileInput(split.ranges(), Content.RECORDS, storage, cancellation), kind);
    }

    /** A reader of whole files. */
    public static RecordReader documents(Split split, Storage storage, CancellationCheck cancellation) {
        return new DocumentReader(new FileInput(split.ranges(), Content.DOCUMENTS, storage, cancellation));
    }

    /** A reader of the number of a split, and nothing else. */
    public static RecordReader number(Split split) {
        return new NumberReader(split.number());
    }
}
