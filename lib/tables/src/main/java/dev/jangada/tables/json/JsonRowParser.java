package dev.jangada.tables.json;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.text.Utf8;
import dev.jangada.formats.ByteArrayRange;
import dev.jangada.tables.model.RowProblem;
import dev.jangada.tables.model.Scan;
import dev.jangada.tables.model.Shape;
import java.io.IOException;
import java.util.Map;

/** Converts single JSON objects to records, by the rules of the format JSON lines. Owned by one thread. */
public final class JsonRowParser {
    private final Shape.Struct shape;
    private final JsonRowReader rows;

    /** Creates a parser, or throws {@link FormatException} if JSON cannot represent the shape. */
    public JsonRowParser(Shape.Struct shape) throws IOException {
        this.shape = shape;
        this.rows = new JsonRowReader(
                new Scan(new ByteArrayRange("JSON", new byte[0], 0, 0, false), shape, Map.of(), Scan.Options.DEFAULT));
    }

    /** Reports that an object does not fit the shape. It has no stack trace, because the fault is in the data. */
    public static final class MismatchException extends Exception {
        private final transient RowProblem problem;

        private MismatchException(RowProblem problem) {
            super(problem.message(), null, true, false);
            this.problem = problem;
        }

        public RowProblem problem() {
            return problem;
        }
    }

    /** Returns the record of an object. */
    public Object parse(Utf8 object) throws IOException, MismatchException {
        if (JsonFormat.isBlank(object)) {
            throw new MismatchException(RowProblem.of("the row is empty"));
        }
        Object[] values = new Object[shape.fields().size()];
        rows.read(object, values);
        Object record = rows.construct(shape, values);
        RowProblem problem = rows.takeProblem();
        if (problem != null) {
            throw new MismatchException(problem);
        }
        return record;
    }
}
