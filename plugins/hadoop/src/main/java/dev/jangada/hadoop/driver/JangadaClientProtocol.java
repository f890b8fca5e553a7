package dev.jangada.hadoop.driver;

import dev.jangada.hadoop.job.TemporarySettings;
import dev.jangada.hadoop.protocol.Field;
import dev.jangada.hadoop.protocol.Message;
import dev.jangada.hadoop.protocol.ShippedNames;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.hadoop.fs.FileUtil;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.ipc.ProtocolSignature;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapreduce.Cluster;
import org.apache.hadoop.mapreduce.ClusterMetrics;
import org.apache.hadoop.mapreduce.Counters;
import org.apache.hadoop.mapreduce.JobID;
import org.apache.hadoop.mapreduce.JobStatus;
import org.apache.hadoop.mapreduce.MRJobConfig;
import org.apache.hadoop.mapreduce.QueueAclsInfo;
import org.apache.hadoop.mapreduce.QueueInfo;
import org.apache.hadoop.mapreduce.TaskAttemptID;
import org.apache.hadoop.mapreduce.TaskCompletionEvent;
import org.apache.hadoop.mapreduce.TaskReport;
import org.apache.hadoop.mapreduce.TaskTrackerInfo;
import org.apache.hadoop.mapreduce.TaskType;
import org.apache.hadoop.mapreduce.protocol.ClientProtocol;
import org.apache.hadoop.mapreduce.security.token.delegation.DelegationTokenIdentifier;
import org.apache.hadoop.mapreduce.v2.LogParams;
import org.apache.hadoop.security.Credentials;
import org.apache.hadoop.security.authorize.AccessControlList;
import org.apache.hadoop.security.token.Token;
import org.jspecify.annotations.Nullable;

/** Implements Hadoop's client protocol for one Jangada cluster. Thread-safe. */
final class JangadaClientProtocol implements ClientProtocol {
    private static final long WAIT_MILLIS = 200;

    private final GatewayProcess gateway;
    private final boolean isEmbedded;
    /** The private directory in which Hadoop's client writes the files of each job. */
    private final File staging;
    /** Makes the job ids unique among drivers. Parts of Hadoop expect it to be a number. */
    private final String identifier = String.valueOf(
            System.currentTimeMillis() * 1_000_000 + ThreadLocalRandom.current().nextInt(1_000_000));

    private final DriverTokens tokens;
    private final AtomicInteger lastJob = new AtomicInteger();
    private final Map<String, TrackedJob> jobs = new ConcurrentHashMap<>();

    JangadaClientProtocol(GatewayProcess gateway, boolean isEmbedded) throws IOException {
        this.gateway = gateway;
        this.isEmbedded = isEmbedded;
        this.tokens = new DriverTokens(gateway, isEmbedded);
        this.staging = Files.createTempDirectory("jangada-hadoop-").toRealPath().toFile();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            gateway.close();
            FileUtil.fullyDelete(staging);
        }));
    }

    @Override
    public JobID getNewJobID() {
        return new JobID(identifier, lastJob.incrementAndGet());
    }

    @Override
    public JobStatus submitJob(JobID id, String submitted, Credentials credentials)
            throws IOException, InterruptedException {
        File directory = new File(new Path(submitted).toUri().getPath());
        File file = new File(directory, ShippedNames.CONFIGURATION);
        JobConf job = new JobConf(false);
        job.addResource(new Path(file.toURI()));
        SettingRules.check(job, credentials);
        TemporarySettings.restore(job);
        job.set(MRJobConfig.ID, id.toString());
        DriverTokens.Claim claim = tokens.claim(job, new File(directory, "job.jar"));
        OutputPlan output;
        try {
            if (claim.existing().isEmpty()) {
                DeferredOutputCheck.run(job, id);
            }
            output = OutputPlan.of(job, id);
        } catch (ClassNotFoundException e) {
            throw new IOException("the job's OutputFormat is not on the driver's class path: " + e.getMessage(), e);
        }
        JobConf shipped = new JobConf(job);
        if (!isEmbedded) {
            SettingRules.removeSecrets(shipped);
        }
        Message first = claim.existing().orElse(null);
        if (first == null) {
            JobPacker packer = new JobPacker(shipped, id, directory, output);
            Message request = claim.addTo(packer.pack(claim.inputVersion()));
            new InputCheck(job, gateway).run(packer.inputFiles());
            first = gateway.call(request);
        }
        // Hadoop's client reads the configuration again to find a job by its id.
        for (File other : FileUtil.listFiles(directory)) {
            if (!other.equals(file)) {
                FileUtil.fullyDelete(other);
            }
        }
        TrackedJob tracked = new TrackedJob(gateway, id, file.getPath(), first);
        tracked.submitted(job, output, claim.token());
        jobs.put(id.toString(), tracked);
        if (isEmbedded) {
            keepAliveFor(tracked);
        }
        return tracked.status();
    }

    /** Keeps the JVM running if the driver's main method returns before the job ends, as Hadoop's local runner does. */
    private static void keepAliveFor(TrackedJob job) {
        Thread thread = new Thread(
                () -> {
                    try {
                        while (!job.status().isJobComplete()) {
                            Thread.sleep(WAIT_MILLIS);
                        }
                    } catch (IOException | InterruptedException e) {
                        // The driver gets the same error when it asks for the job.
                    }
                },
                "jangada-job");
        thread.setDaemon(false);
        thread.start();
    }

    private Optional<TrackedJob> find(JobID id) throws IOException {
        if (!jobs.containsKey(id.toString())) {
            Message found = gateway.call(new Message(Message.Kind.STATUS).add(Field.HADOOP_ID, id));
            if (found.find(Field.JOB_ID).isPresent()) {
                File empty = new File(staging, id + ".xml");
                Files.writeString(empty.toPath(), "<configuration/>");
                jobs.putIfAbsent(id.toString(), new TrackedJob(gateway, id, empty.getPath(), found));
            }
        }
        return Optional.ofNullable(jobs.get(id.toString()));
    }

    private TrackedJob require(JobID id) throws IOException {
        return find(id).orElseThrow(() -> new IOException("the cluster has no job " + id));
    }

    @Override
    public @Nullable JobStatus getJobStatus(JobID id) throws IOException {
        Optional<TrackedJob> job = find(id);
        return job.isPresent() ? job.get().status() : null;
    }

    @Override
    public Counters getJobCounters(JobID id) throws IOException {
        return require(id).counters();
    }

    @Override
    public void killJob(JobID id) throws IOException {
        require(id).kill();
    }

    @Override
    public JobStatus[] getAllJobs() throws IOException {
        List<JobStatus> all = new ArrayList<>();
        for (String id : gateway.call(new Message(Message.Kind.LIST)).all(Field.HADOOP_ID)) {
            all.add(require(JobID.forName(id)).status());
        }
        return all.toArray(JobStatus[]::new);
    }

    @Override
    public ClusterMetrics getClusterMetrics() throws IOException {
        Message cluster = gateway.call(new Message(Message.Kind.CLUSTER));
        // Programs derive their number of tasks from these, and would do nothing with 0.
        int slots = Math.max(1, cluster.number(Field.SLOTS));
        int workers = Math.max(1, cluster.all(Field.WORKER).size());
        return new ClusterMetrics(0, 0, 0, 0, 0, 0, slots, slots, lastJob.get(), workers, 0, 0);
    }

    @Override
    public TaskTrackerInfo[] getActiveTrackers() throws IOException {
        return gateway.call(new Message(Message.Kind.CLUSTER)).all(Field.WORKER).stream()
                .map(TaskTrackerInfo::new)
                .toArray(TaskTrackerInfo[]::new);
    }

    @Override
    public String getSystemDir() {
        return getStagingAreaDir();
    }

    @Override
    public String getStagingAreaDir() {
        // Hadoop's client creates it. It would run a command to check the owner of an existing directory.
        return new Path(new File(staging, "jobs").toURI()).toString();
    }

    @Override
    public String getJobHistoryDir() {
        return getStagingAreaDir();
    }

    @Override
    public String getFilesystemName() {
        return "file:///";
    }

    @Override
    public Cluster.JobTrackerStatus getJobTrackerStatus() {
        return Cluster.JobTrackerStatus.RUNNING;
    }

    @Override
    public long getTaskTrackerExpiryInterval() {
        return 0;
    }

    @Override
    public TaskTrackerInfo[] getBlacklistedTrackers() {
        return new TaskTrackerInfo[0];
    }

    @Override
    public TaskReport[] getTaskReports(JobID id, TaskType type) {
        return new TaskReport[0];
    }

    @Override
    public TaskCompletionEvent[] getTaskCompletionEvents(JobID id, int from, int maxEvents) {
        return new TaskCompletionEvent[0];
    }

    @Override
    public String[] getTaskDiagnostics(TaskAttemptID attempt) {
        return new String[0];
    }

    @Override
    public AccessControlList getQueueAdmins(String queue) {
        return new AccessControlList(" ");
    }

    @Override
    public QueueInfo[] getQueues() {
        return new QueueInfo[] {getQueue(JobConf.DEFAULT_QUEUE_NAME)};
    }

    @Override
    public QueueInfo getQueue(String name) {
        return new QueueInfo(name, "Jangada has no queues");
    }

    @Override
    public QueueInfo[] getRootQueues() {
        return getQueues();
    }

    @Override
    public QueueInfo[] getChildQueues(String queue) {
        return new QueueInfo[0];
    }

    @Override
    public QueueAclsInfo[] getQueueAclsForCurrentUser() {
        return new QueueAclsInfo[0];
    }

    @Override
    public void setJobPriority(JobID id, String priority) throws IOException {
        require(id).setPriority(priority);
    }

    @Override
    public boolean killTask(TaskAttemptID attempt, boolean shouldFail) throws IOException {
        throw new IOException("Jangada cannot kill a single attempt: kill the job");
    }

    @Override
    public LogParams getLogFileParams(JobID id, TaskAttemptID attempt) throws IOException {
        throw new IOException("Jangada does not use YARN's logs: run jangada jobs logs");
    }

    @Override
    public Token<DelegationTokenIdentifier> getDelegationToken(Text renewer) throws IOException {
        throw noTokens();
    }

    @Override
    public long renewDelegationToken(Token<DelegationTokenIdentifier> token) throws IOException {
        throw noTokens();
    }

    @Override
    public void cancelDelegationToken(Token<DelegationTokenIdentifier> token) throws IOException {
        throw noTokens();
    }

    private static IOException noTokens() {
        return new IOException("Jangada has no delegation tokens: it identifies users by their certificates");
    }

    @Override
    public long getProtocolVersion(String protocol, long clientVersion) {
        return versionID;
    }

    @Override
    public ProtocolSignature getProtocolSignature(String protocol, long clientVersion, int methodsHash) {
        return new ProtocolSignature(versionID, null);
    }
}
