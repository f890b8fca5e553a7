package dev.jangada.cli.job;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.jangada.api.internal.DataSetNames;
import dev.jangada.cli.options.ClusterOptions;
import dev.jangada.cli.options.OutputOption;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.storage.AbsolutePaths;
import dev.jangada.storage.OutputVerification;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.routing.Storages;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code jangada output}. */
@Command(
        name = "output",
        addMethodSubcommands = false,
        description = "Verify or remove what jobs have written.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  jangada output verify counts",
            "  jangada output verify counts -o json",
            "  jangada output rm counts --masters PROFILE"
        })
public final class OutputCommand {
    private final Terminal terminal;

    public OutputCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Command(
            name = "verify",
            description =
                    "Read all of a published output and compare it with the checksums in its manifest; exits with 1"
                            + " and names the files if some are damaged or missing. Needs no cluster.")
    int verify(
            @Parameters(paramLabel = "DIR", description = "the directory given to the job as its output")
                    String directory,
            @Mixin OutputOption form) {
        OutputVerification found;
        try {
            found = Storages.forPath(directory).verify(directory);
        } catch (StorageException e) {
            throw new CommandException(ExitCode.FAILED, String.valueOf(e.getMessage()), e);
        }
        if (form.json()) {
            terminal.out().println(json(found));
        } else if (found.isIntact()) {
            terminal.out()
                    .println(String.format(
                            Locale.ROOT,
                            "%s is what %s published: %d parts, %,d records, %,d bytes",
                            directory,
                            found.job(),
                            found.parts(),
                            found.records(),
                            found.bytes()));
        } else {
            found.damages().forEach(terminal.out()::println);
            terminal.printMessage(directory + " is not what " + found.job() + " published: run the job again");
        }
        terminal.out().flush();
        return found.isIntact() ? ExitCode.SUCCEEDED : ExitCode.FAILED;
    }

    @Command(
            name = "rm",
            description =
                    "Delete the output of a job through a cluster, without access to its storage. Only its owner or an operator may.")
    int remove(
            @Parameters(paramLabel = "DIR", description = "the directory given to the job as its output")
                    String directory,
            @Mixin ClusterOptions cluster) {
        if (directory.isBlank() || directory.startsWith(DataSetNames.PREFIX)) {
            throw CommandException.usage("name the directory of an output; jangada data rm removes a data set");
        }
        return RemovalJob.run(
                terminal,
                cluster.required(terminal),
                cluster.verbose(),
                AbsolutePaths.of(directory),
                "the output " + directory);
    }

    private static String json(OutputVerification found) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = new JsonFactory().createGenerator(text).useDefaultPrettyPrinter()) {
            json.writeStartObject();
            json.writeStringField("job", found.job());
            json.writeNumberField("parts", found.parts());
            json.writeNumberField("records", found.records());
            json.writeNumberField("bytes", found.bytes());
            json.writeArrayFieldStart("damages");
            for (String damage : found.damages()) {
                json.writeString(damage);
            }
            json.writeEndArray();
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException("writing JSON to memory failed", e);
        }
        return text.toString();
    }
}
