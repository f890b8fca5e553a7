package dev.jangada.storage.s3.client;

import java.util.List;

/**
 * A multipart upload that has not been completed, so its object is not visible yet.
 *
 * @param location the object that the upload will become
 * @param id the store's upload id
 * @param etags the ETags of the uploaded chunks, in order; empty if the content is sent on completion
 * @param content a summary of the uploaded data
 */
public record OpenUpload(S3Location location, String id, List<String> etags, Content content) {

    /**
     * A summary of uploaded data.
     *
     * @param records the number of records
     * @param bytes the length in bytes
     * @param crc32c the CRC32C of the data
     */
    public record Content(long records, long bytes, int crc32c) {
        static final Content NONE = new Content(0, 0, 0);
    }

    /** Copies the list. */
    public OpenUpload {
        etags = List.copyOf(etags);
    }
}
