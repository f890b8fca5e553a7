package dev.jangada.storage.s3.client;

import java.util.List;

/**
 * An upload that is not complete: nobody sees an object yet.
 *
 * @param location the object that it becomes
 * @param id the store's name for it
 * @param etags those of its parts, in order; empty if its content comes when it is completed
 * @param content what was uploaded
 */
public record OpenUpload(S3Location location, String id, List<String> etags, Content content) {

    /**
     * Describes what was uploaded.
     *
     * @param records how many records it holds
     * @param bytes its length
     * @param crc32c the CRC32C of its bytes
     */
    public record Content(long records, long bytes, int crc32c) {
        static final Content NONE = new Content(0, 0, 0);
    }

    /** Copies the list. */
    public OpenUpload {
        etags = List.copyOf(etags);
    }
}
