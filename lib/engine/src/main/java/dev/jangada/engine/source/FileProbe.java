package dev.jangada.engine.source;

import dev.jangada.engine.decode.Content;
import dev.jangada.engine.decode.FileDecoder;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.TaskException;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.Storage;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** Looks at the first bytes of files that are to be cut, since what is packed can only be read as a whole. */
final class FileProbe {

    private final Content content;
    private final Storage storage;
    private final CancellationCheck cancellation;
    private final Map<String, Boolean> known = new HashMap<>();

    FileProbe(Content content, Storage storage, CancellationCheck cancellation) {
        this.content = content;
        this.storage = storage;
        this.cancellation = cancellation;
    }

    /** Whether a file may be cut anywhere. */
    boolean isPlain(InputFile file) throws IOException, TaskException {
        Boolean plain = known.get(file.path());
        if (plain == null) {
            cancellation.check();
            plain = look(file);
            known.put(file.path(), plain);
        }
        return plain;
    }

    private boolean look(InputFile file) throws IOException, TaskException {
        byte[] head = new byte[FileDecoder.HEAD];
        int length = 0;
        try (ReadableFile opened = storage.open(file.path())) {
            while (length < head.length) {
                int read = opened.read(length, head, length, head.length - length);
                if (read < 0) {
                    break;
                }
                length += read;
            }
        }
        return FileDecoder.of(content, file.displayName(), head, 0, length).isPlain();
    }
}
