package dev.jangada.cli.job;

import dev.jangada.client.Job;
import picocli.CommandLine.Option;

/** The options that say whether a job's paths refer to the client's files or the workers' files. */
final class PathOptions {
    @Option(
            names = "--upload",
            description = "upload the input files from this host (up to 256 MiB), even if the workers"
                    + " have files at the same paths")
    private boolean upload;

    @Option(
            names = "--remote-paths",
            description = "treat paths as locations on the workers and do not compare them with this host's files")
    private boolean remote;

    Job apply(Job job) {
        Job uploading = upload ? job.uploadInputs() : job;
        return remote ? uploading.remotePaths() : uploading;
    }
}
