package dev.jangada.hadoop.driver;

import dev.jangada.hadoop.job.CacheEntry;
import dev.jangada.hadoop.job.KeyEncoding;
import dev.jangada.hadoop.job.Settings;
import dev.jangada.hadoop.job.Splits;
import dev.jangada.hadoop.protocol.Field;
import dev.jangada.hadoop.protocol.Message;
import dev.jangada.hadoop.protocol.ShippedNames;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.FileUtil;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.mapred.FileInputFormat;
import org.apache.hadoop.mapred.FileOutputFormat;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapreduce.JobID;
import org.apache.hadoop.mapreduce.MRJobConfig;
import org.apache.hadoop.mapreduce.TaskType;
import org.apache.hadoop.mapreduce.lib.db.DBConfiguration;
import org.apache.hadoop.mapreduce.lib.input.MultipleInputs;
import org.apache.hadoop.mapreduce.lib.join.CompositeInputFormat;
import org.apache.hadoop.mapreduce.lib.partition.TotalOrderPartitioner;
import org.apache.hadoop.mapreduce.split.JobSplit;
import org.apache.hadoop.mapreduce.split.SplitMetaInfoReader;

/** Turns the directory that Hadoop's client has written for a job into a request to the gateway. */
final class JobPacker {
    /** A larger local file that the program adds to the cache is not shipped, so the workers must have it. */
    private static final long MAX_SHIPPED_BYTES = 32 << 20;

    /** Further inputs are neither shown in the console nor compared between hosts. */
    private static final int MAX_INPUTS = 100;

    /** The side inputs must fit into the 64 KiB of a job's options. */
    private static final int MAX_SIDE_INPUT_CHARS = 16 << 10;

    /** A path in the expression of a map-side join. */
    private static final Pattern JOINED = Pattern.compile("\"([^\"]+)\"");

    private static final int MAX_NAME_LENGTH = 100;
    private static final int MAX_ATTEMPTS = 1_000;
    private static final long MIN_TIMEOUT_MILLIS = 1_000;
    private static final long MAX_TIMEOUT_MILLIS = 365L * 24 * 3_600_000;
    private static final Pattern OPTION = Pattern.compile("(?:[^\\s\"']++|\"[^\"]*+\"|'[^']*+')++");

    private final JobConf job;
    private final JobID id;
    private final File directory;
    private final OutputPlan output;
    private final Splits splits;

    JobPacker(JobConf job, JobID id, File directory, OutputPlan output) {
        this.job = job;
        this.id = id;
        this.directory = directory;
        this.output = output;
        this.splits = new Splits(job, new Path(new Path(directory.toURI()), ShippedNames.SPLITS));
    }

    /** Returns the files of the job's splits, once the job is packed. */
    List<Path> inputFiles() {
        return splits.files();
    }

    Message pack(long inputVersion) throws IOException {
        if (job.getNumReduceTasks() > 0) {
            job.setEnum(Settings.KEY_ENCODING, KeyEncoding.of(job));
        }
        recordLibraries();
        job.setBoolean(Settings.FLAT_CLASS_PATH, hasFlatClassPath());
        Map<String, File> files = cacheFiles();
        files.put(ShippedNames.SPLITS, new File(directory, ShippedNames.SPLITS));
        try (DataOutputStream out = new DataOutputStream(create(files, ShippedNames.DESCRIPTION))) {
            describe().add(Field.INPUT_VERSION, inputVersion).writeTo(out);
        }
        try (OutputStream out = create(files, ShippedNames.CONFIGURATION)) {
            job.writeXml(out);
        }
        long timeout = job.getLong(MRJobConfig.TASK_TIMEOUT, 0);
        boolean hasReduces = job.getNumReduceTasks() > 0;
        int attempts = Math.max(job.getMaxMapAttempts(), hasReduces ? job.getMaxReduceAttempts() : 1);
        Message request = new Message(Message.Kind.SUBMIT)
                .add(Field.HADOOP_ID, id)
                .add(Field.NAME, name())
                .addPairs(Field.FILE, files)
                .add(Field.PRIORITY, job.get(MRJobConfig.PRIORITY, "DEFAULT"))
                .addAll(Field.INPUT, inputs())
                .addAll(Field.SIDE_INPUT, sideInputs(files.values()))
                .add(Field.MAX_ATTEMPTS, Math.max(1, Math.min(MAX_ATTEMPTS, attempts)))
                .add(
                        Field.SPECULATES,
                        job.getMapSpeculativeExecution() && (!hasReduces || job.getReduceSpeculativeExecution()))
                .add(
                        Field.TIMEOUT_MILLIS,
                        timeout <= 0 || timeout > MAX_TIMEOUT_MILLIS ? 0 : Math.max(MIN_TIMEOUT_MILLIS, timeout));
        output.published().ifPresent(path -> request.add(Field.OUTPUT, OutputPlan.toJangada(path)));
        Path given = FileOutputFormat.getOutputPath(job);
        if (output.hasOwnCommitter() && given != null) {
            request.add(Field.DIRECT_OUTPUT, qualified(given));
        }
        if (job.getJar() != null) {
            request.add(Field.JAR, localJar());
        }
        return request;
    }

    /**
     * Hadoop's own classes load a JDBC driver, and use the job's versions of libraries, only from the JVM's class path.
     */
    private boolean hasFlatClassPath() {
        return !job.getBoolean(MRJobConfig.MAPREDUCE_JOB_CLASSLOADER, false)
                && (!job.getBoolean(Settings.REUSE_JVM, true)
                        || job.get(DBConfiguration.DRIVER_CLASS_PROPERTY) != null
                        || job.getBoolean(MRJobConfig.MAPREDUCE_JOB_USER_CLASSPATH_FIRST, false));
    }

    private OutputStream create(Map<String, File> files, String name) throws IOException {
        File file = new File(directory, "shipped-" + name);
        files.put(name, file);
        return new BufferedOutputStream(new FileOutputStream(file));
    }

    private String name() {
        String name = job.getJobName().replaceAll("\\p{Cntrl}", " ").strip();
        int end = name.offsetByCodePoints(0, Math.min(MAX_NAME_LENGTH, name.codePointCount(0, name.length())));
        return name.isEmpty() ? id.toString() : name.substring(0, end);
    }

    /** Hadoop's client has copied the jar, unless it is on a remote file system. */
    private File localJar() throws IOException {
        File jar = new File(directory, "job.jar");
        if (!jar.exists()) {
            Path remote = new Path(job.getJar());
            FileUtil.copy(remote.getFileSystem(job), remote, jar, false, job);
        }
        return jar;
    }

    /**
     * Hadoop's client adds {@code libjars/*} of its directory to the cache, but does not copy local jars there. This
     * records the jars for which that entry stands.
     */
    private void recordLibraries() {
        job.unset(Settings.LIBRARY_WILDCARD); // A task that submits a job passes on its own settings.
        List<String> cached = CacheEntry.of(job).stream()
                .filter(entry -> !entry.isArchive())
                .map(entry -> entry.uri().getPath())
                .toList();
        job.setStrings(
                Settings.LIBRARIES,
                job.getStringCollection(MRJobConfig.CLASSPATH_FILES).stream()
                        .map(jar -> new Path(jar).toUri().getPath())
                        .filter(path -> !cached.contains(path))
                        .distinct()
                        .map(path -> new File(path).toURI().toString())
                        .toArray(String[]::new));
        job.set(Settings.LIBRARY_WILDCARD, directory.getPath() + "/libjars/*");
    }

    private Map<String, File> cacheFiles() throws IOException {
        List<String> fromCommandLine = Stream.of("tmpfiles", "tmpjars", "tmparchives")
                .flatMap(setting -> job.getStringCollection(setting).stream())
                .map(uri -> URI.create(uri).getPath())
                .toList();
        Map<String, File> files = new TreeMap<>();
        for (CacheEntry entry : CacheEntry.of(job)) {
            Path source = entry.source(job);
            File file = new File(source.toUri().getPath());
            if (source.toUri().getScheme().equals("file")
                    && (file.toPath().startsWith(directory.toPath())
                            || fromCommandLine.contains(file.getPath())
                            || FileUtil.getDU(file) <= MAX_SHIPPED_BYTES)) {
                files.put(ShippedNames.cached(entry.position()) + "/" + source.getName(), file);
            }
        }
        return files;
    }

    /** Returns the input paths that the workers can examine with Jangada's own storages. */
    private List<String> inputs() throws IOException {
        String scheme = output.published().map(path -> path.toUri().getScheme()).orElse("file");
        List<String> inputs = new ArrayList<>();
        for (Path given :
                Stream.of(FileInputFormat.getInputPaths(job)).limit(MAX_INPUTS).toList()) {
            String own = given.toUri().getScheme();
            if (scheme.equals(own) || "file".equals(own)) {
                inputs.add(OutputPlan.toJangada(given));
            }
        }
        return inputs;
    }

    /** Returns the files, directories and globs that the job's settings name as its input. */
    static List<Path> inputPaths(JobConf job) {
        List<Path> named = new ArrayList<>(List.of(FileInputFormat.getInputPaths(job)));
        job.getStringCollection(MultipleInputs.DIR_FORMATS)
                .forEach(pair -> named.add(new Path(pair.split(";", -1)[0])));
        JOINED.matcher(job.get(CompositeInputFormat.JOIN_EXPR, ""))
                .results()
                .forEach(path -> named.add(new Path(path.group(1))));
        return named;
    }

    /**
     * Returns the other paths that the job's settings name for reading. If there are too many, returns their
     * directories.
     */
    private Set<String> sideInputs(Collection<File> shipped) throws IOException {
        List<Path> named = inputPaths(job);
        for (String setting : List.of(TotalOrderPartitioner.PARTITIONER_PATH, Settings.SIDE_INPUTS)) {
            job.getTrimmedStringCollection(setting).forEach(path -> named.add(new Path(path)));
        }
        for (CacheEntry entry : CacheEntry.of(job)) {
            named.add(entry.source(job));
        }
        Set<String> paths = new TreeSet<>();
        for (Path path : named) {
            paths.add(qualified(path));
        }
        inputs().forEach(paths::remove);
        shipped.forEach(file -> paths.remove(file.getPath()));
        while (paths.stream().mapToInt(String::length).sum() > MAX_SIDE_INPUT_CHARS) {
            String longest = Collections.max(paths, Comparator.comparingInt(String::length));
            String parent = longest.substring(0, longest.lastIndexOf('/', longest.length() - 2) + 1);
            paths.removeIf(path -> path.startsWith(parent));
            paths.add(parent);
        }
        return paths;
    }

    private String qualified(Path path) {
        return OutputPlan.toJangada(path.makeQualified(FileSystem.getDefaultUri(job), job.getWorkingDirectory()));
    }

    private Message describe() throws IOException {
        Message description = new Message(Message.Kind.JOB);
        long bytes = 0;
        Path folder = new Path(directory.toURI());
        for (JobSplit.TaskSplitMetaInfo split :
                SplitMetaInfoReader.readSplitMetaInfo(id, FileSystem.getLocal(job), job, folder)) {
            description.add(Field.SPLIT, split.getStartOffset() + " " + splits.version(split.getStartOffset()));
            bytes += Math.max(0, Math.min(Long.MAX_VALUE - bytes, split.getInputDataLength()));
        }
        // A reduce task that has committed by itself cannot be taken back, so it must not run again.
        boolean isDeterministic = output.published().isEmpty() || job.getBoolean(Settings.DETERMINISTIC, false);
        return description
                .add(Field.INPUT_BYTES, bytes)
                .add(Field.REDUCES, job.getNumReduceTasks())
                .add(Field.DETERMINISTIC, isDeterministic)
                .add(Field.OWN_COMMITTER, output.hasOwnCommitter())
                .add(Field.FLAT_CLASS_PATH, hasFlatClassPath())
                .add(Field.JOB_CLASSES_FIRST, job.getBoolean(MRJobConfig.MAPREDUCE_JOB_USER_CLASSPATH_FIRST, false))
                .addAll(Field.OPERATOR, operators())
                .addAll(Field.MAP_OPTION, options(TaskType.MAP))
                .addAll(Field.REDUCE_OPTION, options(TaskType.REDUCE))
                .addPairs(Field.MAP_VARIABLE, variables(MRJobConfig.MAP_ENV))
                .addPairs(Field.REDUCE_VARIABLE, variables(MRJobConfig.REDUCE_ENV));
    }

    private List<String> operators() {
        return Stream.of(
                        job.get(MRJobConfig.MAP_CLASS_ATTR, job.get("mapred.mapper.class", "")),
                        job.get(MRJobConfig.COMBINE_CLASS_ATTR, job.get("mapred.combiner.class", "")),
                        job.get(MRJobConfig.REDUCE_CLASS_ATTR, job.get("mapred.reducer.class", "")))
                .filter(name -> !name.isEmpty())
                .map(name -> name.substring(name.lastIndexOf('.') + 1))
                .distinct()
                .toList();
    }

    /** Returns the JVM options, including the heap size that Hadoop derives from the task's memory. */
    private List<String> options(TaskType type) {
        return OPTION.matcher(job.getTaskJavaOpts(type))
                .results()
                .map(option -> option.group().replaceAll("\"([^\"]*)\"|'([^']*)'", "$1$2"))
                .map(option -> option.replace("@taskid@", "task").replace("<LOG_DIR>", "."))
                .filter(option -> !option.equals("<ADD_OPENS>")) // Hadoop 3.4 adds it for YARN to replace.
                .toList();
    }

    /** Reads {@code SETTING=A=1,B=2} and {@code SETTING.A=1}. */
    private Map<String, String> variables(String setting) {
        Map<String, String> variables = new TreeMap<>();
        Matcher pairs = Pattern.compile("(?:^|,)\\s*(\\w+)=(.*?)(?=,\\s*\\w+=|$)")
                .matcher(job.get(setting, job.get("mapred.child.env", "")));
        while (pairs.find()) {
            variables.put(pairs.group(1), pairs.group(2));
        }
        variables.putAll(job.getPropsWithPrefix(setting + "."));
        return variables;
    }
}
