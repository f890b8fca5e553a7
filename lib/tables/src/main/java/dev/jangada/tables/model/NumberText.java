package dev.jangada.tables.model;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A number as people write it, such as {@code (1,200.50)}, {@code -1.200,50 EUR} or {@code 12%}. It does not say
 * whether a point or a comma is the decimal separator.
 *
 * @param sign how the sign is written
 * @param digits the digits with their separators and their exponent
 * @param unit a currency, a percent sign or an empty string
 */
public record NumberText(Sign sign, String digits, String unit) {
    private static final int MAX_LENGTH = 1_000;

    /** A few letters before digits are usually part of a code, so only the common currencies have a name here. */
    private static final String UNIT = "([A-Z]{0,3}\\p{Sc}|USD|EUR|GBP|JPY|CHF|BRL|CAD|AUD|NZD|CNY|INR|MXN|SEK|NOK|DKK"
            + "|PLN|CZK|HUF|ZAR|kr\\.?|Fr\\.|Rs\\.?|z\u0142|K\u010d|\u5186|\u5143|%)";

    private static final String SIGN = "([-+\u2212\u2013(])";

    /** The groups are a sign, a unit, a sign, the digits, a sign, a unit and a sign. */
    private static final Pattern PARTS = Pattern.compile(SIGN + "?\\h*+" + UNIT + "?\\h*+" + SIGN + "?\\h*+"
            + "([.,]?[0-9]++(?:[.,'\u2019\\h][0-9]++){0,20}(?:[eE][-+]?[0-9]{1,3})?)\\h*+([-)])?\\h*+" + UNIT
            + "?\\h*+([-)])?");

    /** Prices in German and Dutch end like 12,- if they are whole. */
    private static final Pattern NO_CENTS = Pattern.compile("(?<=[0-9][.,])--?");

    /** The accounting format of spreadsheets shows zero as a dash with the currency. */
    private static final Pattern DASH_FOR_ZERO =
            Pattern.compile("(?!.*%)(?:" + UNIT + "\\h*+[-\u2013\u2014]|[-\u2013\u2014]\\h*+" + UNIT + ")");

    /** 192.168.100.200 is an address, and no number of billions. */
    private static final Pattern ADDRESS = Pattern.compile("[12]?[0-9]{1,2}(\\.[12][0-9]{2}){3}");

    /** How a sign is written. */
    public enum Sign {
        NONE,
        PLUS,
        MINUS,
        /** A negative amount in accounting. */
        PARENTHESES
    }

    /** Returns the parts of a text without padding, or null if it is no number in any notation. */
    public static @Nullable NumberText of(String given) {
        String text = given.indexOf('-') > 1 ? NO_CENTS.matcher(given).replaceFirst("00") : given;
        Matcher parts = PARTS.matcher(text);
        if (text.length() > MAX_LENGTH) {
            return null;
        } else if (!parts.matches()) {
            Matcher zero = DASH_FOR_ZERO.matcher(text);
            return zero.matches() ? new NumberText(Sign.NONE, "0", group(zero, 1) + group(zero, 2)) : null;
        } else if ((parts.group(2) != null && parts.group(6) != null)
                || (parts.group(4).length() >= "1.100.100.100".length()
                        && ADDRESS.matcher(text).matches())) {
            return null;
        }
        String digits = parts.group(4);
        Sign sign = switch (group(parts, 1) + group(parts, 3) + "0" + group(parts, 5) + group(parts, 7)) {
            case "0" -> Sign.NONE;
            case "+0" -> Sign.PLUS;
            case "-0", "\u22120", "\u20130", "0-" -> Sign.MINUS;
            case "(0)" -> Sign.PARENTHESES;
            default -> null;
        };
        // SAP writes 12,50-, but 2- is a grade or an open range.
        boolean isGrade = text.endsWith("-") && digits.chars().allMatch(Markers::isDigit);
        return sign == null || isGrade ? null : new NumberText(sign, digits, group(parts, 2) + group(parts, 6));
    }

    private static String group(Matcher parts, int index) {
        return parts.start(index) < 0 ? "" : parts.group(index);
    }

    /** Returns whether the value depends on which of the point and the comma is the decimal separator. */
    public boolean hasPointOrComma() {
        return digits.indexOf('.') >= 0 || digits.indexOf(',') >= 0;
    }

    /**
     * Returns the number as programs write it, such as {@code -1200.50}, or null if it cannot have this decimal
     * separator. Any other separator must stand between groups of three digits, or of two as in India.
     */
    public @Nullable String plain(char decimalSeparator) {
        StringBuilder plain = new StringBuilder(sign == Sign.MINUS || sign == Sign.PARENTHESES ? "-" : "");
        char grouping = 0;
        int run = 0;
        int at = 0;
        for (; at < digits.length() && digits.charAt(at) != decimalSeparator; at++) {
            char next = digits.charAt(at);
            if (Markers.isDigit(next)) {
                plain.append(next);
                run++;
            } else if (next == 'e' || next == 'E') {
                break;
            } else if (grouping == 0
                    ? run >= 1 && run <= 3 && digits.charAt(0) != '0'
                    : next == grouping && (run == 3 || (run == 2 && next == ','))) {
                grouping = next;
                run = 0;
            } else {
                return null;
            }
        }
        if (grouping != 0 && (run != 3 || digits.indexOf('e') >= 0 || digits.indexOf('E') >= 0)) {
            return null;
        } else if (at < digits.length() && digits.charAt(at) == decimalSeparator) {
            plain.append('.');
            at++;
        }
        for (; at < digits.length(); at++) {
            if ("0123456789eE+-".indexOf(digits.charAt(at)) < 0) {
                return null;
            }
            plain.append(digits.charAt(at));
        }
        return plain.toString();
    }
}
