package dev.jangada.tables.model;

import dev.jangada.api.format.InputRange;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;

/** A whole local file. It does not own the channel. */
public final class ChannelRange implements InputRange {
    private final String name;
    private final FileChannel channel;
    private final long fileLength;

    public ChannelRange(String name, FileChannel channel) throws IOException {
        this.name = name;
        this.channel = channel;
        this.fileLength = channel.size();
    }

    @Override
    public long fileLength() {
        return fileLength;
    }

    @Override
    public String fileName() {
        return name;
    }

    @Override
    public long start() {
        return 0;
    }

    @Override
    public long end() {
        return fileLength;
    }

    @Override
    public long firstLineNumber() {
        return 0;
    }

    @Override
    public InputStream openStream(long position) throws IOException {
        return Channels.newInputStream(channel.position(position));
    }

    @Override
    public int read(long position, byte[] buffer, int offset, int length) throws IOException {
        return openStream(position).readNBytes(buffer, offset, length);
    }
}
