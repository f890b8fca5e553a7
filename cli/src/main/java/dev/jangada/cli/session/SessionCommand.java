package dev.jangada.cli.session;

import dev.jangada.api.type.JsonValue;
import dev.jangada.cli.job.EmbeddedRun;
import dev.jangada.cli.job.RunConsole;
import dev.jangada.cli.options.ClusterOptions;
import dev.jangada.cli.options.WarehouseOption;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.SessionRequest;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.InvalidJobException;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.data.Warehouse;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.routing.Storages;
import dev.jangada.worker.WorkerConfiguration;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntBiFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements docs/internals/formats/session.md. One thread reads the requests, and each runs in its own thread. */
@Command(name = "session", hidden = true, description = "Run the commands of a language package in one process.")
public final class SessionCommand implements Callable<Integer> {
    /** The limit on requests for {@code run}. Other commands have twice the limit, so that they can cancel the jobs. */
    private static final int MAX_RUNS = 200;

    private final Terminal terminal;
    private final ToIntBiFunction<Terminal, String[]> commands;
    private final Map<String, String> environment;
    private final ThreadPoolExecutor threads =
            new ThreadPoolExecutor(0, Integer.MAX_VALUE, 1, TimeUnit.MINUTES, new SynchronousQueue<>());
    private @Nullable RunConsole console; // Guarded by this.
    private @Nullable String cache; // Guarded by this.

    @Option(names = "--state-dir", paramLabel = "DIR", description = "keep the state of an embedded session here")
    private @Nullable Path stateDirectory;

    @Option(names = "--resource", paramLabel = "NAME=N", description = "a resource of an embedded session")
    private @Nullable List<String> resources;

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Mixin
    private WarehouseOption warehouse = new WarehouseOption();

    /** Creates the command. {@code commands} runs one command line and returns its exit code. */
    public SessionCommand(Terminal terminal, ToIntBiFunction<Terminal, String[]> commands) {
        this.terminal = terminal;
        this.commands = commands;
        this.environment = new HashMap<>(terminal.environment());
    }

    @Override
    public Integer call() throws Exception {
        String location = warehouse.findWithoutCluster(terminal).location();
        if (warehouse.isGiven()) {
            environment.put(Warehouse.VARIABLE, location);
        }
        if (cluster.masters(terminal).isEmpty()) {
            if (resources != null) {
                System.setProperty(WorkerConfiguration.RESOURCE_PROPERTY, String.join(",", resources));
            }
            try (EmbeddedRun run = new EmbeddedRun(terminal, cluster, stateDirectory, Optional.of(location))) {
                run.attachAll(this::interruptRequests);
                return serve(run.client(), true);
            }
        } else if (stateDirectory != null || resources != null) {
            throw CommandException.usage("--state-dir and --resource are for an embedded session: remove them");
        }
        try (MasterClient client = cluster.client(terminal);
                AutoCloseable cached = this::deleteCache;
                AutoCloseable end = this::interruptRequests) {
            client.masterList();
            return serve(client, false);
        }
    }

    /** Also ends with the parent, because a process that the parent has forked may keep the input open. */
    private int serve(MasterClient client, boolean isEmbedded) {
        // The parent may exit as soon as it has read the next line. This process would then have another parent.
        var orphaned =
                ProcessHandle.current().parent().map(ProcessHandle::onExit).orElseGet(CompletableFuture::new);
        terminal.out().println("{\"ready\":true,\"embedded\":" + isEmbedded + "}");
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        Runnable read = () -> input.lines().forEach(line -> accept(line, client, isEmbedded));
        CompletableFuture.anyOf(CompletableFuture.runAsync(read, task -> new Thread(task).start()), orphaned)
                .join();
        return ExitCode.SUCCEEDED;
    }

    private void accept(String line, MasterClient client, boolean isEmbedded) {
        Map<String, JsonValue> members = JsonValue.parse(line).members();
        long id = Long.parseLong(String.valueOf(members.get("id")));
        List<JsonValue> args = members.getOrDefault("args", JsonValue.NULL).elements();
        List<String> words = args.stream().map(JsonValue::text).toList();
        SessionRequest request = new SessionRequest(id, terminal.out(), client, isEmbedded);
        if (threads.getActiveCount() < (words.indexOf("run") == 0 ? MAX_RUNS : 2 * MAX_RUNS)) {
            threads.execute(() -> answer(request, words));
        } else {
            request.messages().println("jangada: this session has too many open requests: wait for some jobs");
            request.reply(Map.of("exit", ExitCode.FAILED, "output", ""));
        }
    }

    private void answer(SessionRequest request, List<String> words) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
        Terminal own = new Terminal(out, request.messages(), environment, false, terminal.width(), false, request);
        int code = ExitCode.USAGE;
        try {
            if (words.stream().anyMatch(word -> word.matches("--(masters|state-dir)(=.*)?"))) {
                own.printMessage("--masters and --state-dir apply to the whole session: give them when it starts");
            } else if (words.equals(List.of("console"))) {
                out.print(console(request.client()).url());
                code = ExitCode.SUCCEEDED;
            } else if (words.equals(List.of("cache"))) {
                out.print(cache(own));
                code = ExitCode.SUCCEEDED;
            } else {
                code = commands.applyAsInt(own, words.toArray(String[]::new));
            }
        } catch (InvalidJobException e) {
            own.printMessage(String.valueOf(e.getMessage()));
        } catch (Exception | Error e) { // The caller would otherwise wait forever.
            own.printMessage("internal error: " + e);
            code = ExitCode.FAILED;
        }
        request.reply(Map.of("exit", code, "output", output.toString(StandardCharsets.UTF_8)));
    }

    private synchronized RunConsole console(MasterClient client) throws Exception {
        console = console == null ? new RunConsole(terminal, client.masters()) : console;
        return console;
    }

    /** Returns a directory that the workers of a cluster can reach, and that is deleted when the session ends. */
    private synchronized String cache(Terminal own) {
        cache = cache == null ? warehouse.find(own, cluster).location() + "/_sessions/" + UUID.randomUUID() : cache;
        return cache;
    }

    private synchronized void deleteCache() {
        try {
            if (cache != null) {
                Storages.byPath().metadata(cache).delete(cache);
            }
        } catch (StorageException e) {
            terminal.printMessage("warning: ask an operator to delete the cache of this session: " + e.getMessage());
        }
    }

    /** Interrupts the requests, and gives them time to delete their temporary files. */
    private void interruptRequests() {
        threads.shutdownNow();
        try {
            threads.awaitTermination(5, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
