package dev.jangada.examples;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.TextSearch;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Keeps the lines in which a Java regular expression is found, in input order. The lines keep their bytes, a CR at the end
 * included; only a last line without a newline gets one.
 *
 * <p>Argument: {@code pattern}. Lines are matched as UTF-8, with U+FFFD for bytes that are not. Only LF ends a line: to
 * {@code .} and {@code $} a CR, U+0085 or U+2028 is a character like others, as it is to {@code grep -E}.
 */
public final class Grep implements JobDefinition {
    /** ASCII without what means something in a regular expression: found faster as bytes. */
    private static final Pattern LITERAL = Pattern.compile("[\\p{ASCII}&&[^\\\\\\[\\](){}.*+?^$|]]+");

    @Override
    public void define(JobBuilder job) {
        String regex = job.arguments().required("pattern", "REGEX");
        Pattern pattern = compile(regex);
        if (LITERAL.matcher(regex).matches()) {
            job.readText().filter(TextSearch.of(regex)).writeText();
        } else {
            job.readText().filter(line -> line.find(pattern)).writeText();
        }
    }

    static Pattern compile(String regex) {
        try {
            return Pattern.compile(regex, Pattern.UNIX_LINES);
        } catch (PatternSyntaxException e) {
            String place = e.getIndex() < 0 ? "" : " near character " + (e.getIndex() + 1);
            throw new JobDefinitionException(
                    "argument 'pattern' is '" + regex + "', which is no regular expression: " + e.getDescription()
                            + place,
                    e);
        }
    }
}
