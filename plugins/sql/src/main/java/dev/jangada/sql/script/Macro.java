package dev.jangada.sql.script;

import dev.jangada.sql.duck.Duck;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A macro of a script. Immutable.
 *
 * @param definition the text after {@code CREATE MACRO}
 * @param body the body as a query
 */
public record Macro(String name, String definition, String body) {
    /** Creates the macro in a connection. */
    public void create(Duck duck) throws IOException {
        duck.rows("CREATE OR REPLACE TEMP MACRO " + definition);
    }

    /** Returns a query, followed by the bodies of some macros as further statements. */
    public static String withBodies(String query, List<Macro> macros) {
        return query + macros.stream().map(macro -> "\n;" + macro.body).collect(Collectors.joining());
    }
}
