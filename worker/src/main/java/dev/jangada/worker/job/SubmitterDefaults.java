package dev.jangada.worker.job;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.JvmDefaults;
import dev.jangada.protocol.v1.WorkerOptions;
import java.text.DecimalFormatSymbols;
import java.util.Locale;
import java.util.TimeZone;

/**
 * Gives a job the default time zone and locale of its submitter, which it would also have in an embedded run. Calls
 * such as {@code String.format} and {@code toLowerCase} are too common to refuse.
 */
public final class SubmitterDefaults {
    /** The defaults with which this JVM started. */
    private static final JvmDefaults OWN = JobRequests.defaultsOfThisJvm();

    private static volatile boolean areAdopted;

    private SubmitterDefaults() {}

    /** Sets the defaults of this JVM, which must run no other job. */
    public static void adopt(JobRequest request) {
        WorkerOptions options = JobRequests.workerOptions(request);
        JvmDefaults defaults = options.hasDefaults() ? options.getDefaults() : OWN;
        TimeZone.setDefault(TimeZone.getTimeZone(defaults.getTimeZone()));
        Locale.setDefault(Locale.forLanguageTag(defaults.getLocale()));
        Locale.setDefault(Locale.Category.FORMAT, Locale.forLanguageTag(defaults.getFormatLocale()));
        areAdopted = true;
    }

    /**
     * Checks the defaults of a worker that runs jobs in its own JVM, and so cannot adopt those of a job.
     *
     * @throws JobDefinitionException if they differ in effect
     */
    static void check(JobRequest request) {
        WorkerOptions options = JobRequests.workerOptions(request);
        JvmDefaults wanted = options.getDefaults();
        JvmDefaults own = JobRequests.defaultsOfThisJvm();
        if (areAdopted || !options.hasDefaults() || wanted.equals(own)) {
            return;
        }
        if (!TimeZone.getTimeZone(wanted.getTimeZone()).hasSameRules(TimeZone.getDefault())
                || !effect(wanted).equals(effect(own))) {
            throw new JobDefinitionException("the job was submitted with " + describe(wanted) + ", but this worker runs"
                    + " jobs in its own JVM, which has " + describe(own) + ": start the worker with --executor process,"
                    + " or give both the same TZ and LC_ALL");
        }
    }

    /** Tags such as {@code en} and {@code en-US} differ between shells, and are treated as equal. */
    private static String effect(JvmDefaults defaults) {
        Locale format = Locale.forLanguageTag(defaults.getFormatLocale());
        DecimalFormatSymbols symbols = DecimalFormatSymbols.getInstance(format);
        return Locale.forLanguageTag(defaults.getLocale()).getLanguage() + " " + format.getLanguage()
                + symbols.getDecimalSeparator() + symbols.getGroupingSeparator();
    }

    private static String describe(JvmDefaults defaults) {
        return "the time zone " + defaults.getTimeZone() + " and the locale " + defaults.getFormatLocale();
    }
}
