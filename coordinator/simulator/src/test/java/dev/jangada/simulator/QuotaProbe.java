package dev.jangada.simulator;

import dev.jangada.core.Blob;
import dev.jangada.core.EntryPosition;
import dev.jangada.core.LogFormat;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Reply;
import dev.jangada.core.decide.Coordinator;
import dev.jangada.core.spec.HoldPolicy;
import dev.jangada.core.spec.JobOrigin;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.state.ClusterState;
import dev.jangada.simulator.check.SimCheck;
import dev.jangada.simulator.check.Violation;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Submits jobs until the core refuses, to check the quotas per submitter. Random commands never reach these limits. */
final class QuotaProbe {
    private static final JobSpec.Argument LARGE = new JobSpec.Argument("text", "x".repeat(65_000));

    private final Coordinator core = new Coordinator(new ClusterState());
    private final int arguments;
    private long index;

    private QuotaProbe(int arguments) {
        this.arguments = arguments;
    }

    /** Throws a {@link Violation} unless the quotas are the documented ones. */
    static void run() {
        new QuotaProbe(0).expect(500);
        new QuotaProbe(16).expect(32); // Each job takes 1 MiB.
    }

    private void expect(int share) {
        for (int i = 0; i <= share; i++) {
            SimCheck.QUOTAS_ARE_KEPT.require(submit("ana") == (i < share), "ana has " + i + " of " + share + " jobs");
        }
        SimCheck.QUOTAS_ARE_KEPT.require(submit("bob"), "bob is refused for the jobs of ana");
    }

    private boolean submit(String person) {
        JobSpec spec = new JobSpec(
                "job",
                JobSpec.Program.builtIn("d"),
                List.of(),
                Collections.nCopies(arguments, LARGE),
                List.of(),
                Optional.empty(),
                new JobSpec.Options(2, 3, true, 1_000, 0, 0, 0, HoldPolicy.DEFAULT),
                Blob.EMPTY,
                new JobOrigin(person, new TreeMap<>()));
        index++;
        return core.apply(
                                new EntryPosition(1, index, 1_000, LogFormat.latest()),
                                new Command.SubmitJob("token-" + index, spec))
                        .reply()
                instanceof Reply.JobAccepted;
    }
}
