package dev.jangada.testsupport;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A program that a suite needs. A test that lacks a tool fails, and the message has the command that installs it.
 * {@code tests/install-tools} knows each constant by its {@link #option}.
 */
public enum Tool {
    BUBBLEWRAP("bwrap"),
    CHROMIUM("chromium", "chromedriver"),
    /** The releases of cloudpickle between the oldest and the newest, each in its own subdirectory. */
    CLOUDPICKLE("./versions"),
    DOCKER("docker", "iptables", "nsenter"),
    FLOCK("flock"),
    GO("go"),
    GRADLE("gradle"),
    /** The jars of the oldest Hadoop that we declare, arranged as in an installation. */
    HADOOP_OLDEST("share/hadoop/client"),
    HELM("helm"),
    /** A Python with Ibis, DuckDB, pandas and pyarrow. */
    IBIS("bin/python3"),
    /** The Java for Hadoop before 3.4.3. */
    JDK_17("lib/jvm/bin/java"),
    JQ("jq"),
    LIBFAKETIME("faketime"),
    LOOP_DISKS("mkfs.ext4", "mount", "fallocate", "python3"),
    MICROMAMBA("micromamba"),
    MINIO("minio"),
    NODE("node"),
    POSTGRESQL("pg_lsclusters"),
    PROMTOOL("promtool"),
    PYSPARK("bin/python3"),
    /** Any Python, without libraries. */
    PYTHON3("python3"),
    /** The newest Python, with the newest versions of the libraries that the tests use. */
    PYTHON_NEWEST("bin/python3"),
    /** The oldest versions of Python and its libraries that the package declares. */
    PYTHON_OLDEST("bin/python3"),
    SLURM("slurmctld", "slurmd", "sbatch", "munged"),
    STRACE("strace"),
    /** A Python with pandas, pyarrow, Polars and DuckDB. */
    TABLE_READERS("bin/python3"),
    TEST_BED("unshare", "nsenter", "ip", "tc", "nft"),
    TYPESCRIPT("tsc"),
    ZSH("zsh"),
    ZSTD("zstd");

    private final String programs;

    /** A path is relative to the tool's {@link #directory}. A plain name may also be on the search path. */
    Tool(String... programs) {
        this.programs = String.join(" ", programs);
    }

    /** Returns the name for {@code tests/install-tools}. */
    public String option() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the directory into which {@code tests/install-tools} puts a tool that is not a package of the system. */
    public Path directory() {
        String home = Objects.requireNonNullElse(System.getenv("HOME"), System.getProperty("user.home"));
        return Path.of(home, ".cache", "jangada-test-tools", option());
    }

    /**
     * Returns the path of the tool's first program.
     *
     * @throws AssertionError if a program of the tool is missing, or if {@code mvn verify} runs the test
     */
    public Path require() {
        Stream.of(programs.split(" ")).forEach(this::require);
        return require(programs.split(" ")[0]);
    }

    /** Like {@link #require()}, for another program of this tool. */
    public Path require(String program) {
        if (Tier.isBuild()) {
            throw new AssertionError(
                    "mvn verify needs only a JDK, but this test uses " + option() + ": move it to a suite with @Slow");
        }
        boolean isPath = program.contains("/");
        return Optional.of(directory().resolve(isPath ? program : "bin/" + program))
                .filter(Files::exists)
                .or(() -> isPath ? Optional.empty() : onSearchPath(program))
                .orElseThrow(this::missing);
    }

    /** Returns the failure of a test that has not found this tool. */
    public AssertionError missing() {
        return new AssertionError("this test needs " + option() + ". Install it with: tests/install-tools " + option());
    }

    /** Also looks in the directories of administrators, which a user's search path lacks on Debian. */
    static Optional<Path> onSearchPath(String program) {
        String path = Objects.requireNonNullElse(System.getenv("PATH"), "");
        return Stream.concat(Stream.of(path.split(File.pathSeparator)), Stream.of("/usr/sbin", "/sbin"))
                .map(directory -> Path.of(directory, program).toAbsolutePath())
                .filter(file -> Files.isExecutable(file) && !Files.isDirectory(file))
                .findFirst();
    }
}
