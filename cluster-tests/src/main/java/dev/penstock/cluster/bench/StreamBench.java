package dev.penstock.cluster.bench;

import dev.penstock.client.PenstockClient;
import dev.penstock.cluster.measure.Samples;
import dev.penstock.cluster.rig.ClusterRig;
import java.io.PrintStream;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.DoubleStream;

/**
 * How long a row takes from its commit to the sockets of many live streams on one node, and what they take of its memory. One
 * more reader does not read at all. Confined to one thread.
 */
public final class StreamBench implements Benchmark {
    private static final long TARGET_MICROS = 1_000_000;
    private static final long TARGET_MIB = 200;
    private static final String CONNECTIONS = "limits: { connections: 100000, connections_per_address: 100000 }";
    private static final Duration SETTLED = Duration.ofSeconds(5);
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final Options options;
    private final PrintStream talk;

    /** @param rate rows per second, each in a transaction of its own */
    public record Options(int readers, int rate, int seconds, int httpPort, int postgresPort) {}

    public StreamBench(Options options, PrintStream talk) {
        this.options = options;
        this.talk = talk;
    }

    @Override
    public Report run() throws Exception {
        try (BenchRun run = BenchRun.start(options.httpPort(), options.postgresPort(), talk);
                ClusterRig rig = run.rig("penstock", List.of(CONNECTIONS))) {
            run.step("starting three nodes");
            rig.start();
            run.execute(LiveRows.CREATE);
            run.execute("alter publication " + rig.names().publication() + " add table " + LiveRows.TABLE);
            PenstockClient client = GroupsBench.client(rig);
            String node = rig.leader();
            long pid = rig.process(node).pid();
            run.step("warming up");
            live(run, client, SETTLED);
            long before = ResidentMemory.of(pid).nowBytes();
            run.step("opening " + options.readers() + " streams");
            try (StreamReaders readers = new StreamReaders(
                    URI.create(rig.node(node).url()), rig.plan().key().token(), ClusterRig.STREAM, options.readers())) {
                TimeUnit.NANOSECONDS.sleep(SETTLED.toNanos());
                Map<Long, Long> committed = live(run, client, Duration.ofSeconds(options.seconds()));
                TimeUnit.NANOSECONDS.sleep(SETTLED.toNanos());
                return report(run, readers, committed, ResidentMemory.of(pid).peakBytes() - before);
            }
        }
    }

    private Map<Long, Long> live(BenchRun run, PenstockClient client, Duration duration) throws InterruptedException {
        try (LiveRows live = new LiveRows(run.postgres().jdbcUrl(), client, options.rate())) {
            TimeUnit.NANOSECONDS.sleep(duration.toNanos());
            live.finish(PATIENCE);
            return live.committed();
        }
    }

    private Report report(BenchRun run, StreamReaders readers, Map<Long, Long> committed, long bytes) {
        double[] micros = readers.arrivals().stream()
                .filter(arrival -> committed.containsKey(arrival.writtenNanos()))
                .map(arrival -> arrival.arrivedNanos() - committed.getOrDefault(arrival.writtenNanos(), 0L))
                .mapToDouble(nanos -> TimeUnit.NANOSECONDS.toMicros(Math.max(0, nanos)))
                .toArray();
        Samples delays = new Samples(micros.length == 0 ? DoubleStream.of(Double.MAX_VALUE) : DoubleStream.of(micros));
        long median = Math.round(delays.median());
        long p99 = Math.round(delays.p99());
        run.step(String.format(
                Locale.ROOT,
                "%d rows, %d streams: median %.1f ms, p99 %.1f ms, %d MiB more memory, %d streams ended",
                committed.size(),
                options.readers(),
                median / 1000.0,
                p99 / 1000.0,
                bytes >> 20,
                readers.ended()));
        Report report = new Report("streams");
        report.put("streams", options.readers());
        report.put("rows", committed.size());
        report.put("arrivals", micros.length);
        report.put("median_us", median);
        report.put("p99_us", p99);
        report.put("more_memory_mib", bytes >> 20);
        report.put("ended", readers.ended());
        if (p99 > TARGET_MICROS || bytes >> 20 > TARGET_MIB || readers.ended() > 0) {
            report.failCheck();
        }
        return report;
    }
}
