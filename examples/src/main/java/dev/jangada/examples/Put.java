package dev.jangada.examples;

import dev.jangada.api.Document;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.Emitter;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;

/**
 * Makes objects of files or of their lines, for {@code jangada data put}. Argument: {@code key}, which column of a line is its key, from 1; the
 * other columns are the value. Without it each file is an object, with its name as the key.
 */
public final class Put implements JobDefinition {
    @Override
    public void define(JobBuilder job) {
        int column = job.arguments().intValue("key", 0, 1, Integer.MAX_VALUE);
        if (column == 0) {
            job.readDocuments()
                    .keyBy(Document::name)
                    .mapValues(file -> file.content().toByteArray())
                    .writeText();
        } else {
            job.readText()
                    .map(Type.TEXT, Type.TEXT, (line, out) -> cut(line, column, out))
                    .writeText();
        }
    }

    private static void cut(Utf8 line, int column, Emitter<Utf8, Utf8> out) {
        int start = 0;
        for (int passed = 1; passed < column; passed++) {
            start = line.indexOf((byte) '\t', start) + 1;
            if (start == 0) {
                throw new JobDefinitionException(PrintableText.quoted(line.toString()) + " has no column " + column
                        + ": columns are separated by tabs");
            }
        }
        int tab = line.indexOf((byte) '\t', start);
        if (tab < 0) {
            // The CR of a line from Windows would be in a key that nobody can ask for.
            int end =
                    line.length() > start && line.byteAt(line.length() - 1) == '\r' ? line.length() - 1 : line.length();
            out.emit(line.slice(start, end), line.slice(0, Math.max(0, start - 1)));
            return;
        }
        ByteSink others = new ByteSink(line.length());
        others.write(line.bytes(), line.offset(), start);
        others.write(line.bytes(), line.offset() + tab + 1, line.length() - tab - 1);
        out.emit(line.slice(start, tab), Utf8.wrap(others.bytes(), 0, others.length()));
    }
}
