package dev.jangada.planner.transform;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.error.RequirementFailedException;
import dev.jangada.api.function.FilterFunction;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.usercode.CallSite;

/** The function of {@code DataSet.require}. It passes no record on, and throws on one that fails the condition. */
public record Requirement(String name, FilterFunction<Object> condition) implements FilterFunction<Object> {
    private static final long serialVersionUID = 1;
    private static final int MAX_SHOWN = 500;

    /** Rejects a name that a message cannot show. */
    public Requirement {
        if (name.isBlank() || name.length() > MAX_SHOWN) {
            throw new JobDefinitionException(CallSite.current() + " needs a name of 1 to " + MAX_SHOWN
                    + " characters, such as \"at least 1,000 rows\"");
        }
    }

    @Override
    public boolean test(Object record) throws Exception {
        if (condition.test(record)) {
            return false;
        }
        String shown = String.valueOf(record);
        throw new RequirementFailedException(PrintableText.ofLine("the check '" + name + "' has failed for the value "
                + (shown.length() > MAX_SHOWN ? shown.substring(0, MAX_SHOWN) + "..." : shown)));
    }
}
