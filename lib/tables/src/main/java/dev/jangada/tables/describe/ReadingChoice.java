package dev.jangada.tables.describe;

import static dev.jangada.tables.model.TextValues.quote;

import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.common.InputNote;
import dev.jangada.tables.describe.CsvColumns.Choice;
import dev.jangada.tables.describe.CsvColumns.Habits;
import dev.jangada.tables.model.Conversions;
import dev.jangada.tables.model.DetectedValues;
import dev.jangada.tables.model.NumberText;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TimePattern;
import dev.jangada.tables.model.TimeText;
import dev.jangada.tables.model.TimeText.Order;
import dev.jangada.tables.model.TypeNames;
import dev.jangada.tables.model.ValueReading;
import dev.jangada.tables.model.ValueReading.Style;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Chooses among the readings that fit the sample of a CSV column. It uses a reading if no other is plausible. Otherwise
 * the column stays text, and has a doubt that names each reading with its option. Text is itself a reading only if the
 * column is not nearly all numbers or dates.
 *
 * @param given the decimal separator that the user has given for the column
 * @param declared the type that the user has given, with which a text that does not fit is a bad row
 */
record ReadingChoice(
        String name, TextSurvey texts, Habits habits, Optional<Character> given, Optional<Shape.Scalar> declared) {

    private static final Shape.Scalar STRING = Shape.Scalar.of(Primitive.STRING);
    private static final Choice TEXT = new Choice(STRING, ValueReading.PLAIN);

    /**
     * Returns the type and the reading.
     *
     * @param parts the choices for the files with each separator alone, if the table has several separators
     */
    Choice choose(List<ReadingChoice> parts) {
        Choice common = declared.map(this::ofDeclared).orElseGet(this::guess);
        Choice choice = doubtAboutFiles(common, parts).orElse(common);
        ValueReading reading = choice.reading();
        if (!reading.doubt().isEmpty()) {
            reading = reading.noting(InputNote.Kind.KEPT_AS_TEXT, name, "");
        } else if (choice.type().readsMarkers()) {
            for (String marker : texts.markers()) {
                if (declared.isEmpty() || !reading.isNumber(marker, declared.get())) {
                    reading = reading.noting(InputNote.Kind.MISSING_VALUE, name, marker);
                }
            }
        }
        return new Choice(choice.type(), reading);
    }

    /** Returns a doubt if a file would get its reading from files that another person or program has written. */
    private Optional<Choice> doubtAboutFiles(Choice common, List<ReadingChoice> parts) {
        Style style = common.reading().style();
        boolean hasOrder = style == Style.DAY_FIRST || style == Style.MONTH_FIRST;
        boolean isNumber = Conversions.isNumber(common.type().kind());
        for (ReadingChoice part : parts) {
            if (isNumber ? !part.sharesSeparatorOf(this) : hasOrder && !part.sharesOrderOf(this)) {
                return Optional.of(doubt(
                        "its files have different separators, and those with "
                                + quote(String.valueOf(part.habits().fieldSeparator()))
                                + " may not have the same " + (isNumber ? "decimal separator" : "order of dates")
                                + " as the others",
                        "the notation of each file with a table for each separator"));
            }
        }
        // No country writes the month first with points.
        return texts.times
                .spelledOtherwise()
                .filter(each ->
                        hasOrder && !(style == Style.DAY_FIRST && each.text().matches("[0-9]+\\..*")))
                .map(each -> doubt(
                        quote(each.text()) + " does not show whether the day or the month is first, and "
                                + quote(texts.times.onlyIn(order())) + " is in a file that spells dates otherwise",
                        "one order for all files with "
                                + habits.caller().pattern(name, each.parts().pattern(order())),
                        "the order of each file with a table for each"));
    }

    /** Returns whether these files alone would get the decimal separator of all files, or have no need for one. */
    private boolean sharesSeparatorOf(ReadingChoice all) {
        boolean isSame = decimalSeparator().equals(all.decimalSeparator());
        if (!texts.numbers.markedExample().isEmpty()) {
            return isSame;
        }
        // Rows after the sample may have a point or a comma.
        boolean isKnown = given.isPresent() || habits.decimalSeparator().isPresent() || habits.fieldSeparator() != ';';
        return habits.isComplete() || all.texts().numbers.markedExample().isEmpty() || (isSame && isKnown);
    }

    /** Returns whether these files alone would get the order of dates of all files, or have no need for one. */
    private boolean sharesOrderOf(ReadingChoice all) {
        return (!texts.times.dependsOnOrder() || order() == all.order())
                && !(texts.times.mayHaveYearFirst() && doubtAboutDates().isPresent());
    }

    private Choice ofDeclared(Shape.Scalar type) {
        if (Conversions.isNumber(type.kind())) {
            return decimalSeparator()
                    .map(separator -> new Choice(type, ofNumbers(separator)))
                    .orElseGet(this::doubtAboutSeparator);
        } else if (TimePattern.KINDS.contains(type.kind())) {
            Optional<TimePattern> pattern = texts.times.given().stream()
                    .filter(each -> each.kind() == type.kind())
                    .map(TimeSurvey.Given::pattern)
                    .findFirst()
                    .or(() -> habits.patterns().stream().findFirst().filter(any -> texts.times.count() == 0));
            return pattern.map(each -> withPattern(type, each))
                    .or(this::doubtAboutDates)
                    .orElseGet(() -> new Choice(type, ofTimes()));
        }
        return new Choice(
                type, type.kind() == Primitive.BOOLEAN ? ValueReading.of(Style.YES_OR_NO, "") : ValueReading.PLAIN);
    }

    private Choice guess() {
        if (texts.isText() || texts.count(false) == 0) {
            return TEXT;
        }
        if (!texts.times.given().isEmpty()) {
            TimeSurvey.Given first = texts.times.given().getFirst();
            return withPattern(Shape.Scalar.of(first.kind()), first.pattern());
        } else if (texts.times.withUnknownEnd() > 0
                && areNearlyAll(texts.times.withUnknownEnd() + texts.times.count())) {
            return doubt(
                    quote(texts.times.unknown()) + " is a date with a time in an unknown notation",
                    "times with a pattern such as " + habits.caller().pattern(name, "d/M/yyyy H:mm z"));
        }
        return texts.kindOfWords()
                .map(kind -> new Choice(Shape.Scalar.of(kind), ValueReading.PLAIN))
                .or(this::doubtAboutNearValues)
                .orElseGet(() -> texts.numbers.count() >= texts.times.count() ? guessNumbers() : guessTimes());
    }

    /** Returns a doubt if the column is nearly all numbers or dates only with texts such as {@code 12 kg}. */
    private Optional<Choice> doubtAboutNearValues() {
        long values = Math.max(texts.numbers.count(), texts.times.count());
        boolean varies = values > 0 || texts.words().size() > 1;
        return texts.nearValues
                .first()
                .filter(any -> varies && !areNearlyAll(values) && areNearlyAll(values + texts.nearValues.count()))
                .map(example -> doubt(
                        quote(example.text()) + " " + example.sort() + ", but would sort as text",
                        Stream.of(example.pattern())
                                .filter(pattern -> !pattern.isEmpty())
                                .map(pattern -> "the first day of each month with "
                                        + habits.caller().pattern(name, pattern))
                                .toArray(String[]::new)));
    }

    private static Choice withPattern(Shape.Scalar type, TimePattern pattern) {
        return new Choice(type, ValueReading.of(Style.PATTERN, pattern.toString()));
    }

    /** Returns whether so many texts are of one sort that the others look like mistakes or unusual markers. */
    private boolean areNearlyAll(long count) {
        long all = texts.count(false);
        int words = texts.words().size();
        return count > 0
                && (5 * count >= 4 * all || (words < TextSurvey.MAX_EXAMPLES && count > words && 4 * count >= all));
    }

    private Choice guessNumbers() {
        NumberSurvey numbers = texts.numbers;
        if (!areNearlyAll(numbers.count())) {
            return TEXT;
        } else if (numbers.areCodes() && (numbers.count() == texts.count(false) || !numbers.areShort())) {
            return new Choice(STRING, ValueReading.PLAIN.noting(InputNote.Kind.CODES, name, ""));
        }
        Optional<Character> separator = decimalSeparator();
        Optional<Shape.Scalar> type = numbers.type(separator.orElse('.'), habits.proposes());
        if (type.isEmpty()) {
            return new Choice(STRING, ValueReading.PLAIN.noting(InputNote.Kind.CODES, name, ""));
        } else if (numbers.count() < texts.count(false)) {
            return doubtAboutRest("numbers", type.get(), texts.times.kinds().values().stream());
        }
        return separator
                .map(known ->
                        doubtAboutNumbers(known, type.get()).orElseGet(() -> new Choice(type.get(), ofNumbers(known))))
                .orElseGet(this::doubtAboutSeparator);
    }

    /** Returns the decimal separator, or empty if both are plausible and give different values. */
    private Optional<Character> decimalSeparator() {
        NumberSurvey numbers = texts.numbers;
        Optional<Character> shown = numbers.shownSeparator();
        boolean isClear = shown.filter(each -> numbers.misfit(each).isEmpty()).isPresent();
        if (given.isPresent() && (declared.isPresent() || !isClear)) {
            return given; // The option of a table is for all columns, so a column may show that it is an exception.
        } else if (shown.isPresent()) {
            return shown;
        } else if (habits.isWritten() || !numbers.misfit('.').isEmpty()) {
            return Optional.of('.');
        } else if (numbers.markedExample().isEmpty()) {
            return habits.decimalSeparator().or(() -> Optional.of('.'));
        }
        // Each separator has three digits after it, as in 1.200.
        char mark = numbers.markedExample().contains(".") ? '.' : ',';
        return groupsThousands(mark)
                .or(() -> Optional.of(true).filter(any -> isWhole() && numbers.hasFraction()))
                .map(groups -> groups == (mark == '.') ? ',' : '.');
    }

    private boolean isWhole() {
        return declared.filter(type -> Conversions.isWhole(type.kind())).isPresent();
    }

    /** Weighs the other columns, the currency, the separator of the fields and the numbers without a separator. */
    private Optional<Boolean> groupsThousands(char mark) {
        NumberSurvey numbers = texts.numbers;
        boolean hasDollars = Stream.of("$", "US$", "\u00a3").anyMatch(numbers.units()::containsKey);
        Optional<Character> shown = habits.decimalSeparator()
                .or(() -> Optional.of('.').filter(any -> hasDollars && habits.fieldSeparator() != ';'));
        if (shown.isPresent()) {
            boolean groups = shown.get() != mark;
            // Between commas, a column of lists such as "1,2" is weaker evidence than the format itself.
            boolean isWeak = groups && mark == '.' && habits.fieldSeparator() == ',';
            boolean isContradicted = groups ? isWeak && !numbers.mayBeThousands() : numbers.areLikeThousands();
            return Optional.of(groups).filter(any -> !isContradicted);
        }
        boolean hasCurrency = numbers.units().keySet().stream().anyMatch(unit -> !unit.equals("%"));
        boolean isUsualDecimal = mark == (habits.fieldSeparator() == ';' ? ',' : '.');
        if (mark == ',' && habits.fieldSeparator() == ',') {
            return Optional.of(true);
        } else if (numbers.hasBareTenThousands()) {
            return Optional.of(false);
        } else if (!isUsualDecimal) {
            return Optional.of(true).filter(any -> hasCurrency || numbers.areLikeThousands());
        }
        return Optional.of(false).filter(any -> mark == '.' && !hasCurrency && !numbers.mayBeThousands());
    }

    private ValueReading ofNumbers(char separator) {
        NumberSurvey numbers = texts.numbers;
        boolean hasMarks = !numbers.markedExample().isEmpty();
        String unit = numbers.units().keySet().stream().findFirst().orElse("");
        ValueReading reading = ValueReading.of(separator == ',' ? Style.DECIMAL_COMMA : Style.DECIMAL_POINT, unit);
        if (numbers.isPlain() && separator == '.') {
            boolean isKnown =
                    hasMarks || given.isPresent() || habits.decimalSeparator().isPresent();
            if (habits.isWritten() || declared.isEmpty()) {
                return ValueReading.of(habits.isWritten() ? Style.WRITTEN : Style.PLAIN, "");
            }
            return !isKnown && (isWhole() || habits.fieldSeparator() == ';')
                    ? ValueReading.of(Style.PLAIN_WITHOUT_THOUSANDS, "")
                    : reading;
        } else if (!numbers.hasNotation(separator) || (given.isPresent() && unit.isEmpty())) {
            return reading;
        }
        // The summary is no place for the user's values.
        char grouping = numbers.grouping() != 0 ? numbers.grouping() : separator == '.' ? ',' : '.';
        return reading.noting(InputNote.Kind.NUMBERS, name, ("1" + grouping + "234" + separator + "5 " + unit).strip());
    }

    private Choice doubtAboutSeparator() {
        String example = texts.numbers.markedExample();
        NumberText number = Objects.requireNonNull(NumberText.of(example));
        return doubt(
                "the " + (example.contains(".") ? "point" : "comma") + " in " + quote(example)
                        + " may separate thousands",
                number.plain('.') + " with " + habits.caller().decimalSeparator(name, false),
                number.plain(',') + " with " + habits.caller().decimalSeparator(name, true));
    }

    /** Returns a doubt if the numbers would lose something that their texts say. */
    private Optional<Choice> doubtAboutNumbers(char separator, Shape.Scalar type) {
        NumberSurvey numbers = texts.numbers;
        List<String> units = List.copyOf(numbers.units().values());
        String asNumbers = "numbers with " + habits.caller().type(name, TypeNames.of(type));
        if (!numbers.misfit(separator).isEmpty()) {
            return Optional.of(doubt(
                    quote(numbers.misfit(separator)) + " has another decimal separator than its other numbers",
                    asNumbers + skipping()));
        } else if (units.size() > 1) {
            return Optional.of(doubt(quote(units.get(0)) + " and " + quote(units.get(1)) + " have different units"));
        } else if (numbers.units().containsKey("%")) {
            return Optional.of(doubt(
                    quote(units.get(0)) + " may be its number or a hundredth of that",
                    "the numbers before the percent sign with "
                            + habits.caller().type(name, "double")));
        } else if (habits.isWritten()) {
            return Optional.empty();
        } else if (!numbers.code().isEmpty() || numbers.mayBeLabels()) {
            String code = numbers.code().isEmpty() ? numbers.example() : numbers.code();
            return Optional.of(doubt(quote(code) + " may be a code", asNumbers));
        } else if (!numbers.twoSpellings().isEmpty() && separator == '.') {
            List<String> both = numbers.twoSpellings();
            return Optional.of(doubt(
                    quote(both.get(0)) + " and " + quote(both.get(1)) + " are one number, but may be two codes",
                    asNumbers));
        }
        boolean mayBeLists = separator == ','
                && habits.fieldSeparator() == ','
                && habits.hasDecimalPoints()
                && given.isEmpty()
                && !numbers.markedExample().isEmpty();
        return mayBeLists
                ? Optional.of(doubt(
                        quote(numbers.markedExample()) + " may be a list, as other columns have a decimal point",
                        "numbers with " + habits.caller().decimalSeparator(name, true)))
                : Optional.empty();
    }

    private Choice guessTimes() {
        TimeSurvey times = texts.times;
        Map<Primitive, String> kinds = times.kinds();
        boolean lacksSomeTimes = kinds.keySet().equals(Set.of(Primitive.DATE, Primitive.DATE_TIME));
        Primitive kind =
                lacksSomeTimes ? Primitive.DATE_TIME : kinds.keySet().iterator().next();
        Shape.Scalar type = Shape.Scalar.of(kind);
        Optional<TimeSurvey.Example> unusual = times.unusual();
        if (!areNearlyAll(times.count()) || times.hasNanoseconds()) {
            return TEXT;
        } else if (times.count() < texts.count(false)) {
            return doubtAboutRest("dates or times", type, Stream.of(texts.numbers.example()));
        } else if (kinds.size() > 1 && !lacksSomeTimes) {
            List<String> examples = List.copyOf(kinds.values());
            return doubt(quote(examples.get(0)) + " and " + quote(examples.get(1)) + " have different parts");
        } else if (kind == Primitive.TIME
                && unusual.filter(each -> each.text().matches("[0-9]:[0-9]{2}")).isPresent()) {
            return doubt(
                    quote(unusual.get().text()) + " may be a time of day, a duration or a ratio",
                    "times of day with " + habits.caller().type(name, "time"));
        } else if (order() != Order.UNKNOWN && !times.onlyIn(opposite(order())).isEmpty()) {
            return doubt(quote(times.onlyIn(Order.DAY_FIRST)) + " has the day first, and "
                    + quote(times.onlyIn(Order.MONTH_FIRST)) + " the month");
        }
        boolean keepsOffset = kind == Primitive.INSTANT && times.hasOffset() && habits.keepsOffsets();
        return doubtAboutDates()
                .orElseGet(
                        () -> new Choice(keepsOffset ? STRING.withForm(DetectedValues.WITH_OFFSET) : type, ofTimes()));
    }

    private static Order opposite(Order order) {
        return order == Order.DAY_FIRST ? Order.MONTH_FIRST : Order.DAY_FIRST;
    }

    /** Returns the order that the column shows, or else the user's patterns or the other columns. */
    private Order order() {
        TimeSurvey times = texts.times;
        Optional<String> pattern = times.unordered().map(each -> each.parts().pattern(Order.DAY_FIRST));
        if (times.shownOrder() != Order.UNKNOWN || pattern.isEmpty()) {
            return times.shownOrder();
        } else if (habits.order() != Order.UNKNOWN) {
            return habits.order();
        }
        // No country writes the month first with points, but 1.2.10 may be a version.
        TimeText.Date date =
                Objects.requireNonNull(times.unordered().orElseThrow().parts().date());
        boolean isDayFirst = (pattern.get().startsWith("d.") && (date.isPadded() || !date.hasShortYear()))
                || !times.onlyIn(Order.DAY_FIRST).isEmpty()
                || (!times.dependsOnOrder() && habits.isComplete());
        return isDayFirst ? Order.DAY_FIRST : Order.UNKNOWN;
    }

    private Optional<Choice> doubtAboutDates() {
        TimeSurvey times = texts.times;
        Optional<TimeSurvey.Example> unordered = times.unordered();
        boolean mayHaveYearFirst = unordered.isPresent() && times.mayHaveYearFirst() && order() != Order.MONTH_FIRST;
        Optional<TimeSurvey.Example> example =
                times.withoutCentury().or(() -> unordered.filter(any -> order() == Order.UNKNOWN || mayHaveYearFirst));
        if (example.isEmpty()) {
            return Optional.empty();
        }
        TimeText parts = example.get().parts();
        TimeText.Date date = Objects.requireNonNull(parts.date());
        List<String> readings = new ArrayList<>();
        for (Order order : List.of(Order.DAY_FIRST, Order.MONTH_FIRST)) {
            if (date.needsOrder() ? order() == Order.UNKNOWN || order == order() : readings.isEmpty()) {
                String meaning = date.hasShortYear()
                        ? "20" + String.valueOf(date.in(order)).substring(2)
                        : String.valueOf(date.in(order));
                readings.add(meaning + " with " + habits.caller().pattern(name, parts.pattern(order)));
            }
        }
        if (mayHaveYearFirst) {
            String pattern = parts.pattern(Order.DAY_FIRST).replaceFirst("^d(.)M(.)yy", "yy$1M$2d");
            readings.add("the year first with " + habits.caller().pattern(name, pattern));
        }
        String unknown = date.lacksCentury()
                ? "its century"
                : mayHaveYearFirst ? "which number is the year" : "whether the day or the month is first";
        return Optional.of(doubt(
                quote(example.get().text()) + " does not show " + unknown
                        + (habits.isComplete() ? "" : " (nor do the other sampled rows)"),
                readings.toArray(String[]::new)));
    }

    private ValueReading ofTimes() {
        TimeSurvey times = texts.times;
        Order order = order();
        Style style =
                order == Order.UNKNOWN ? Style.TIMES : order == Order.DAY_FIRST ? Style.DAY_FIRST : Style.MONTH_FIRST;
        boolean hasClock = times.kinds().containsKey(Primitive.DATE_TIME);
        boolean isPlain = times.kinds().size() == 1
                && declared.map(Shape.Scalar::kind)
                        .map(kind -> times.kinds().containsKey(kind) || (kind == Primitive.INSTANT && hasClock))
                        .orElse(true);
        return times.unordered()
                .or(times::unusual)
                .map(example -> ValueReading.of(style, "")
                        .noting(InputNote.Kind.PATTERN, name, example.parts().pattern(order)))
                .orElse(isPlain ? ValueReading.PLAIN : ValueReading.of(style, ""));
    }

    /** Returns the doubt about a column in which a few texts are not like the others. */
    private Choice doubtAboutRest(String sort, Shape.Scalar type, Stream<String> others) {
        List<String> rest = Stream.concat(texts.words().stream(), others)
                .filter(text -> !text.isEmpty())
                .toList();
        boolean isMarker =
                rest.size() == 1 && texts.words().size() == 1 && !rest.get(0).contains(",");
        return doubt(
                "it has " + sort + ", but also " + quote(rest.get(0)),
                sort
                        + (isMarker
                                ? " and missing values with " + habits.caller().nulls(name, rest.get(0))
                                : " with " + habits.caller().type(name, TypeNames.of(type)) + skipping()));
    }

    private String skipping() {
        return " and " + habits.caller().skipping() + ", which leaves out the other rows";
    }

    private Choice doubt(String cause, String... readings) {
        return new Choice(
                STRING, ValueReading.PLAIN.withDoubt(habits.caller().doubt(name, cause, List.of(readings), "string")));
    }
}
