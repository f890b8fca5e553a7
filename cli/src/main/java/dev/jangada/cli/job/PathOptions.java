package dev.jangada.cli.job;

import dev.jangada.client.Job;
import picocli.CommandLine.Option;

/** Holds the options that say whose files the paths of a job name. */
final class PathOptions {
    @Option(
            names = "--upload",
            description =
                    "send this host's input files with the job (up to 256 MiB), even if workers have files of the same names")
    private boolean upload;

    @Option(
            names = "--remote-paths",
            description = "the paths name the workers' storage: do not compare them with this host's files")
    private boolean remote;

    Job apply(Job job) {
        Job uploading = upload ? job.uploadInputs() : job;
        return remote ? uploading.remotePaths() : uploading;
    }
}
