package dev.jangada.pipe;

import dev.jangada.api.Command;
import dev.jangada.api.Secret;
import dev.jangada.api.internal.text.PrintableText;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The private directory of one command, with links to the shipped files, and the environment that refers to it. */
final class WorkingDirectory {
    /** The mark lets a worker find the processes of a dead executor. */
    private static final List<String> INHERITED =
            List.of("HOME", "USER", "LOGNAME", "LD_LIBRARY_PATH", StartedProcesses.MARK_VARIABLE);

    /** These make a command behave in the same way on every worker and in every attempt. */
    private static final Map<String, String> FIXED = Map.of(
            "LC_ALL", "C.UTF-8",
            "LANG", "C.UTF-8",
            "PYTHONHASHSEED", "0",
            "PYTHONUTF8", "1",
            "PYTHONFAULTHANDLER", "1");

    private static final String TEMPORARY = ".tmp";
    private static final String NODE_PRELOAD = ".blocking-output.cjs";
    private static final String PYTHON_PRELOAD = ".python";

    /** Node queues its writes to a full pipe, and {@code process.exit} discards that queue without an error. */
    private static final String BLOCKING_OUTPUT = """
            for (const stream of [process.stdout, process.stderr]) {
              if (stream._handle && stream._handle.setBlocking) stream._handle.setBlocking(true);
            }
            """;

    /**
     * Python's {@code os._exit} discards buffered output without an error. A forked child must not flush, because it
     * has a copy of its parent's buffer. The last lines run the installation's own module of this name, if there is
     * one.
     */
    private static final String FLUSH_ON_EXIT = """
            import os, sys
            def _exit(status, _exit=os._exit, _pid=os.getpid()):
                try:
                    for stream in (sys.stdout, sys.__stdout__) if os.getpid() == _pid else ():
                        if stream is not None and not getattr(stream, "closed", False):
                            stream.flush()
                except BaseException:
                    status = status or 120
                _exit(status)
            os._exit = _exit
            sys.path[:] = [p for p in sys.path if p != os.path.dirname(__file__)]
            _ours = sys.modules.pop(__name__)
            try:
                import sitecustomize
            except ImportError:
                sys.modules[__name__] = _ours
            """;

    /** The directory. */
    private final Path path;

    /** The directory with the files that Node and Python load first. */
    private final Path preloads;

    private WorkingDirectory(Path path, Path preloads) {
        this.path = path;
        this.preloads = preloads;
    }

    Path path() {
        return path;
    }

    /** Creates a directory that has its own preloads. */
    static WorkingDirectory create(CommandScope scope, Path parent) throws IOException {
        Path path = createLinked(scope, parent);
        writePreloads(path);
        return new WorkingDirectory(path, path);
    }

    /** Creates a directory that uses a result of {@link #createPreloads}. */
    static WorkingDirectory create(CommandScope scope, Path parent, Path preloads) throws IOException {
        return new WorkingDirectory(createLinked(scope, parent), preloads);
    }

    /** Creates a directory with the preloads of several commands. */
    static Path createPreloads(Path parent) throws IOException {
        Path path = Files.createTempDirectory(parent, "jangada-preloads-").toAbsolutePath();
        writePreloads(path);
        return path;
    }

    private static Path createLinked(CommandScope scope, Path parent) throws IOException {
        Optional<Path> shipped = scope.shippedFiles();
        Path path = Files.createTempDirectory(parent, "jangada-command-").toAbsolutePath();
        if (shipped.isPresent()) {
            try (Stream<Path> files = Files.list(shipped.get().toAbsolutePath())) {
                for (Path file : files.toList()) {
                    Files.createSymbolicLink(path.resolve(file.getFileName()), file);
                }
            }
        }
        Files.createDirectories(path.resolve(TEMPORARY));
        return path;
    }

    private static void writePreloads(Path path) throws IOException {
        Files.writeString(path.resolve(NODE_PRELOAD), BLOCKING_OUTPUT, StandardOpenOption.CREATE_NEW);
        Path python = Files.createDirectory(path.resolve(PYTHON_PRELOAD));
        Files.writeString(python.resolve("sitecustomize.py"), FLUSH_ON_EXIT);
    }

    /** Returns the complete environment of a command. */
    Map<String, String> environment(Command command, String host) {
        Map<String, String> environment = new TreeMap<>(FIXED);
        INHERITED.forEach(name -> environment.compute(name, (same, unset) -> System.getenv(name)));
        environment.put("TZ", timeZone(ZoneId.systemDefault()));
        environment.put("PATH", systemPath());
        environment.put("TMPDIR", path.resolve(TEMPORARY).toString());
        Map<String, String> granted = CommandScope.current().variables();
        environment.putAll(granted);
        command.variables()
                .forEach((name, value) -> environment.put(
                        name,
                        value.or(() -> Optional.ofNullable(System.getenv(name)))
                                .orElseThrow(() -> CommandException.permanent("the variable " + name
                                        + " is not set on " + host + ": give it a value, or set it there;"
                                        + " a worker of a cluster must also list it in --executor-environment"))));
        command.secrets().forEach((name, secret) -> environment.put(name, valueOf(secret, host)));
        environment.compute(CommandScope.GPUS_VARIABLE, granted::getOrDefault);
        String packed = granted.get(CommandScope.ENVIRONMENT_VARIABLE);
        String first = packed == null ? "" : packed + "/bin:";
        environment.put("PATH", first + path + File.pathSeparator + environment.get("PATH"));
        String preload = preloads.resolve(NODE_PRELOAD).toString().replaceAll("[\"\\\\]", "\\\\$0");
        environment.merge("NODE_OPTIONS", "--require \"" + preload + "\"", (given, ours) -> given + " " + ours);
        environment.merge(
                "PYTHONPATH",
                preloads.resolve(PYTHON_PRELOAD).toString(),
                (given, ours) -> ours + File.pathSeparator + given);
        return environment;
    }

    /** The JDK would pass a question mark for each character that the encoding of its locale lacks. */
    private static String valueOf(Secret secret, String host) {
        String value = secret.get();
        boolean isUtf8 = "UTF-8".equals(System.getProperty("sun.jnu.encoding"));
        if (!isUtf8 && !StandardCharsets.US_ASCII.newEncoder().canEncode(value)) {
            throw CommandException.permanent("the secret " + secret.name() + " has characters outside ASCII, which "
                    + host + " cannot pass to a command: start it with LC_ALL=C.UTF-8");
        }
        return value;
    }

    /**
     * Returns the value of {@code TZ} for a zone. POSIX counts an offset westward, so {@code GMT+03:00} would be wrong.
     */
    private static String timeZone(ZoneId zone) {
        if (!(zone.normalized() instanceof ZoneOffset offset)) {
            return zone.getId();
        }
        int seconds = offset.getTotalSeconds();
        return seconds == 0
                ? "UTC"
                : "UTC" + ZoneOffset.ofTotalSeconds(-seconds).getId();
    }

    static String systemPath() {
        return System.getenv().getOrDefault("PATH", "/usr/local/bin:/usr/bin:/bin");
    }

    /** Looks up a program as a shell would that runs in this directory. */
    private Optional<Path> find(String program, String searchPath) {
        Stream<String> directories =
                program.contains("/") ? Stream.of("") : Stream.of(searchPath.split(File.pathSeparator));
        return directories
                .map(directory -> path.resolve(directory).resolve(program))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }

    /**
     * Returns the file of a program, after checking that it and its interpreter exist.
     *
     * @throws CommandException if it cannot be run
     */
    Path requireProgram(String program, String searchPath, String host) throws IOException {
        Path file = find(program, searchPath)
                .orElseThrow(() -> CommandException.permanent("the program " + PrintableText.quoted(program)
                        + " was not found on " + host + ": install it on every worker, or ship it with --file"
                        + (program.startsWith("/") ? "; a sandbox hides it unless it is on the worker's PATH" : "")
                        + (program.contains(" ") ? "; pass each argument as a word of its own" : "")));
        if (!Files.isReadable(file)) {
            return file;
        }
        Optional<String> firstLine = InterpreterLine.of(file);
        if (firstLine.isPresent()) {
            InterpreterLine.checkEnding(program, firstLine.get());
            String interpreter = firstLine.get().strip().split("\\s+", -1)[0];
            if (!interpreter.isEmpty() && !Files.exists(path.resolve(interpreter))) {
                throw CommandException.permanent("the script " + program + " needs the interpreter " + interpreter
                        + ", which was not found on " + host + ": install it on every worker, or change the #! line");
            }
        }
        return file;
    }

    /** Deletes a tree as far as possible, without following links. */
    static void delete(Path root) {
        try (Stream<Path> tree = Files.walk(root)) {
            for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(path);
            }
        } catch (IOException | UncheckedIOException e) {
            // The worker deletes what remains with the other files of the job.
        }
    }
}
