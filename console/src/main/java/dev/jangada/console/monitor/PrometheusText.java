package dev.jangada.console.monitor;

import com.codahale.metrics.Gauge;
import com.codahale.metrics.Timer;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.prometheus.metrics.model.snapshots.PrometheusNaming;
import io.prometheus.metrics.model.snapshots.Quantiles;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Renders Dropwizard gauges and timers in the Prometheus text format, adding help texts and labels. A metric whose name
 * ends in {@code _total} is exported as a counter. Thread-safe once all metrics are registered.
 */
final class PrometheusText {
    private final List<Supplier<MetricSnapshot>> families = new ArrayList<>();
    private final List<Definition> definitions = new ArrayList<>();

    /**
     * Describes a registered metric.
     *
     * @param type counter, gauge or summary
     * @param label the name of its label, or an empty string if it has none
     */
    record Definition(String name, String type, String label, String help) {}

    /** Returns the registered metrics, in the order of registration. */
    List<Definition> definitions() {
        return List.copyOf(definitions);
    }

    /** Registers a metric without labels. */
    void add(String name, String help, Gauge<Number> gauge) {
        add(name, help, "", () -> Map.of("", gauge.getValue()));
    }

    /** Registers a metric with one label. The gauge returns the current value for each label value. */
    void add(String name, String help, String label, Gauge<Map<String, ? extends Number>> gauge) {
        Function<String, Labels> labels = value -> label.isEmpty() ? Labels.EMPTY : Labels.of(label, value);
        boolean isCounter = name.endsWith("_total");
        definitions.add(new Definition(name, isCounter ? "counter" : "gauge", label, help));
        families.add(() -> {
            if (isCounter) {
                var counter = CounterSnapshot.builder()
                        .name(PrometheusNaming.sanitizeMetricName(name))
                        .help(help);
                gauge.getValue()
                        .forEach((key, value) -> counter.dataPoint(CounterSnapshot.CounterDataPointSnapshot.builder()
                                .labels(labels.apply(key))
                                .value(Math.max(0, value.doubleValue()))
                                .build()));
                return counter.build();
            }
            var family = GaugeSnapshot.builder().name(name).help(help);
            gauge.getValue()
                    .forEach((key, value) -> family.dataPoint(GaugeSnapshot.GaugeDataPointSnapshot.builder()
                            .labels(labels.apply(key))
                            .value(value.doubleValue())
                            .build()));
            return family.build();
        });
    }

    /** Registers a summary in seconds. The sum is supplied separately because a timer does not keep it. */
    void add(String name, String help, Timer timer, DoubleSupplier sumSeconds) {
        definitions.add(new Definition(name, "summary", "quantile", help));
        families.add(() -> {
            var recent = timer.getSnapshot();
            Quantiles quantiles = Quantiles.builder()
                    .quantile(0.5, recent.getMedian() / 1e9)
                    .quantile(0.99, recent.get99thPercentile() / 1e9)
                    .build();
            return SummarySnapshot.builder()
                    .name(name)
                    .help(help)
                    .dataPoint(SummarySnapshot.SummaryDataPointSnapshot.builder()
                            .count(timer.getCount())
                            .sum(sumSeconds.getAsDouble())
                            .quantiles(quantiles)
                            .build())
                    .build();
        });
    }

    byte[] render() throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrometheusTextFormatWriter.builder()
                .build()
                .write(
                        text,
                        new MetricSnapshots(families.stream().map(Supplier::get).toList()));
        return text.toByteArray();
    }
}
