package dev.jangada.s3server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URLDecoder;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An HTTP request to an S3 server, with the bucket in its path. Immutable. */
final class S3Request {

    private static final int LONGEST_HEAD = 64 << 10;

    /** The request line and the headers, without the blank line. */
    private final String head;

    /** The body as it was sent. */
    private final byte[] body;

    private S3Request(String head, byte[] body) {
        this.head = head;
        this.body = body;
    }

    /** Reads a request. A client that waits for permission to send the body gets it on {@code out}. */
    static S3Request read(InputStream in, OutputStream out) throws IOException {
        String head = through(in, "\r\n\r\n");
        head = head.substring(0, head.length() - 2);
        if (header(head, "expect").isPresent()) {
            out.write("HTTP/1.1 100 Continue\r\n\r\n".getBytes(UTF_8));
        }
        return new S3Request(
                head,
                header(head, "transfer-encoding").isPresent()
                        ? chunks(in)
                        : in.readNBytes(
                                Integer.parseInt(header(head, "content-length").orElse("0"))));
    }

    private static byte[] chunks(InputStream in) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        for (int length = -1; length != 0; ) {
            String line = through(in, "\r\n");
            length = Integer.parseInt(line.strip(), 16);
            body.write(line.getBytes(UTF_8));
            body.write(in.readNBytes(length + 2));
        }
        return body.toByteArray();
    }

    private static String through(InputStream in, String end) throws IOException {
        StringBuilder text = new StringBuilder();
        while (text.indexOf(end, text.length() - end.length()) < 0) {
            int next = in.read();
            if (next < 0 || text.length() == LONGEST_HEAD) {
                throw new IOException("not an HTTP request");
            }
            text.append((char) next);
        }
        return text.toString();
    }

    /** Writes the request as the only one of its connection. */
    void write(OutputStream out) throws IOException {
        out.write((head.replaceAll("(?im)^connection:.*\r\n", "") + S3Gateway.CLOSE).getBytes(UTF_8));
        out.write(body);
    }

    /** Returns the request line, such as {@code GET /bucket/key HTTP/1.1}. */
    String line() {
        return head.substring(0, head.indexOf('\r'));
    }

    String method() {
        return head.substring(0, head.indexOf(' '));
    }

    private String target() {
        return line().split(" ", -1)[1];
    }

    /** Returns the decoded {@code /bucket/key}. */
    String path() {
        return decoded(target().split("\\?", -1)[0]);
    }

    /** Returns the decoded key, which is empty in a request for a bucket. */
    String key() {
        String[] names = path().split("/", 3);
        return names.length < 3 ? "" : names[2];
    }

    Optional<String> parameter(String name) {
        Matcher found = Pattern.compile("[?&]" + name + "(?:=([^&]*))?(?:&|$)").matcher(target());
        return found.find() ? Optional.of(found.group(1) == null ? "" : decoded(found.group(1))) : Optional.empty();
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), UTF_8);
    }

    Optional<String> header(String name) {
        return header(head, name);
    }

    /** Returns a header of a request or a response. */
    static Optional<String> header(String head, String name) {
        Matcher found = Pattern.compile("(?im)^" + name + ": *(.*)$").matcher(head);
        return found.find() ? Optional.of(found.group(1)) : Optional.empty();
    }

    /** Returns the length of the content, without the signatures of its chunks. */
    long length() {
        return header("x-amz-decoded-content-length").map(Long::parseLong).orElse((long) body.length);
    }

    String text() {
        return new String(body, UTF_8);
    }
}
