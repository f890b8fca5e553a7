package dev.jangada.cli.job;

import dev.jangada.cli.options.ClusterOptions;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.InterruptHook;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.Jangada;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.ClientTimeouts;
import dev.jangada.client.internal.shipping.Token;
import dev.jangada.embedded.EmbeddedCluster;
import dev.jangada.hadoop.gateway.Gateway;
import dev.jangada.hadoop.job.Settings;
import dev.jangada.hadoop.launch.HadoopJvm;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code jangada hadoop} command, which stands in for the command {@code hadoop}. */
@Command(
        name = "hadoop",
        description = "Run a compiled Hadoop MapReduce program, with the jars of your Hadoop installation. Without a"
                + " cluster, its jobs run on this machine.",
        customSynopsis = {
            "jangada hadoop [OPTIONS] jar JAR [CLASS] [ARGUMENT...]",
            "       jangada hadoop [OPTIONS] CLASS [ARGUMENT...]",
            "       jangada hadoop classpath"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  jangada hadoop jar hadoop-mapreduce-examples.jar wordcount in out",
            "  jangada hadoop --masters PROFILE jar job.jar com.acme.Main -Dmapreduce.job.reduces=8 in out",
            "  export HADOOP_CLASSPATH=$(jangada hadoop classpath)"
        })
public final class HadoopCommand implements Callable<Integer> {
    private static final String DRIVER = "dev.jangada.hadoop.driver.DriverMain";

    private final Terminal terminal;

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Mixin
    private TokenOptions tokens = new TokenOptions();

    @Parameters(
            arity = "1..*",
            paramLabel = "ARGUMENT",
            description = "what you would give to the command hadoop; classpath prints the jar that lets that command"
                    + " submit with -Dmapreduce.framework.name=jangada")
    private List<String> words = new ArrayList<>();

    /** Creates the command. */
    public HadoopCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    /** Returns the command line, which leaves all options after the first word to the program. */
    public CommandLine commandLine() {
        return new CommandLine(this).setStopAtPositional(true);
    }

    @Override
    public Integer call() throws InterruptedException {
        try {
            return switch (words.get(0)) {
                case "classpath" -> {
                    terminal.out().println(HadoopJvm.pluginJar());
                    yield ExitCode.SUCCEEDED;
                }
                case "gateway" -> serveDriver();
                case "jar" -> runDriver("org.apache.hadoop.util.RunJar");
                default -> runDriver(words.get(0));
            };
        } catch (IOException e) {
            throw new CommandException(ExitCode.FAILED, String.valueOf(e.getMessage()), e);
        }
    }

    private int runDriver(String mainClass) throws IOException, InterruptedException {
        List<String> options = new ArrayList<>(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        String given = terminal.environment().getOrDefault("HADOOP_OPTS", "") + " "
                + terminal.environment().getOrDefault("HADOOP_CLIENT_OPTS", "");
        if (given.contains("-XX:")) {
            options.clear();
        }
        Stream.of(given.split("\\s+", -1)).filter(option -> !option.isEmpty()).forEach(options::add);
        Stream.of("jangada.launcher", "java.io.tmpdir")
                .filter(name -> System.getProperty(name) != null)
                .forEach(name -> options.add(0, "-D" + name + "=" + System.getProperty(name)));
        tokens.check(cluster.masters(terminal).isPresent());
        if (tokens.token().onStale() == Token.OnStale.RERUN) {
            throw CommandException.usage("a Hadoop job cannot replace its output, so it has no --rerun-stale: remove"
                    + " the output, and the job runs again");
        } else if (tokens.token().isGiven()) {
            options.add("-D" + Settings.TOKEN + "=" + tokens.token().text());
            options.add("-D" + Settings.RETRY_FAILED + "=" + tokens.token().retriesFailed());
            options.add("-D" + Settings.ACCEPT_STALE + "=" + (tokens.token().onStale() == Token.OnStale.ACCEPT));
        }
        List<String> command =
                new ArrayList<>(HadoopJvm.find(terminal.environment()).driverCommand(options));
        command.addAll(List.of(DRIVER, mainClass));
        command.addAll(words.subList(1, words.size()));
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        cluster.masters(terminal)
                .ifPresent(masters -> builder.environment().put(Jangada.MASTERS_VARIABLE, masters.toString()));
        cluster.timeout()
                .ifPresent(time ->
                        builder.environment().put(Jangada.TIMEOUT_VARIABLE, (time.toMillis() + 999) / 1000 + "s"));
        Process driver = builder.start();
        try (InterruptHook unused = new InterruptHook(() -> {
            driver.destroy();
            driver.onExit().join();
        })) {
            return driver.waitFor();
        }
    }

    /** Runs the process through which a driver reaches the cluster. Drivers start it; users do not. */
    private int serveDriver() throws IOException {
        DataInputStream requests = new DataInputStream(new BufferedInputStream(System.in));
        DataOutputStream answers =
                new DataOutputStream(new BufferedOutputStream(new FileOutputStream(FileDescriptor.out)));
        Optional<MasterAddresses> masters = cluster.masters(terminal);
        Optional<EmbeddedCluster> embedded =
                masters.isPresent() ? Optional.empty() : Optional.of(EmbeddedCluster.start());
        MasterAddresses addresses =
                masters.orElseGet(() -> embedded.orElseThrow().masters());
        try (Gateway gateway =
                new Gateway(cluster.client(terminal, addresses, ClientTimeouts.DEFAULT), embedded.isPresent())) {
            embedded.ifPresent(own -> own.onExit(exit -> {
                gateway.cancelEmbeddedJobs();
                return OptionalInt.of(ExitCode.FAILED);
            }));
            gateway.serve(requests, answers);
            return ExitCode.SUCCEEDED;
        } finally {
            embedded.ifPresent(EmbeddedCluster::close);
        }
    }
}
