package dev.jangada.common;

import java.math.BigInteger;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the sizes that users write on a command line, and formats the sizes that they read. */
public final class ByteSizes {
    private static final Pattern SIZE = Pattern.compile("(\\d{1,19}) ?(?:([kmgt])(ib|b)?|b)?");

    private static final String UNITS = " kMGTPE";

    private ByteSizes() {}

    /** Formats a size in decimal units with two or three digits, such as {@code 1.2 MB}. */
    public static String format(long bytes) {
        if (bytes < 1000) {
            return bytes + (bytes == 1 ? " byte" : " bytes");
        }
        double value = bytes;
        int unit = 0;
        for (; value >= 999.5; unit++) {
            value /= 1000;
        }
        return String.format(Locale.ROOT, value < 9.95 ? "%.1f %cB" : "%.0f %cB", value, UNITS.charAt(unit));
    }

    /**
     * Returns the number of bytes in a size. The units kB to TB are powers of 1000. The units KiB to TiB, and their
     * first letters alone, are powers of 1024. Case is ignored.
     *
     * @param option the name of the option, for the error message
     * @throws IllegalArgumentException if the text is not a positive size that fits into a long
     */
    public static long parse(String option, String text) {
        Matcher size = SIZE.matcher(text.toLowerCase(Locale.ROOT));
        if (size.matches()) {
            int power = size.group(2) == null ? 0 : "kmgt".indexOf(size.group(2)) + 1;
            BigInteger unit =
                    BigInteger.valueOf("b".equals(size.group(3)) ? 1000 : 1024).pow(power);
            BigInteger bytes = new BigInteger(size.group(1)).multiply(unit);
            if (bytes.signum() > 0 && bytes.bitLength() < Long.SIZE) {
                return bytes.longValue();
            }
        }
        throw new IllegalArgumentException(
                option + " must be a positive whole number with a unit, such as 256MiB or 2GB, not '" + text + "'");
    }
}
