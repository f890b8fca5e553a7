package dev.jangada.integration.deployment;

import static org.awaitility.Awaitility.await;

import dev.jangada.integration.support.UserShell;
import dev.jangada.master.FreePorts;
import dev.jangada.testsupport.Timeouts;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs Slurm with one node as the calling user, who must be root. It keeps all its files in one directory. */
final class SlurmServer implements AutoCloseable {
    private static final String CONFIGURATION = """
            ClusterName=test
            SlurmctldHost=%2$s(127.0.0.1)
            SlurmctldPort=%3$d
            SlurmdPort=%4$d
            SlurmUser=root
            AuthInfo=socket=%1$s/munge.socket
            StateSaveLocation=%1$s
            SlurmdSpoolDir=%1$s/spool
            SlurmctldPidFile=%1$s/slurmctld.pid
            SlurmdPidFile=%1$s/slurmd.pid
            ProctrackType=proctrack/linuxproc
            TaskPlugin=task/none
            SelectType=select/cons_tres
            SelectTypeParameters=CR_CPU
            SlurmdParameters=config_overrides
            SchedulerParameters=batch_sched_delay=0,sched_interval=1
            NodeName=node NodeHostname=%2$s NodeAddr=127.0.0.1 CPUs=4 RealMemory=8192
            PartitionName=all Nodes=node Default=YES
            """;

    private final List<Process> daemons = new ArrayList<>();
    private final Path directory;

    SlurmServer(Path directory) throws IOException {
        Tool.SLURM.require();
        this.directory = Files.createDirectories(directory);
        List<Integer> ports = FreePorts.find(2, directory);
        String host = new UserShell(directory).succeed("hostname -s").strip();
        Files.writeString(
                directory.resolve("slurm.conf"), CONFIGURATION.formatted(directory, host, ports.get(0), ports.get(1)));
        new UserShell(directory).succeed("umask 077; head -c 128 /dev/urandom > munge.key");
        start(
                "munged",
                "-Ff",
                "--socket=" + directory.resolve("munge.socket"),
                "--key-file=munge.key",
                "--pid-file=munge.pid",
                "--seed-file=munge.seed");
        await().atMost(Timeouts.MEDIUM).until(() -> Files.exists(directory.resolve("munge.socket")));
        start("slurmctld", "-D");
        start("slurmd", "-D", "-N", "node");
    }

    private void start(String program, String... arguments) throws IOException {
        List<String> command =
                new ArrayList<>(List.of(Tool.SLURM.require(program).toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(program + ".log").toFile());
        builder.environment().put("SLURM_CONF", directory.resolve("slurm.conf").toString());
        daemons.add(builder.start());
    }

    /** Returns the shell command that lets the commands of Slurm find this server. */
    String export() {
        return "export SLURM_CONF=" + directory.resolve("slurm.conf") + "; ";
    }

    @Override
    public void close() {
        daemons.forEach(Process::destroyForcibly);
    }
}
