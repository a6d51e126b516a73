package dev.penstock.cluster.bench;

import dev.penstock.client.PenstockClient;
import dev.penstock.cluster.measure.Rounds;
import dev.penstock.cluster.rig.ClusterRig;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/** How long a row takes from its commit to a consumer that waits, at steady rates. Confined to one thread. */
public final class LatencyBench implements Benchmark {
    /** The JVMs compile what runs often: 40 s at the highest rate cover most of it. */
    private static final Duration WARM_UP = Duration.ofSeconds(40);

    private static final int SIGNIFICANT_DIGITS = 3;
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final Options options;
    private final PrintStream talk;

    /** @param rates rows per second, each in a transaction of its own; one after the other */
    public record Options(List<Integer> rates, int seconds, int rounds, int httpPort, int postgresPort) {}

    public LatencyBench(Options options, PrintStream talk) {
        this.options = options;
        this.talk = talk;
    }

    @Override
    public Report run() throws Exception {
        Report report = new Report("latency");
        try (BenchRun run = BenchRun.start(options.httpPort(), options.postgresPort(), talk);
                ClusterRig rig = run.rig("penstock", List.of())) {
            run.step("starting three nodes");
            rig.start();
            run.execute(LiveRows.CREATE);
            run.execute("alter publication " + rig.names().publication() + " add table " + LiveRows.TABLE);
            PenstockClient client = GroupsBench.client(rig);
            run.step("warming up");
            measure(run, client, Collections.max(options.rates()), WARM_UP);
            List<Delays> all = options.rates().stream().map(Delays::new).toList();
            Rounds<String> rounds = run.measure(0, options.rounds(), number -> {
                Map<String, Double> millis = new LinkedHashMap<>();
                for (Delays delays : all) {
                    millis.putAll(delays.add(measure(run, client, delays.rate, Duration.ofSeconds(options.seconds()))));
                }
                return millis;
            });
            all.forEach(delays -> delays.report(report, rounds));
        }
        return report;
    }

    /**
     * Returns the delays of all rows in microseconds. That of a row which was written late includes how late, so that a
     * stall counts for all rows that it kept from being written (no coordinated omission).
     */
    private static Histogram measure(BenchRun run, PenstockClient client, int rate, Duration duration)
            throws InterruptedException {
        try (LiveRows live = new LiveRows(run.postgres().jdbcUrl(), client, rate)) {
            TimeUnit.NANOSECONDS.sleep(duration.toNanos());
            Map<Long, Long> arrivals = live.finish(PATIENCE);
            Histogram micros = new Histogram(SIGNIFICANT_DIGITS);
            live.committed().forEach((row, committed) -> {
                // A row may arrive before its writer has heard of the commit.
                long nanos = Math.max(0, arrivals.getOrDefault(row, committed) - committed) + live.lateNanos(row);
                micros.recordValue(TimeUnit.NANOSECONDS.toMicros(nanos));
            });
            return micros;
        }
    }

    /** Delays at one rate. */
    private static final class Delays {
        private final int rate;
        private final Histogram all = new Histogram(SIGNIFICANT_DIGITS);

        Delays(int rate) {
            this.rate = rate;
        }

        /** Returns the percentiles of one round in milliseconds. */
        Map<String, Double> add(Histogram micros) {
            all.add(micros);
            return Map.of(
                    name(50), micros.getValueAtPercentile(50) / 1e3, name(99), micros.getValueAtPercentile(99) / 1e3);
        }

        private String name(int percentile) {
            return rate + " rows/s, p" + percentile;
        }

        void report(Report report, Rounds<String> rounds) {
            report.add(Figure.of(name(50), Figure.Unit.MILLISECONDS, rounds.of(name(50))));
            report.add(Figure.of(name(99), Figure.Unit.MILLISECONDS, rounds.of(name(99))));
            report.put("rows_" + rate, all.getTotalCount());
            report.put("median_us_" + rate, all.getValueAtPercentile(50));
            report.put("p99_us_" + rate, all.getValueAtPercentile(99));
            report.put("max_us_" + rate, all.getMaxValue());
        }
    }
}
