package dev.jangada.storage.upload;

import dev.jangada.storage.InputFile;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.local.LocalStorage;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Packs a client's input files into two artifacts: their bytes, and an index. {@link UploadedFiles} reads them on workers.
 * {@code docs/internals/formats/artifacts.md} has the format. Used by one thread.
 */
public final class InputUpload {
    /** Begins the path of an uploaded input or file. The path on the client follows. */
    public static final String PREFIX = "upload:";

    /** How many artifacts at the end of a job's list hold its uploaded inputs. */
    public static final int ARTIFACTS = 2;

    /** The limit for all uploaded files of a job together. It is also that of one artifact. */
    public static final long MAX_BYTES = 256L << 20;

    private static final int MAX_FILES = 100_000;
    private static final byte FORMAT = 1;

    /** One input of a job: its path with {@link #PREFIX}, and what the user typed. */
    record Input(String pattern, String displayAs) {}

    /** One file of an input, and where its bytes begin. */
    record Entry(String path, String displayName, int number, long offset, long length) {}

    private final Map<Input, List<Entry>> inputs = new LinkedHashMap<>();

    /** By identity: a file that several inputs name is sent once. */
    private final Map<String, Stored> stored = new LinkedHashMap<>();

    private long bytes;
    private int entries;

    private record Stored(InputFile file, int number, long offset) {}

    /**
     * Lists a local file, directory or glob, and adds its files. Reads none of them yet.
     *
     * @return the path by which the job names the input
     * @throws StorageException if the input is missing or not readable, or the upload would exceed its limits
     */
    public String add(String pattern, String displayAs) throws StorageException {
        List<Entry> listed = new ArrayList<>();
        for (InputFile file : LocalStorage.INSTANCE.list(pattern, displayAs)) {
            Stored place = stored.get(file.identity());
            if (place == null) {
                place = new Stored(file, stored.size(), bytes);
                stored.put(file.identity(), place);
                bytes += file.length();
            }
            listed.add(new Entry(
                    PREFIX + file.path(), file.displayName(), place.number, place.offset, place.file.length()));
        }
        entries += listed.size();
        if (bytes > MAX_BYTES || entries > MAX_FILES) {
            throw StorageException.permanent("With it the job would upload " + entries + " files of " + bytes
                    + " bytes, and the limit is " + MAX_FILES + " files of " + (MAX_BYTES >> 20)
                    + " MiB together: copy it to storage that all workers share.");
        }
        inputs.put(new Input(PREFIX + pattern, displayAs), listed);
        return PREFIX + pattern;
    }

    /** Returns how many bytes the added files have. */
    public long bytes() {
        return bytes;
    }

    /**
     * Reads all added files, and returns the two artifacts in their order.
     *
     * @throws StorageException if a file cannot be read, or has changed since it was added
     */
    public List<byte[]> write() throws StorageException {
        byte[] content = new byte[(int) Math.max(1, bytes)]; // Masters refuse an empty artifact.
        for (Stored each : stored.values()) {
            read(each.file, content, (int) each.offset);
        }
        return List.of(content, index());
    }

    private static void read(InputFile file, byte[] into, int offset) throws StorageException {
        try (ReadableFile opened = LocalStorage.INSTANCE.open(file.path())) {
            int done = 0;
            for (int read = 0; read >= 0 && done < file.length(); done += Math.max(0, read)) {
                // In pieces, because a channel copies through a direct buffer of the size that is asked for.
                read = opened.read(done, into, offset + done, (int) Math.min(1 << 20, file.length() - done));
            }
            if (done < file.length() || !opened.isVersion(file.version())) {
                throw StorageException.permanent("The file " + file.displayName()
                        + " changed while it was read for the upload: run the job on a copy of it.");
            }
        }
    }

    private byte[] index() {
        ByteArrayOutputStream index = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(index)) {
            out.writeByte(FORMAT);
            out.writeInt(inputs.size());
            for (Map.Entry<Input, List<Entry>> input : inputs.entrySet()) {
                out.writeUTF(input.getKey().pattern);
                out.writeUTF(input.getKey().displayAs);
                out.writeInt(input.getValue().size());
                for (Entry entry : input.getValue()) {
                    out.writeUTF(entry.path);
                    out.writeUTF(entry.displayName);
                    out.writeInt(entry.number);
                    out.writeLong(entry.offset);
                    out.writeLong(entry.length);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return index.toByteArray();
    }

    /** Reads an index. It comes from a client, so nothing is allocated by the numbers in it. */
    static Map<Input, List<Entry>> readIndex(InputStream index) throws IOException {
        DataInputStream in = new DataInputStream(index);
        if (in.readByte() != FORMAT) {
            throw StorageException.permanent("The uploaded inputs have an unknown format: upgrade the workers.");
        }
        Map<Input, List<Entry>> inputs = new HashMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            List<Entry> listed = new ArrayList<>();
            inputs.put(new Input(in.readUTF(), in.readUTF()), listed);
            for (int files = in.readInt(); files > 0; files--) {
                listed.add(new Entry(in.readUTF(), in.readUTF(), in.readInt(), in.readLong(), in.readLong()));
            }
        }
        return inputs;
    }
}
