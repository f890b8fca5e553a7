package dev.jangada.s3server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Enforces the rules of Amazon S3 that the servers of the tests lack. They are those of the User Guide's page on
 * conditional writes, and of the API reference for each operation. Where these leave a choice, the rule is the one that
 * is harder for a client. Requests that change one key run one at a time, so conditions are atomic. Thread-safe.
 */
final class S3Rules {

    private static final int LONGEST_KEY_BYTES = 1_024;
    private static final int MAX_PARTS = 10_000;
    private static final int SMALLEST_PART_BYTES = 5 << 20;
    private static final int MAX_DELETED_KEYS = 1_000;

    /** The last thing that happened to the key of an upload after the upload began. */
    private enum Change {
        NONE,
        WRITTEN,
        DELETED
    }

    private record Part(long bytes, String etag) {}

    /** An open upload. Its own lock guards its parts, and the lock of its path guards its change. */
    private static final class Upload {
        final Map<Integer, Part> parts = new HashMap<>();
        Change change = Change.NONE;
    }

    /** The open uploads of each path, by id. The inner map is the lock of the path. */
    private final Map<String, Map<String, Upload>> uploads = new ConcurrentHashMap<>();

    /** The paths of the objects that were written through this instance, and still exist. */
    private final Set<String> objects = ConcurrentHashMap.newKeySet();

    /** Returns the response to a request, which is the server's unless a rule refuses the request. */
    byte[] answer(S3Request request, Callable<byte[]> server) throws Exception {
        if (request.key().getBytes(UTF_8).length > LONGEST_KEY_BYTES) {
            return error(request, 400, "KeyTooLongError");
        } else if (request.path().startsWith("/" + S3Server.REQUESTER_PAYS)
                && request.header("x-amz-request-payer").isEmpty()) {
            return error(request, 403, "AccessDenied");
        } else if (request.parameter("delete").isPresent()) {
            return deleteObjects(request, server);
        } else if (request.key().isEmpty() || Set.of("GET", "HEAD").contains(request.method())) {
            return server.call();
        }
        Map<String, Upload> open = open(request.path());
        Optional<String> id = request.parameter("uploadId");
        if (id.isPresent() && request.method().equals("PUT")) {
            return uploadPart(request, open.get(id.get()), server);
        }
        synchronized (open) {
            if (request.parameter("uploads").isPresent()) {
                byte[] response = server.call();
                elements(new String(response, UTF_8), "UploadId").forEach(begun -> open.put(begun, new Upload()));
                return response;
            }
            return id.isPresent() ? endUpload(request, id.get(), server) : change(request, server);
        }
    }

    private Map<String, Upload> open(String path) {
        return uploads.computeIfAbsent(path, unused -> new ConcurrentHashMap<>());
    }

    private static byte[] uploadPart(S3Request request, @Nullable Upload upload, Callable<byte[]> server)
            throws Exception {
        int number = Integer.parseInt(request.parameter("partNumber").orElse("0"));
        if (upload == null) {
            return error(request, 404, "NoSuchUpload");
        } else if (number < 1 || number > MAX_PARTS) {
            return error(request, 400, "InvalidArgument");
        }
        synchronized (upload) { // An upload does not end while the server stores one of its parts.
            byte[] response = server.call();
            if (status(response) == 200) {
                String text = new String(response, UTF_8);
                Optional<String> etag = S3Request.header(text, "etag");
                upload.parts.put(
                        number,
                        etag.isPresent()
                                ? new Part(request.length(), bare(etag.get()))
                                : new Part(
                                        SMALLEST_PART_BYTES,
                                        bare(elements(text, "ETag").get(0)))); // A copy
            }
            return response;
        }
    }

    private byte[] endUpload(S3Request request, String id, Callable<byte[]> server) throws Exception {
        Map<String, Upload> open = open(request.path());
        Upload upload = open.get(id);
        if (upload == null) {
            return error(request, 404, "NoSuchUpload");
        }
        synchronized (upload) {
            boolean isAbort = request.method().equals("DELETE");
            Optional<byte[]> refusal = isAbort ? Optional.empty() : refusal(request, upload);
            if (refusal.isPresent()) {
                return refusal.get();
            }
            byte[] response = isAbort ? server.call() : change(request, server);
            if (isSuccess(response)) {
                open.remove(id);
            }
            return response;
        }
    }

    /** Returns the response to a completion that breaks a rule. */
    private static Optional<byte[]> refusal(S3Request request, Upload upload) {
        List<String> listed = elements(request.text(), "Part");
        int before = 0;
        for (int i = 0; i < listed.size(); i++) {
            int number = Integer.parseInt(elements(listed.get(i), "PartNumber").get(0));
            Part part = upload.parts.get(number);
            if (number <= before) {
                return Optional.of(error(request, 400, "InvalidPartOrder"));
            } else if (part == null
                    || !part.etag().equals(bare(elements(listed.get(i), "ETag").get(0)))) {
                return Optional.of(error(request, 400, "InvalidPart"));
            } else if (i < listed.size() - 1 && part.bytes() < SMALLEST_PART_BYTES) {
                return Optional.of(error(request, 400, "EntityTooSmall"));
            }
            before = number;
        }
        boolean replaces = request.header("if-match").isPresent();
        if (listed.isEmpty()) {
            return Optional.of(error(request, 400, "MalformedXML"));
        } else if (!replaces && request.header("if-none-match").isEmpty()) {
            return Optional.empty();
        }
        return switch (upload.change) {
            case NONE -> Optional.empty();
            case WRITTEN -> Optional.of(error(request, 412, "PreconditionFailed"));
            case DELETED ->
                Optional.of(
                        replaces
                                ? error(request, 404, "NoSuchKey")
                                : error(request, 409, "ConditionalRequestConflict"));
        };
    }

    /** Forwards a request that writes or deletes an object. */
    private byte[] change(S3Request request, Callable<byte[]> server) throws Exception {
        byte[] response = server.call();
        if (isSuccess(response)) {
            note(request.path(), request.method().equals("DELETE") ? Change.DELETED : Change.WRITTEN);
        }
        boolean isMissing =
                status(response) == 412 && request.header("if-match").isPresent() && !objects.contains(request.path());
        return isMissing ? error(request, 404, "NoSuchKey") : response;
    }

    private byte[] deleteObjects(S3Request request, Callable<byte[]> server) throws Exception {
        List<String> keys = elements(request.text(), "Key");
        if (keys.size() > MAX_DELETED_KEYS) {
            return error(request, 400, "MalformedXML");
        }
        byte[] response = server.call();
        if (isSuccess(response)) {
            keys.forEach(key -> note(request.path().replaceFirst("/?$", "/") + key, Change.DELETED));
        }
        return response;
    }

    private void note(String path, Change change) {
        Map<String, Upload> open = open(path);
        synchronized (open) {
            open.values().forEach(upload -> upload.change = change);
            if (change == Change.DELETED) {
                objects.remove(path);
            } else {
                objects.add(path);
            }
        }
    }

    /** A completion can fail after its status is sent. */
    private static boolean isSuccess(byte[] response) {
        return status(response) / 100 == 2 && !new String(response, UTF_8).contains("<Error>");
    }

    private static int status(byte[] response) {
        return Integer.parseInt(new String(response, "HTTP/1.1 ".length(), 3, UTF_8));
    }

    private static List<String> elements(String xml, String name) {
        return Pattern.compile("(?s)<" + name + ">(.*?)</" + name + ">")
                .matcher(xml)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    private static String bare(String etag) {
        return etag.replaceAll("\"|&quot;|&#34;", "");
    }

    private static byte[] error(S3Request request, int status, String code) {
        return S3Gateway.error(request.line(), status, code, "");
    }
}
