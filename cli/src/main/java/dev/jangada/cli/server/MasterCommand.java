package dev.jangada.cli.server;

import dev.jangada.cli.cluster.ClusterLayout.MasterNode;
import dev.jangada.cli.config.Setting;
import dev.jangada.cli.config.Settings;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.common.Durations;
import dev.jangada.console.ConsoleExtension;
import dev.jangada.data.Warehouse;
import dev.jangada.master.Master;
import dev.jangada.master.MasterConfiguration;
import dev.jangada.master.leader.LeaderSettings;
import dev.jangada.master.ratis.config.RatisConfiguration;
import dev.jangada.master.ratis.config.SnapshotInterval;
import dev.jangada.master.ratis.config.StartMode;
import dev.jangada.master.replication.FatalErrorHandler;
import dev.jangada.master.replication.HeapCheck;
import dev.jangada.master.replication.Leadership.MasterAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/** Implements {@code jangada master}, which reads the master's settings and runs it in the foreground. */
@Command(
        name = "master",
        description = "Run a master in the foreground. On SIGTERM or Ctrl-C, it transfers leadership and exits.",
        footerHeading = "%nSettings can also come from JANGADA_* environment variables or the --config"
                + " file.%n%nExamples:%n",
        footer = {
            "  jangada master --id m1 --directory /var/lib/jangada/m1 --security blue/master/m1 --group"
                    + " m1=...,m2=...,m3=... --bootstrap",
            "  jangada master --config master.properties --print-config"
        })
public final class MasterCommand extends ServerCommand {
    /** At this scale, an election takes about a minute, and a silent worker is suspected after five. */
    private static final int MAX_TIMEOUT_SCALE = 60;

    private static final List<Setting> SETTINGS = List.of(
            Setting.of("id", "ID", "id of this master; must not change between starts"),
            Setting.of("directory", "DIR", "directory for the Raft log and snapshots, preferably on a dedicated disk"),
            Setting.of(
                    "group",
                    RaftGroupSetting.FORM,
                    "all masters and their Raft, API and HTTP addresses, each HOST:PORT"),
            Setting.of("cluster-id", "ID", "id of the cluster (default for a new cluster: derived from --group)"),
            Setting.of("listen-host", "HOST", "host to listen on (default: the host in this master's addresses)"),
            Setting.of(
                    "warehouse",
                    "LOCATION",
                    "location of named data sets: a directory shared by all workers, s3://... or hdfs://..."),
            Setting.of("otlp-endpoint", "URL", "OpenTelemetry collector for job traces, such as http://collector:4318"),
            Setting.of(
                    "restart-command",
                    "TEXT",
                    "command that the console suggests for restarting a process; {} stands for its id"),
            Setting.of(
                    "job-retention",
                    "DURATION",
                    "30d",
                    "how long the summaries, failure logs and tokens of ended jobs are kept, up to 3,000"
                            + " jobs and 16 MiB"),
            Setting.of(
                    "timeout-scale",
                    "N",
                    "1",
                    "multiplies the timeouts of elections, workers and shuffles, for slow machines; give all"
                            + " masters the same value"),
            Setting.of("snapshot-entries", "N", "advanced: number of log entries between snapshots"),
            Setting.of(
                    "retained-entries",
                    "N",
                    "advanced: number of log entries to retain before a snapshot; requires --snapshot-entries"),
            Setting.of(
                    "raft-log-format",
                    "N",
                    "advanced: keep writing this log format after an upgrade, so that you can roll back"),
            Setting.flag(
                    "bootstrap", "create a new cluster with the other masters in --group; requires an empty directory"),
            Setting.flag("join", "start without state and wait to be added to a cluster; requires an empty directory"),
            Setting.flag(
                    "stop-scheduling",
                    "assign no tasks while this master leads, so that a harmful job can be cancelled; give it to all"
                            + " masters"),
            SecuritySetting.SETTING);

    private static final int MAX_RETENTION_DAYS = 3_650;
    private static final MasterAddress UNKNOWN_ADDRESS = new MasterAddress("", "", "", "");

    public MasterCommand(Terminal terminal) {
        super(terminal, SETTINGS);
    }

    @Override
    Server start(Settings settings) throws Exception {
        MasterConfiguration configuration = configuration(settings);
        settings.check();
        Optional<String> tooSmall = HeapCheck.problem(HeapCheck.heapBytes());
        if (tooSmall.isPresent()) {
            throw new CommandException(FatalErrorHandler.OUT_OF_MEMORY, tooSmall.get());
        }
        HeapCheck.endWhenExhausted(configuration.fatal());
        Master master = Master.start(configuration, ConsoleExtension::new);
        SecuritySetting.warn(configuration.security());
        return Server.closing(master);
    }

    private static MasterConfiguration configuration(Settings settings) {
        String id = settings.text("id");
        List<MasterAddress> group = settings.parsed("group", RaftGroupSetting::parse).orElse(List.of()).stream()
                .map(MasterCommand::address)
                .toList();
        Optional<MasterAddress> self =
                group.stream().filter(master -> master.id().equals(id)).findFirst();
        if (self.isEmpty() && !group.isEmpty()) {
            settings.problem("group", "has no master '" + id + "': add this master and its addresses");
        }
        StartMode mode = mode(settings);
        if (mode == StartMode.JOIN && group.size() == 1) {
            settings.problem("group", "lists only this master: add at least one master of the cluster to join");
        }
        Optional<String> bindHost = settings.find("listen-host");

        return new MasterConfiguration(
                clusterId(settings, mode, group),
                self.orElse(UNKNOWN_ADDRESS),
                group,
                Path.of(settings.text("directory")),
                mode,
                bindHost.orElse(null),
                SecuritySetting.of(settings),
                LeaderSettings.DEFAULT
                        .scaled(timeoutScale(settings))
                        .withSchedulingStopped(settings.isOn("stop-scheduling"))
                        .keepingJobsFor(settings.parsed("job-retention", MasterCommand::retention)
                                .orElse(Duration.ZERO)),
                snapshots(settings),
                logFormat(settings),
                FatalErrorHandler.haltProcess(),
                settings.find("warehouse")
                        .map(location -> Warehouse.at(location).location())
                        .orElse(""),
                settings.find("otlp-endpoint").orElse(""),
                settings.find("restart-command").orElse(""));
    }

    private static Duration retention(String text) {
        Duration time = Durations.parse(text);
        if (time.compareTo(Duration.ofMinutes(1)) < 0 || time.toDays() > MAX_RETENTION_DAYS) {
            throw new IllegalArgumentException("must be from 1m to " + MAX_RETENTION_DAYS + "d");
        }
        return time;
    }

    private static int timeoutScale(Settings settings) {
        int scale = settings.number("timeout-scale", 1);
        if (scale > MAX_TIMEOUT_SCALE) {
            settings.problem("timeout-scale", "may be at most " + MAX_TIMEOUT_SCALE);
        }
        return Math.max(1, Math.min(scale, MAX_TIMEOUT_SCALE));
    }

    private static int logFormat(Settings settings) {
        if (settings.find("raft-log-format").isEmpty()) {
            return MasterConfiguration.latestLogFormat();
        }
        int format = settings.number("raft-log-format", 1);
        if (format > MasterConfiguration.latestLogFormat()) {
            settings.problem(
                    "raft-log-format",
                    "is newer than " + MasterConfiguration.latestLogFormat()
                            + ", the newest format that this version supports");
        }
        return format;
    }

    private static @Nullable SnapshotInterval snapshots(Settings settings) {
        if (settings.find("snapshot-entries").isEmpty()) {
            if (settings.find("retained-entries").isPresent()) {
                settings.problem("retained-entries", "requires --snapshot-entries");
            }
            return null;
        }
        int entries = settings.number("snapshot-entries", SnapshotInterval.MIN_ENTRIES);
        int kept = settings.find("retained-entries").isPresent() ? settings.number("retained-entries", 0) : 0;
        return new SnapshotInterval(entries, kept);
    }

    private static @Nullable String clusterId(Settings settings, StartMode mode, List<MasterAddress> group) {
        Optional<String> given = settings.find("cluster-id");
        if (given.isPresent() || mode != StartMode.BOOTSTRAP || group.isEmpty()) {
            return given.orElse(null);
        }
        return RatisConfiguration.clusterId("jangada", group);
    }

    private static StartMode mode(Settings settings) {
        boolean bootstraps = settings.isOn("bootstrap");
        boolean joins = settings.isOn("join");
        if (bootstraps && joins) {
            settings.problem(
                    "join", "cannot be combined with --bootstrap: a master either creates a cluster or joins one");
        }
        return bootstraps ? StartMode.BOOTSTRAP : joins ? StartMode.JOIN : StartMode.RESTART;
    }

    private static MasterAddress address(MasterNode node) {
        return new MasterAddress(node.id(), node.raft(), node.api(), node.http());
    }
}
