package dev.jangada.examples;

import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import java.nio.ByteBuffer;

/**
 * One occurrence of a word. Shows how to implement a custom {@link Type}.
 *
 * @param file the file name
 * @param line the line number, starting at 1
 */
record Posting(Utf8 file, long line) {

    /**
     * Encodes the file name, a zero byte and the 8-byte line number, so that postings sort by file and then by line.
     */
    static final Type<Posting> TYPE = new PostingType();

    private static final class PostingType implements Type<Posting> {

        private static final int TAIL_BYTES = 1 + Long.BYTES;

        @Override
        public String name() {
            return "POSTING";
        }

        @Override
        public void encode(Posting posting, ByteSink out) {
            Utf8 file = posting.file();
            out.write(file.bytes(), file.offset(), file.length());
            out.write((byte) 0);
            out.writeLong(posting.line());
        }

        /** The file name of a decoded posting is a view of the encoded bytes, and is valid only as long as they are. */
        @Override
        public Decoder<Posting> decoder() {
            return PostingType::decode;
        }

        private static Posting decode(byte[] bytes, int offset, int length) {
            int fileBytes = length - TAIL_BYTES;
            long line =
                    ByteBuffer.wrap(bytes, offset + fileBytes + 1, Long.BYTES).getLong();
            return new Posting(Utf8.wrap(bytes, offset, fileBytes), line);
        }

        @Override
        public void render(byte[] bytes, int offset, int length, ByteSink out) {
            Posting posting = decode(bytes, offset, length);
            out.write(bytes, offset, posting.file().length());
            out.write((byte) ':');
            out.writeDecimal(posting.line());
        }
    }
}
