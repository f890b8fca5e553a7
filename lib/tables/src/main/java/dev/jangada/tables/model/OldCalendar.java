package dev.jangada.tables.model;

import dev.jangada.api.type.Schema.Primitive;
import java.util.List;
import java.util.Map;

/**
 * Says which values of a file Spark or Hive has written in the Julian calendar, as its metadata shows. The rules for
 * Spark are those of its {@code DataSourceUtils}. Each method returns the first second since 1970 from which the stored
 * numbers mean the same in Java's calendar.
 */
public record OldCalendar(Map<String, String> metadata) {

    /** The limit of values that are all in Java's calendar. */
    public static final long NONE = Long.MIN_VALUE;

    /** The start of 15 October 1582. */
    private static final long GREGORIAN = -12_219_292_800L;

    /** Before 1900, the old classes of Java also disagree with the new ones about the offsets of time zones. */
    private static final long YEAR_1900 = -2_208_988_800L;

    private static final String SPARK = "org.apache.spark.";

    /** The keys that are "false" if Hive has used the Julian calendar, in Parquet and in Avro (HIVE-22589). */
    private static final List<String> HIVE_PROLEPTIC_KEYS = List.of("writer.date.proleptic", "writer.proleptic");

    /** Returns the limit for dates or times that are stored as one number. Spark never rebases a local time. */
    public long limit(Primitive kind) {
        boolean isOld = kind != Primitive.TIME
                && (isOfHive() || (kind != Primitive.DATE_TIME && isOfSpark("[12]\\..*", "legacyDateTime")));
        return !isOld ? NONE : kind == Primitive.DATE ? GREGORIAN : limitOfTimes();
    }

    /** Returns the limit for Parquet's INT96, whose calendar Spark changed one release after that of other types. */
    public long int96Limit() {
        return isOfHive() || isOfSpark("([12]|3\\.0)\\..*", "legacyINT96") ? limitOfTimes() : NONE;
    }

    private long limitOfTimes() {
        return metadata.getOrDefault(SPARK + "timeZone", "").matches("(Etc/)?(UTC|GMT)|Z") ? GREGORIAN : YEAR_1900;
    }

    private boolean isOfSpark(String oldVersions, String key) {
        return metadata.containsKey(SPARK + key)
                || metadata.getOrDefault(SPARK + "version", "").matches(oldVersions);
    }

    private boolean isOfHive() {
        return HIVE_PROLEPTIC_KEYS.stream().anyMatch(key -> "false".equalsIgnoreCase(metadata.get(key)));
    }
}
