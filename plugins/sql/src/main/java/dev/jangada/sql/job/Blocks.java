package dev.jangada.sql.job;

import static dev.jangada.sql.duck.SqlText.list;
import static dev.jangada.sql.duck.SqlText.literal;

import dev.jangada.api.staged.StageContext;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.sql.duck.Duck;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * Cuts files into blocks, and puts them together again. The first byte of a block is 1 if it starts a file, and
 * otherwise 0.
 */
public final class Blocks {
    static final int BYTES = 240 << 10;

    private Blocks() {}

    /** Receives blocks that are valid only during the call. */
    @FunctionalInterface
    public interface Receiver {
        void accept(Utf8 block) throws IOException;
    }

    /** Returns a stream for one file. It passes on blocks that are valid only during the call. */
    public static OutputStream cutting(Receiver blocks) {
        return new OutputStream() {
            private final ByteSink block = new ByteSink(256);
            private boolean isFirst = true;

            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                for (int at = 0; at < length; at += BYTES) {
                    block.clear();
                    block.write(new byte[] {(byte) (isFirst ? 1 : 0)}, 0, 1);
                    block.write(bytes, offset + at, Math.min(BYTES, length - at));
                    blocks.accept(Utf8.wrap(block.bytes(), 0, block.length()));
                    isFirst = false;
                }
            }
        };
    }

    /** Returns a visitor that writes blocks to new files, and adds those to a list. */
    static StageContext.Visitor<Utf8> joining(Duck duck, List<Path> files) {
        return block -> {
            if (block.byteAt(0) == 1) {
                files.add(duck.newFile());
            }
            try (OutputStream out = Files.newOutputStream(
                    files.get(files.size() - 1), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
                out.write(block.bytes(), block.offset() + 1, block.length() - 1);
            }
        };
    }

    static String reader(List<Path> files) {
        return "read_parquet([" + list(files, file -> literal(file)) + "], hive_partitioning = false)";
    }
}
