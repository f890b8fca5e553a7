package dev.jangada.security;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;

/**
 * Writes the subset of ASN.1 DER (X.690) that certificates need. The JDK can parse certificates but has no API to
 * create them.
 */
final class Der {
    static final byte[] TRUE = {1, 1, -1};

    private Der() {}

    static byte[] of(int tag, byte[]... parts) {
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        int lengthBytes = Math.max(1, (Integer.SIZE - Integer.numberOfLeadingZeros(length) + 7) / 8);
        if (length > 0x7f) {
            out.write(0x80 | lengthBytes);
        }
        for (int i = lengthBytes - 1; i >= 0; i--) {
            out.write(length >>> (8 * i));
        }
        Arrays.stream(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }

    static byte[] sequence(byte[]... parts) {
        return of(0x30, parts);
    }

    static byte[] integer(BigInteger value) {
        return of(0x02, value.toByteArray());
    }

    /** Encodes an object identifier, given its content bytes in hex. */
    static byte[] oid(String hex) {
        return of(0x06, HexFormat.of().parseHex(hex));
    }

    /** Encodes a time. Years up to 2049 have two digits (RFC 5280, section 4.1.2.5). */
    static byte[] time(Instant instant) {
        String text =
                DateTimeFormatter.ofPattern("yyyyMMddHHmmss'Z'", Locale.ROOT).format(instant.atOffset(ZoneOffset.UTC));
        boolean isEarly = text.compareTo("2050") < 0;
        return of(isEarly ? 0x17 : 0x18, text.substring(isEarly ? 2 : 0).getBytes(StandardCharsets.US_ASCII));
    }
}
