package dev.jangada.cli.job;

import dev.jangada.client.Job;
import dev.jangada.client.internal.JobOption;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/** A mixin that adds some of the {@link JobOption options of jobs} to a command. */
final class JobOptions {
    private final Map<JobOption, OptionSpec> options = new EnumMap<>(JobOption.class);

    JobOptions(JobOption... wanted) {
        for (JobOption option : wanted) {
            OptionSpec.Builder spec = OptionSpec.builder(option.option()).type(option.type());
            options.put(
                    option,
                    spec.paramLabel(option.label())
                            .description(option.description())
                            .build());
        }
    }

    @Spec
    void declare(CommandSpec mixin) {
        options.values().forEach(mixin::addOption);
    }

    /** Returns the value of each occurrence of an option. A flag that is set to false does not count. */
    List<String> values(JobOption option) {
        OptionSpec spec = options.get(option);
        return spec == null || Boolean.FALSE.equals(spec.getValue()) ? List.of() : spec.stringValues();
    }

    /** Applies the options that the command line has, except {@code ignored}. */
    Job apply(Job job, JobOption... ignored) {
        Job result = job;
        for (JobOption option : options.keySet()) {
            for (String value : List.of(ignored).contains(option) ? List.<String>of() : values(option)) {
                result = option.apply(result, value);
            }
        }
        return result;
    }
}
