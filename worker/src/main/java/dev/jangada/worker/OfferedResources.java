package dev.jangada.worker;

import dev.jangada.api.Resources;
import dev.jangada.common.ByteSizes;
import dev.jangada.pipe.CommandScope;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What a worker offers: the amounts, a device for each unit of {@code gpu}, and the variables of all attempts. */
record OfferedResources(Map<String, Long> amounts, List<String> gpus, Map<String, String> variables) {
    private static final int MAX_GPUS = 1_024;

    /** Numeric libraries would otherwise use every core in every slot. */
    private static final List<String> THREADED_LIBRARIES = List.of("OMP", "MKL", "OPENBLAS", "NUMEXPR", "RAYON");

    /** Applies the declared resources to the defaults. Invalid ones cause an {@link IllegalArgumentException}. */
    static OfferedResources of(WorkerConfiguration worker, Map<String, String> environment) {
        String inherited = environment.get(CommandScope.GPUS_VARIABLE);
        // CUDA ignores everything from the first invalid entry on, such as -1.
        List<String> visible = inherited == null
                ? Stream.iterate(0, n -> n + 1)
                        .limit(MAX_GPUS)
                        .map(String::valueOf)
                        .toList()
                : Stream.of(inherited.split(", *"))
                        .takeWhile(gpu -> gpu.matches("\\d+|(GPU|MIG)-.+"))
                        .distinct()
                        .toList();
        long hostBytes = ExecutorSettings.hostBytes();
        Resources offered = Resources.NONE
                .memory(Math.max(hostBytes / 4, hostBytes - worker.executors().memoryBytes()) >> 20 << 20)
                .with("gpu", inherited == null ? 0 : visible.size());
        for (String entry : worker.resources().split("\\s*,\\s*", -1)) {
            String[] parts = entry.split("=", 2);
            if (entry.matches("memory=.+[A-Za-z]")) {
                offered = offered.memory(ByteSizes.parse("memory", parts[1]));
            } else if (entry.matches("(?!memory=)[^=]+=\\d{1,9}")) {
                offered = offered.with(parts[0], Integer.parseInt(parts[1]));
            } else if (!entry.isEmpty()) {
                throw new IllegalArgumentException("write NAME=COUNT or memory=SIZE, such as gpu=4 or memory=64GiB");
            }
        }
        long gpus = offered.amounts().getOrDefault("gpu", 0L);
        if (gpus > visible.size()) {
            throw new IllegalArgumentException("CUDA_VISIBLE_DEVICES allows at most gpu=" + visible.size());
        }
        Map<String, String> variables = new TreeMap<>(environment);
        variables.keySet().retainAll(List.of(CommandScope.GPUS_VARIABLE, "CUDA_DEVICE_ORDER"));
        if (!worker.isEmbedded() && (gpus > 0 || inherited != null)) {
            variables.put(CommandScope.GPUS_VARIABLE, "");
        }
        int threads = Math.max(1, Runtime.getRuntime().availableProcessors() / Math.max(1, worker.slots()));
        THREADED_LIBRARIES.forEach(name -> variables.put(name + "_NUM_THREADS", String.valueOf(threads)));
        variables.put("POLARS_MAX_THREADS", String.valueOf(threads));
        return new OfferedResources(offered.amounts(), visible.subList(0, (int) gpus), variables);
    }
}
