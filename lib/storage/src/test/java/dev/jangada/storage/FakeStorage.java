package dev.jangada.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** A storage for {@code fake:} that has one file, and records the arguments of {@code checkDisjoint}. */
public final class FakeStorage implements StorageProvider, Storage {

    public static final FakeStorage INSTANCE = new FakeStorage();

    public final List<String> compared = new ArrayList<>();

    @Override
    public Set<String> schemes() {
        return Set.of("fake");
    }

    @Override
    public Storage storage() {
        return INSTANCE;
    }

    @Override
    public boolean isSetting(String variable) {
        return variable.startsWith("FAKE_");
    }

    @Override
    public List<InputFile> list(String pattern, String displayAs) {
        return List.of(new InputFile(pattern, displayAs, 1, 1, pattern));
    }

    @Override
    public ReadableFile open(String path) throws StorageException {
        throw StorageException.permanent("not there: " + path);
    }

    @Override
    public OutputArea output(String outputPath, JobIdentity job) throws StorageException {
        throw StorageException.permanent("read only: " + outputPath);
    }

    @Override
    public void checkDisjoint(List<String> inputs, List<InputFile> files, String output) {
        compared.addAll(inputs);
        files.forEach(file -> compared.add(file.path()));
        compared.add(output);
    }
}
