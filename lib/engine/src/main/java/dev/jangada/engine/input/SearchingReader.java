package dev.jangada.engine.input;

import dev.jangada.api.function.TextSearch;
import dev.jangada.engine.task.TaskException;
import java.io.IOException;

/** Reads only the lines that contain a text, which it looks for in whole windows; the others are counted and passed over. */
final class SearchingReader extends LineReader {

    private final TextSearch wanted;
    private long passedOver;
    private long passedBytes;

    SearchingReader(FileInput input, TextSearch wanted) {
        super(input);
        this.wanted = wanted;
    }

    @Override
    boolean seek() throws IOException, TaskException {
        int searched = 0;
        while (input.position() < input.end()) {
            int found = wanted.find(input.bytes(), input.start() + searched, input.limit());
            if (found >= 0) {
                passTo(Newlines.lastBefore(input.bytes(), input.start(), found) + 1);
                return input.position() < input.end();
            }
            passTo(Newlines.lastBefore(input.bytes(), input.start(), input.limit()) + 1);
            searched = Math.max(0, input.limit() - input.start() - wanted.length() + 1);
            if (input.position() < input.end() && !input.more()) {
                if (input.position() + (input.limit() - input.start()) < input.end()) {
                    throw input.endedEarly();
                }
                passTo(input.limit()); // the file's last line, which has no LF
            }
        }
        return false;
    }

    /** Moves the window's start to the start of a line, or to the end of the file, and counts the lines of the range before. */
    private void passTo(int place) {
        int start = input.start();
        int count = place - start;
        if (count <= 0) {
            return;
        }
        // The last line may go on beyond the range, and what begins there is not counted.
        int own = (int) Math.min(count, input.end() - input.position());
        passedOver += 1 + Newlines.count(input.bytes(), start, start + own - 1);
        int lineEnd = own == count ? place - 1 : Newlines.find(input.bytes(), start + own - 1, place);
        passedBytes += (lineEnd < 0 ? place : lineEnd + 1) - start;
        input.drop(count);
    }

    @Override
    public long passedOver() {
        return passedOver;
    }

    @Override
    public long bytesRead() {
        return super.bytesRead() + passedBytes;
    }
}
