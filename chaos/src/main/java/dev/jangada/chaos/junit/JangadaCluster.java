package dev.jangada.chaos.junit;

import dev.jangada.chaos.check.CheckResults;
import dev.jangada.chaos.check.Expectation;
import dev.jangada.chaos.check.JobLedger;
import dev.jangada.chaos.cluster.ProcessCluster;
import dev.jangada.chaos.hook.Hook;
import dev.jangada.chaos.hook.HookFile;
import dev.jangada.chaos.process.NodeDisks;
import dev.jangada.chaos.proxy.LinkRule;
import dev.jangada.chaos.proxy.Proxies;
import dev.jangada.cli.cluster.LocalCluster;
import dev.jangada.cli.cluster.NodeOptions;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobStatus;
import dev.jangada.client.internal.shipping.JobSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * A JUnit extension that runs a cluster of real processes and lets a test inject faults. As a static field it runs
 * one cluster for the class, and as an instance field one for each test.
 *
 * <pre>{@code
 * @RegisterExtension static final JangadaCluster cluster = JangadaCluster.of(3, 2);
 *
 * @Test void survivesItsLeader() {
 *     JobHandle job = cluster.submit(Job.of(MyJob.class).input(input).output(output));
 *     cluster.kill(cluster.leader());
 *     job.await();
 * }
 * }</pre>
 *
 * <p>After each test, the extension heals all faults. It then checks that every job passed to {@link #submit} has ended
 * with one outcome, that the masters agree, and that nothing has leaked. The test itself must check the output. If a
 * test fails, the logs are kept and the failure names their directory.
 *
 * <p>It requires Linux and supports one test at a time.
 */
public final class JangadaCluster
        implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final LocalCluster.Size size;
    private final UnaryOperator<NodeOptions> launch;
    private final boolean haveDisks;
    private final boolean isSecured;
    private Optional<RunningCluster> running = Optional.empty();
    private boolean isShared;

    private JangadaCluster(
            LocalCluster.Size size, UnaryOperator<NodeOptions> launch, boolean haveDisks, boolean isSecured) {
        this.isSecured = isSecured;
        this.size = size;
        this.launch = launch;
        this.haveDisks = haveDisks;
    }

    /**
     * Returns a cluster with two slots per worker. Its JVMs use only the C1 compiler, because they are short-lived.
     *
     * @param masters the number of masters: 1, 3 or 5
     * @param workers the number of workers
     */
    public static JangadaCluster of(int masters, int workers) {
        return new JangadaCluster(
                new LocalCluster.Size(masters, workers, 2, "process"),
                options -> options.withJvm("-XX:TieredStopAtLevel=1"),
                false,
                false);
    }

    /** Returns a copy with the given number of slots per worker. */
    public JangadaCluster slots(int number) {
        return new JangadaCluster(
                new LocalCluster.Size(size.masters(), size.workers(), number, size.executor()),
                launch,
                haveDisks,
                isSecured);
    }

    /**
     * Returns a copy that runs user code in the workers' own JVMs. Tasks start faster, but executor processes are not
     * tested.
     */
    public JangadaCluster inProcess() {
        return new JangadaCluster(
                new LocalCluster.Size(size.masters(), size.workers(), size.slots(), "in-process"),
                launch,
                haveDisks,
                isSecured);
    }

    /** Returns a copy with adjusted launch options, such as additional JVM options. */
    public JangadaCluster launchedWith(UnaryOperator<NodeOptions> change) {
        return new JangadaCluster(size, options -> change.apply(launch.apply(options)), haveDisks, isSecured);
    }

    /**
     * Returns a copy in which each node has its own disk, unless {@link NodeDisks#unavailableReason} reports a problem.
     */
    public JangadaCluster ownDisks() {
        return new JangadaCluster(size, launch, true, isSecured);
    }

    /** Returns a copy that uses certificates even if {@code JANGADA_SECURITY} is {@code none}. */
    public JangadaCluster secured() {
        return new JangadaCluster(size, launch, haveDisks, true);
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        isShared = true;
        start();
    }

    private void start() throws IOException {
        running =
                Optional.of(RunningCluster.start(new ProcessCluster.Config(size, true, launch), haveDisks, isSecured));
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IOException {
        if (!isShared) {
            start();
        }
        running()
                .begin(AnnotationSupport.findAnnotation(context.getElement(), Chaos.class)
                        .or(() -> AnnotationSupport.findAnnotation(context.getTestClass(), Chaos.class)));
    }

    @Override
    public void afterEach(ExtensionContext context) throws Exception {
        try {
            running().end(context.getExecutionException());
        } finally {
            if (!isShared) {
                stop();
            }
        }
    }

    @Override
    public void afterAll(ExtensionContext context) throws Exception {
        stop();
    }

    private void stop() throws Exception {
        if (running.isPresent()) {
            running.get().close();
        }
        running = Optional.empty();
    }

    private RunningCluster running() {
        return running.orElseThrow(() -> new IllegalStateException(
                "the cluster is not running: declare it as a field with @RegisterExtension, and use it in a test"));
    }

    /** Returns a client, which is closed together with the cluster. */
    public Jangada client() {
        return running().client();
    }

    /** Returns the addresses for {@link Jangada#connect(String)}. */
    public String masterAddresses() {
        return cluster().masterAddresses();
    }

    /** Returns a directory for inputs and outputs. It is deleted with the cluster, unless a test fails. */
    public Path data() {
        return running().data();
    }

    /** Submits a job and includes it in the checks after the test. */
    public JobHandle submit(Job job) {
        return submit(job, Expectation.anyEnd());
    }

    /** Submits a job, and checks after the test that its outcome was as expected. */
    public JobHandle submit(Job job, Expectation expectation) {
        String token =
                JobSettings.of(job).token().orElseGet(() -> JobSettings.of(job).name() + "-" + UUID.randomUUID());
        JobLedger ledger = running().ledger();
        ledger.expect(token, expectation, JobSettings.of(job).outputPath().map(Path::of));
        JobHandle handle = client().submit(job.named(token).token(token));
        ledger.acknowledged(token, handle.id());
        return handle;
    }

    /** Submits a job and waits up to 90 seconds for it to succeed. */
    public JobStatus run(Job job) {
        return submit(job).await(TIMEOUT);
    }

    /** Returns the ids of the masters: m1, m2 and so on. */
    public List<String> masters() {
        return cluster().masters();
    }

    /** Returns the ids of the workers: w1, w2 and so on. */
    public List<String> workers() {
        return cluster().workers();
    }

    /** Returns the id of the leader, waiting for an election if necessary. */
    public String leader() {
        return running()
                .await("a leader is elected", () -> cluster().health().roles().leader(), TIMEOUT);
    }

    /** Returns the ids of the masters other than the leader. */
    public List<String> followers() {
        String leader = leader();
        return masters().stream().filter(master -> !master.equals(leader)).toList();
    }

    /** Kills a node with SIGKILL. */
    public void kill(String node) {
        cluster().kill(node);
    }

    /** Sends SIGTERM to a node without waiting for it to exit. */
    public void terminate(String node) {
        cluster().terminate(node);
    }

    /** Starts a stopped node with its existing data. */
    public void start(String node) {
        cluster().launch(node);
    }

    /** Kills a node with SIGKILL and starts it again. */
    public void restart(String node) {
        kill(node);
        start(node);
    }

    /** Pauses a node with SIGSTOP. */
    public void pause(String node) {
        cluster().pause(node);
    }

    /** Resumes a paused node. */
    public void resume(String node) {
        cluster().resume(node);
    }

    /** Cuts a node off from the given nodes, in both directions. Clients can still reach it. */
    public void cutOff(String node, List<String> from) {
        links().between(List.of(node), from, LinkRule.HOLD);
    }

    /** Cuts a node off from all other nodes. Clients can still reach it. */
    public void cutOff(String node) {
        cluster().isolate(node);
    }

    /** Restores all links. */
    public void heal() {
        links().heal();
    }

    /** Returns the proxies, for one-way cuts, delays and other link faults. */
    public Proxies links() {
        return cluster().links();
    }

    /** Adds a hook to a node. If the node is running, waits until it has installed the hook. */
    public void hook(String node, Hook hook) {
        cluster().hooks(node).add(hook);
        if (cluster().pid(node).isPresent()) {
            awaitThat(node + " installs the hook " + hook, () -> cluster().isArmed(node));
        }
    }

    /** Waits until a node has reached a hook. */
    public void awaitReached(String node, Hook hook) {
        HookFile file = cluster().hooks(node);
        awaitThat(node + " reaches " + hook, () -> file.timesReached(hook) > 0);
    }

    /** Releases the threads that are paused at a hook. */
    public void release(String node, Hook hook) {
        cluster().hooks(node).release(hook);
    }

    /** Removes all hooks from a node. */
    public void unhook(String node) {
        cluster().hooks(node).clear();
    }

    /** Waits until every node is running and connected. */
    public void awaitHealthy() {
        List<String> missing = cluster().health().awaitHealthy(TIMEOUT);
        if (!missing.isEmpty()) {
            throw new AssertionError("the cluster is not healthy after " + TIMEOUT.toSeconds() + " s: "
                    + String.join("; ", missing) + ". " + running().logLocation());
        }
    }

    /** Waits up to 90 seconds for a condition. {@code what} describes it in the failure message. */
    public void awaitThat(String what, BooleanSupplier condition) {
        running().awaitThat(what, condition, TIMEOUT);
    }

    /** Returns the underlying process cluster. */
    public ProcessCluster cluster() {
        return running().processes();
    }

    /** Returns the results of the checks in the current test. */
    public CheckResults findings() {
        return running().findings();
    }

    /** Returns the nodes' disks. There are none without {@link #ownDisks}. */
    public NodeDisks disks() {
        return running().disks();
    }

    /** Returns the contents of a node's log. */
    public String log(String node) throws IOException {
        return Files.readString(cluster().log(node));
    }
}
