package dev.jangada.storage;

import java.util.List;

/**
 * The result of reading and checking every byte of a published output.
 *
 * @param job the job that wrote the output
 * @param parts the number of parts in the manifest
 * @param records the total number of records, according to the manifest, without rejected ones
 * @param bytes the total size, according to the manifest
 * @param damages one message per problem, each naming a file; empty if the output is intact
 */
public record OutputVerification(String job, int parts, long records, long bytes, List<String> damages) {

    /** Copies the list. */
    public OutputVerification {
        damages = List.copyOf(damages);
    }

    /** Returns whether the output is exactly as it was published. */
    public boolean isIntact() {
        return damages.isEmpty();
    }
}
