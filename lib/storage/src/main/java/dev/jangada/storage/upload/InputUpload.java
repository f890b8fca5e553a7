package dev.jangada.storage.upload;

import dev.jangada.storage.InputFile;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.local.LocalStorage;
import dev.jangada.storage.support.TableTypes;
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
 * Bundles a client's input files into two artifacts: their content and an index. {@link UploadedFiles} reads them on
 * workers. {@code docs/internals/formats/artifacts.md} describes the format. Used by one thread.
 */
public final class InputUpload {
    /** The prefix of an uploaded input's or file's path. The path on the client follows it. */
    public static final String PREFIX = "upload:";

    /** The number of artifacts, at the end of a job's artifact list, that hold its uploaded inputs. */
    public static final int ARTIFACTS = 2;

    /** The limit on the total size of a job's uploaded files. It equals the size limit of one artifact. */
    public static final long MAX_BYTES = 256L << 20;

    private static final int MAX_FILES = 100_000;
    private static final byte FORMAT = 1;

    /** One input of a job: its path with {@link #PREFIX}, and the path as the user typed it. */
    record Input(String pattern, String displayAs) {}

    /** One file of an input, with its position in the content artifact. */
    record Entry(String path, String displayName, int number, long offset, long length, String types) {}

    private final Map<Input, List<Entry>> inputs = new LinkedHashMap<>();

    /** The files by identity, so that a file in several inputs is uploaded once. */
    private final Map<String, Stored> stored = new LinkedHashMap<>();

    private long bytes;
    private int entries;

    private record Stored(InputFile file, int number, long offset) {}

    /**
     * Lists a local file, directory or glob, and adds its files without reading them.
     *
     * @return the path by which the job names the input
     * @throws StorageException if the input is missing or unreadable, or the upload would exceed its limits
     */
    public String add(String pattern, String displayAs) throws StorageException {
        List<Entry> listed = new ArrayList<>();
        LocalStorage local = LocalStorage.INSTANCE;
        for (InputFile file : TableTypes.attach(local, local.list(pattern, displayAs))) {
            Stored place = stored.get(file.identity());
            if (place == null) {
                place = new Stored(file, stored.size(), bytes);
                stored.put(file.identity(), place);
                bytes += file.length();
            }
            listed.add(new Entry(
                    PREFIX + file.path(),
                    file.displayName(),
                    place.number,
                    place.offset,
                    place.file.length(),
                    file.types()));
        }
        entries += listed.size();
        if (bytes > MAX_BYTES || entries > MAX_FILES) {
            throw StorageException.permanent("With this input, the job would upload " + entries + " files of " + bytes
                    + " bytes, and the limit is " + MAX_FILES + " files of " + (MAX_BYTES >> 20)
                    + " MiB together: copy it to storage that all workers share.");
        }
        inputs.put(new Input(PREFIX + pattern, displayAs), listed);
        return PREFIX + pattern;
    }

    /** Returns the total size of the added files in bytes. */
    public long bytes() {
        return bytes;
    }

    /**
     * Reads all added files and returns the two artifacts: the content, then the index.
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
            int done = opened.readFully(0, into, offset, (int) file.length());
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
                String types = "";
                for (Entry entry : input.getValue()) {
                    out.writeUTF(entry.path);
                    out.writeUTF(entry.displayName);
                    out.writeInt(entry.number);
                    out.writeLong(entry.offset);
                    out.writeLong(entry.length);
                    TableTypes.write(entry.types, types, out);
                    types = entry.types;
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return index.toByteArray();
    }

    /** Reads an index. The index is untrusted, so its counts are never used to size an allocation. */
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
                String previous = listed.isEmpty() ? "" : listed.get(listed.size() - 1).types;
                listed.add(new Entry(
                        in.readUTF(),
                        in.readUTF(),
                        in.readInt(),
                        in.readLong(),
                        in.readLong(),
                        TableTypes.read(previous, in)));
            }
        }
        return inputs;
    }
}
