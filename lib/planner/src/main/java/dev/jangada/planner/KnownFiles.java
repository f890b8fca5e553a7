package dev.jangada.planner;

import dev.jangada.planner.PlanIdentity.Part;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Short hashes of the classes and resources of a job. They only name the one that has changed, so no result depends on
 * them.
 */
record KnownFiles(List<Short> hashes) {
    /** Each takes two bytes of the replicated state. */
    private static final int MAX_FILES = 512;

    static KnownFiles of(PlanIdentity identity) {
        Stream<Part> ofOperators = IntStream.range(
                        0, identity.code().operators().size())
                .mapToObj(identity::classesOf)
                .flatMap(List::stream);
        return new KnownFiles(Stream.concat(identity.sharedFiles().stream(), ofOperators)
                .distinct()
                .limit(MAX_FILES)
                .map(KnownFiles::hash)
                .toList());
    }

    private static short hash(Part file) {
        return (short) PlanIdentity.hash(file.hash());
    }

    /** Names the first of some files that is new or has changed. A full list may lack one that has not. */
    Optional<String> firstNew(List<Part> files) {
        return files.stream()
                .filter(file -> hashes.size() < MAX_FILES && !hashes.contains(hash(file)))
                .map(Part::subject)
                .findFirst();
    }

    void write(DataOutputStream out) throws IOException {
        out.writeShort(hashes.size());
        for (short hash : hashes) {
            out.writeShort(hash);
        }
    }

    static KnownFiles read(DataInputStream in) throws IOException {
        List<Short> hashes = new ArrayList<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            hashes.add(in.readShort());
        }
        return new KnownFiles(hashes);
    }
}
