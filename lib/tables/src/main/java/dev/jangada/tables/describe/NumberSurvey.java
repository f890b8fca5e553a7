package dev.jangada.tables.describe;

import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.model.DetectedValues;
import dev.jangada.tables.model.DetectedValues.Numeral;
import dev.jangada.tables.model.NumberText;
import dev.jangada.tables.model.Shape;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Collects the numbers among the texts of a column, both as they are with a decimal point and with a decimal comma.
 * Owned by one thread.
 */
final class NumberSurvey {
    /** Amounts of money have at most this many digits after the point. Measurements have more, or an exponent. */
    private static final int AMOUNT_SCALE = 4;

    static final int MAX_SQL_DIGITS = 38;

    /** The precisions that fit into a long, that Spark and DuckDB support, and that we support. */
    private static final List<Integer> PRECISIONS = List.of(18, MAX_SQL_DIGITS, 500);

    /** This many of the first fractions in each file are searched for two spellings of one number. */
    private static final int MAX_SPELLINGS = 1_024;

    /** A plus sign before this many digits starts a telephone number. */
    private static final int TELEPHONE_DIGITS = 8;

    /** The numbers without a point or a comma, and the others in both readings. */
    private final Digits unmarked = new Digits();

    private final Digits withPoint = new Digits();
    private final Digits withComma = new Digits();

    /** A text for each unit. A third unit would show nothing more. */
    private final Map<String, String> units = new LinkedHashMap<>();

    private final Set<String> fractions = new HashSet<>();
    private int addedFractions;
    private List<String> twoSpellings = List.of();
    private long count;
    private long marked;
    private long inParentheses;
    private long withPlus;
    private long wholeCodes;
    private String code = "";
    private String exponentCode = "";
    private long exponentCodes;
    private boolean hasSignOrFraction;
    private int shortest = Integer.MAX_VALUE;
    private int longest;
    private boolean isPlain = true;
    private boolean hasComma;
    private char grouping;
    private String example = "";
    private String markedExample = "";
    private String notWithPoint = "";
    private String notWithComma = "";

    /** What hints that a separator before three digits groups them: 950 beside 1.200 is not how fractions print. */
    private boolean hasBareNumber;

    private boolean hasBareHundreds;
    private boolean hasFinalZero;
    private boolean hasFraction;
    private boolean hasBareTenThousands;

    /** What the numbers of one reading need. */
    private static final class Digits {
        long count;
        boolean isLong = true;
        boolean isDouble = true;
        boolean isFinite = true;
        boolean hasExponent;
        int whole;
        int scale;

        void add(Numeral numeral, String text) {
            count++;
            hasExponent |= numeral.hasExponent();
            isLong = isLong && numeral.isLong(text);
            isDouble = isDouble && numeral.isDouble(text);
            BigDecimal scaled = numeral.hasExponent() ? new BigDecimal(text) : null;
            whole = Math.max(whole, scaled == null ? numeral.wholeDigits() : scaled.precision() - scaled.scale());
            scale = Math.max(scale, scaled == null ? numeral.scale() : scaled.scale());
        }

        Digits addAll(Digits other) {
            count += other.count;
            isLong &= other.isLong;
            isDouble &= other.isDouble;
            isFinite &= other.isFinite;
            hasExponent |= other.hasExponent;
            whole = Math.max(whole, other.whole);
            scale = Math.max(scale, other.scale);
            return this;
        }
    }

    /** Adds a text if it is a number as programs write it. */
    boolean addPlain(String text) {
        Numeral numeral = DetectedValues.numeral(text);
        if (numeral == null) {
            boolean isNotFinite = DetectedValues.isNotFinite(text);
            if (isNotFinite) {
                unmarked.isLong = false;
                unmarked.isFinite = false;
                unmarked.count++;
                count(text);
            }
            return isNotFinite;
        }
        count(text);
        hasSignOrFraction |= numeral.hasPoint() || text.charAt(0) == '-';
        if (!numeral.hasPoint()) {
            addUnmarked(numeral, text);
            return true;
        }
        withPoint.add(numeral, text);
        boolean mayBeGrouped = numeral.scale() == 3
                && numeral.wholeDigits() >= 1
                && numeral.wholeDigits() <= 3
                && !numeral.hasExponent();
        addMarked(text, true, mayBeGrouped && add(withComma, text.replace(".", "")));
        if (addedFractions++ < MAX_SPELLINGS) {
            fractions.add(text);
        }
        return true;
    }

    /** Adds a text that is not plain, if it is a number in any other notation. */
    boolean addOther(String text) {
        NumberText number = NumberText.of(text);
        String point = number == null ? null : number.plain('.');
        String comma = number == null ? null : number.plain(',');
        if (number == null || (point == null && comma == null)) {
            return false;
        }
        count(text);
        isPlain = false;
        hasComma |= text.indexOf(',') >= 0;
        boolean isWhole = !number.hasPointOrComma();
        boolean hasPlus = number.sign() == NumberText.Sign.PLUS;
        withPlus += hasPlus && isWhole && number.unit().isEmpty() ? 1 : 0;
        inParentheses += number.sign() == NumberText.Sign.PARENTHESES ? 1 : 0;
        hasSignOrFraction |= !isWhole || number.sign() == NumberText.Sign.MINUS;
        if (!number.unit().isEmpty() && units.size() < 2) {
            units.putIfAbsent(number.unit(), text);
        }
        String plain = point != null ? point : comma;
        Numeral numeral = DetectedValues.numeral(String.valueOf(plain));
        if (numeral == null || (hasPlus && isWhole && numeral.wholeDigits() >= TELEPHONE_DIGITS)) {
            code = code.isEmpty() ? text : code;
            wholeCodes += isWhole ? 1 : 0;
        }
        for (int i = 0; i < number.digits().length(); i++) {
            char next = number.digits().charAt(i);
            grouping = next == ' ' || next == '\'' || next > 0x7f ? next : grouping;
        }
        if (!isWhole) {
            addMarked(text, add(withPoint, point), add(withComma, comma));
        } else if (numeral != null) {
            addUnmarked(numeral, String.valueOf(plain));
        } else {
            unmarked.count++;
        }
        return true;
    }

    private void count(String text) {
        example = count++ == 0 ? text : example;
        shortest = Math.min(shortest, text.length());
        longest = Math.max(longest, text.length());
    }

    private static boolean add(Digits digits, @Nullable String plain) {
        Numeral numeral = plain == null ? null : DetectedValues.numeral(plain);
        if (plain != null && numeral != null) {
            digits.add(numeral, plain);
        } else if (plain != null) {
            digits.count++; // It has a leading zero.
        }
        return plain != null;
    }

    private void addUnmarked(Numeral numeral, String text) {
        unmarked.add(numeral, text);
        if (!numeral.hasExponent()) {
            hasBareNumber |= numeral.wholeDigits() > 0;
            hasBareHundreds |= numeral.wholeDigits() == 3;
            hasBareTenThousands |= numeral.wholeDigits() > 4; // Spanish and Polish do not group four digits.
        } else if (text.indexOf('-') < 0 && text.indexOf('+') < 0) {
            // Programs write an exponent with a sign, or after a fraction.
            exponentCode = text;
            exponentCodes++;
        } else {
            hasSignOrFraction = true;
        }
    }

    private void addMarked(String text, boolean fitsPoint, boolean fitsComma) {
        markedExample = marked++ == 0 ? text : markedExample;
        notWithPoint = fitsPoint || !notWithPoint.isEmpty() ? notWithPoint : text;
        notWithComma = fitsComma || !notWithComma.isEmpty() ? notWithComma : text;
        if (fitsPoint && fitsComma) {
            int group = Math.max(text.indexOf('.'), text.indexOf(',')) + 1;
            hasFinalZero |= text.startsWith("0", group + 2);
            hasFraction |= !text.startsWith("000", group);
        }
    }

    /** Ends a file. The next may come from a program that prints the same numbers with other zeros. */
    void endFile() {
        for (String text : fractions) {
            for (int end = text.length(); text.charAt(end - 1) == '0' && text.charAt(end - 2) != '.'; end--) {
                String shorter = text.substring(0, end - 1);
                // Zero is no code, and programs often print it in another way than other numbers.
                if (twoSpellings.isEmpty() && fractions.contains(shorter) && text.matches("[0.]*[1-9][0-9.]*")) {
                    twoSpellings = List.of(shorter, text);
                }
            }
        }
        fractions.clear();
        addedFractions = 0;
    }

    /** Adds the plain numbers of another survey. */
    void addAll(NumberSurvey other) {
        count += other.count;
        marked += other.marked;
        unmarked.addAll(other.unmarked);
        withPoint.addAll(other.withPoint);
    }

    long count() {
        return count;
    }

    /** Returns how many texts are numbers with a decimal separator. */
    long count(char separator) {
        return unmarked.count + (separator == '.' ? withPoint : withComma).count;
    }

    String example() {
        return example;
    }

    /** Returns the first text with a point or a comma, or an empty string. */
    String markedExample() {
        return markedExample;
    }

    /** Returns a number that cannot have a decimal separator, or an empty string. */
    String misfit(char separator) {
        return separator == '.' ? notWithPoint : notWithComma;
    }

    /** Returns the decimal separator that more numbers allow than the other, if there is one. */
    Optional<Character> shownSeparator() {
        return withPoint.count == withComma.count
                ? Optional.empty()
                : Optional.of(withPoint.count > withComma.count ? '.' : ',');
    }

    /** Returns whether the numbers without a separator hint that the others are thousands. */
    boolean mayBeThousands() {
        return !hasBareTenThousands && (hasBareHundreds || (hasBareNumber && hasFinalZero));
    }

    /** Returns whether they leave little doubt about it. */
    boolean areLikeThousands() {
        return !hasBareTenThousands && hasBareHundreds && hasFinalZero;
    }

    /** Returns whether a number that allows both readings is whole in only one of them. */
    boolean hasFraction() {
        return hasFraction;
    }

    boolean hasBareTenThousands() {
        return hasBareTenThousands;
    }

    /** Returns whether all numbers are written as programs write them. */
    boolean isPlain() {
        return isPlain;
    }

    /** Returns whether any number has a unit, groups of digits or a decimal separator that programs do not write. */
    boolean hasNotation(char separator) {
        return !units.isEmpty() || grouping != 0 || inParentheses > 0 || (separator == ',' ? marked > 0 : hasComma);
    }

    /** Returns a text for each of the first two units. */
    Map<String, String> units() {
        return units;
    }

    /** Returns the space or the apostrophe between groups of digits, or 0. */
    char grouping() {
        return grouping;
    }

    /** Returns two texts that are the same number, or an empty list. */
    List<String> twoSpellings() {
        return twoSpellings;
    }

    /** Returns a text that a number would not keep, such as 007, or an empty string. */
    String code() {
        return !code.isEmpty() ? code : hasSignOrFraction ? "" : exponentCode;
    }

    /** Returns whether the column as a whole is one of codes, as with postal codes and telephone numbers. */
    boolean areCodes() {
        long codes = wholeCodes + (hasSignOrFraction ? 0 : exponentCodes);
        return (count > 0 && withPlus == count) || (!code().isEmpty() && (shortest == longest || 5 * codes >= count));
    }

    /** Returns whether no number has more than two characters, so that a leading zero may only be padding. */
    boolean areShort() {
        return longest <= 2;
    }

    /** Returns whether all numbers have the layout of an identifier or a remark, such as 123 456 789 or (1995). */
    boolean mayBeLabels() {
        boolean hasThreeGroups = shortest == longest && example.matches("[0-9]{3}([ .][0-9]{3}){2,}");
        return hasThreeGroups || (inParentheses == count && units.isEmpty() && marked == 0);
    }

    /**
     * Returns the type that holds all numbers, or empty if there is none.
     *
     * @param proposes whether the type is for a record class, in which amounts are exact
     */
    Optional<Shape.Scalar> type(char separator, boolean proposes) {
        Digits all = new Digits().addAll(unmarked).addAll(separator == '.' ? withPoint : withComma);
        int digits = all.whole + all.scale;
        if (all.isLong
                || (all.isDouble && (!proposes || !all.isFinite || all.hasExponent || all.scale > AMOUNT_SCALE))) {
            return Optional.of(Shape.Scalar.of(all.isLong ? Primitive.LONG : Primitive.DOUBLE));
        } else if (!all.isFinite || digits > PRECISIONS.get(proposes ? 2 : 1)) {
            return Optional.empty();
        }
        // Three spare digits leave room for larger values in other files.
        int precision =
                proposes && digits + 3 <= PRECISIONS.get(0) ? PRECISIONS.get(0) : Math.max(digits, PRECISIONS.get(1));
        return Optional.of(new Shape.Scalar(Primitive.DECIMAL, Map.of(), precision, all.scale));
    }
}
