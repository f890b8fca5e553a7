package dev.jangada.cli.init;

import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.common.ShellWords;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * Implements {@code jangada init}. A template consists of text resources, in which a line {@code -- PATH --} starts a
 * file. The text before the first file is printed.
 */
@Command(
        name = "init",
        description =
                "Write a project with a job, a test and sample data, or copy the examples. Never replaces a file.",
        footerHeading = "%nExamples:%n",
        footer = {"  jangada init maven revenue", "  jangada init examples"})
public final class InitCommand implements Callable<Integer> {
    private static final Map<String, List<String>> TEMPLATES = Map.of(
            "maven", List.of("maven", "java", "data"),
            "gradle", List.of("gradle", "java", "data"),
            "kotlin", List.of("kotlin", "data"),
            "python", List.of("python", "data"));
    private static final String EXAMPLES = "examples";
    private static final String NAMES = "maven, gradle, kotlin, python or examples";
    private static final Pattern FILE_START = Pattern.compile("(?m)^-- (?=\\S+ --$)");

    private final Terminal terminal;
    private final Path home = Path.of(System.getProperty("jangada.home", "")).toAbsolutePath();

    @Parameters(index = "0", paramLabel = "TEMPLATE", description = NAMES)
    private String template = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "DIR", description = "where to write (default: here)")
    private Path directory = Path.of("");

    public InitCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (!template.equals(EXAMPLES) && !TEMPLATES.containsKey(template)) {
            throw CommandException.usage("there is no template '" + template + "': use " + NAMES);
        } else if (Files.isRegularFile(directory)) {
            throw CommandException.usage(directory + " is a file: name a directory for the project");
        }
        try {
            terminal.out().print(template.equals(EXAMPLES) ? copyExamples() : writeProject());
        } catch (IOException e) {
            throw CommandException.failed("cannot write the files to " + directory.toAbsolutePath() + ": " + e, e);
        }
        terminal.out().flush();
        return ExitCode.SUCCEEDED;
    }

    private String copyExamples() throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(home.resolve(EXAMPLES))) {
            // In a clone, the directory is also the Maven module of the built-in jobs.
            files = all.filter(Files::isRegularFile)
                    .map(home::relativize)
                    .filter(file -> !file.getName(1).toString().matches("src|target|README\\.md|.*pom\\.xml"))
                    .toList();
        }
        prepare(files);
        for (Path file : files) {
            Files.copy(home.resolve(file), directory.resolve(file));
        }
        return "Copied %d files to %s.%n".formatted(files.size(), directory.resolve(EXAMPLES));
    }

    private String writeProject() throws IOException, InterruptedException {
        boolean isClone = Files.exists(home.resolve("pom.xml"));
        Path repository = home.resolve(isClone ? "target/maven" : "maven");
        // These two characters are legal in a URI, but have a meaning in XML or in a Kotlin string.
        String url = repository.toUri().toASCIIString().replace("&", "%26").replace("$", "%24");
        String version = Objects.requireNonNullElse(getClass().getPackage().getImplementationVersion(), "unknown");
        StringBuilder text = new StringBuilder();
        for (String name : Objects.requireNonNull(TEMPLATES.get(template))) {
            try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream(name + ".txt"))) {
                text.append(new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("\r\n", "\n"));
            }
        }
        String[] parts =
                FILE_START.split(text.toString().replace("@VERSION@", version).replace("@REPOSITORY@", url), -1);
        Map<Path, String> files = new TreeMap<>();
        for (int i = 1; i < parts.length; i++) {
            String[] nameAndContent = parts[i].split(" --\n", 2);
            files.put(Path.of(nameAndContent[0]), nameAndContent[1]);
        }
        prepare(files.keySet());
        StringBuilder report = new StringBuilder();
        for (Map.Entry<Path, String> file : files.entrySet()) {
            Files.writeString(directory.resolve(file.getKey()), file.getValue(), StandardOpenOption.CREATE_NEW);
            report.append("Wrote %s%n".formatted(directory.resolve(file.getKey())));
        }
        report.append("\nTo test the job and run it:\n\n");
        if (isClone && template.equals("python")) {
            report.append("  pip install " + ShellWords.quote(home.resolve("plugins/scripts/python")) + "\n");
        } else if (isClone) {
            new CloneRepository(home, repository, version).update(terminal);
        }
        return report + (directory.toString().isEmpty() ? "" : "  cd " + ShellWords.quote(directory) + "\n") + parts[0];
    }

    /** Creates the directories of the files. If one of the files exists, it creates nothing. */
    private void prepare(Collection<Path> files) throws IOException {
        List<Path> targets = files.stream().map(directory::resolve).toList();
        for (Path target : targets) {
            if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
                throw CommandException.failed(target + " exists, so nothing was written: name another directory");
            }
        }
        for (Path target : targets) {
            Files.createDirectories(
                    Objects.requireNonNull(target.toAbsolutePath().getParent()));
        }
    }
}
