package dev.penstock.cluster.bench;

import dev.penstock.client.PenstockClient;
import dev.penstock.cluster.postgres.DemoDatabase;
import dev.penstock.cluster.rig.ClusterRig;
import java.io.IOException;
import java.io.PrintStream;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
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
    public Report run() throws IOException, SQLException, InterruptedException, DemoDatabase.UnusableException {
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
            for (int round = 1; round <= options.rounds(); round++) {
                for (Delays delays : all) {
                    Histogram micros = measure(run, client, delays.rate, Duration.ofSeconds(options.seconds()));
                    run.step(round, options.rounds(), delays.add(micros));
                }
            }
            all.forEach(delays -> delays.report(report));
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
        private final Rounds medians = new Rounds();
        private final Rounds p99s = new Rounds();

        Delays(int rate) {
            this.rate = rate;
        }

        /** Returns how the round went. */
        String add(Histogram micros) {
            double median = micros.getValueAtPercentile(50) / 1000.0;
            double p99 = micros.getValueAtPercentile(99) / 1000.0;
            all.add(micros);
            medians.add(median);
            p99s.add(p99);
            return String.format(Locale.ROOT, "%d rows/s: median %.1f ms, p99 %.1f ms", rate, median, p99);
        }

        void report(Report report) {
            report.add(Figure.of(rate + " rows/s, p50", Figure.Unit.MILLISECONDS, medians));
            report.add(Figure.of(rate + " rows/s, p99", Figure.Unit.MILLISECONDS, p99s));
            report.put("rows_" + rate, all.getTotalCount());
            report.put("median_us_" + rate, all.getValueAtPercentile(50));
            report.put("p99_us_" + rate, all.getValueAtPercentile(99));
            report.put("max_us_" + rate, all.getMaxValue());
        }
    }
}
