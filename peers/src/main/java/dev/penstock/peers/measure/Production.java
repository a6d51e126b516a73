package dev.penstock.peers.measure;

import com.sun.management.OperatingSystemMXBean;
import dev.penstock.cluster.measure.Await;
import dev.penstock.cluster.measure.Samples;
import dev.penstock.cluster.measure.Usage;
import dev.penstock.peers.process.Network;
import dev.penstock.peers.process.Postgres;
import dev.penstock.peers.process.Relay;
import dev.penstock.peers.process.ThreadTime;
import dev.penstock.peers.report.Figure;
import dev.penstock.peers.report.Load;
import dev.penstock.peers.report.Results;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Measures the way of small transactions to five groups, with TLS and across a {@link Network}. Confined to one thread. */
public final class Production {
    private static final int GROUPS = 5;
    private static final int ORDERED_GROUPS = 2;
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    /** The usual delay is that of these seconds before the leader is killed. As many go before them unmeasured. */
    private static final int USUAL_SECONDS = 10;

    private final Broker.Deployable broker;
    private final Relay relay;
    private final Results results;
    private final Postgres postgres;
    private final Writers writers;
    private final List<Arrivals> groups = new ArrayList<>();
    private double highestRate = 2000;

    /** Starts the consumers, which run until this JVM ends. */
    public Production(Broker.Deployable broker, Network network, int consumers, Results results) throws Exception {
        this.broker = broker;
        this.relay = network.relay();
        this.results = results;
        postgres = broker.source();
        writers = new Writers(postgres);
        broker.publish(Writers.TABLE, consumers);
        for (int i = 0; i < GROUPS; i++) {
            Arrivals arrivals = new Arrivals("service" + i, i < ORDERED_GROUPS, System::nanoTime);
            for (int k = 0; k < consumers; k++) {
                Thread consumer = new Thread(
                        broker.subscribe(Writers.TABLE, arrivals.group, arrivals.ordered, arrivals::received));
                consumer.setUncaughtExceptionHandler((thread, failure) -> arrivals.fail(failure));
                consumer.start();
            }
            groups.add(arrivals);
        }
    }

    public void measure(Timing timing) throws Exception {
        paced(Load.ORDINARY, 1);
        WarmUp.run("production", broker, timing, results, () -> {
            backlog(3);
            paced(Load.BUSY, 5);
            return paced(Load.ORDINARY, 3);
        });
        DoubleStream.Builder highestRates = DoubleStream.builder();
        for (int round = 1; round <= timing.rounds(); round++) {
            awaitTurn(round);
            paced(Load.BUSY, 1);
            paced(Load.ORDINARY, 1);
            report(Load.ORDINARY, paced(Load.ORDINARY, timing.latencySeconds()));
            report(Load.BUSY, paced(Load.BUSY, timing.latencySeconds()));
            // Comes last, because a system may still tidy up afterwards.
            report(Load.HIGHEST, backlog(timing.roundSeconds()));
            highestRates.add(highestRate);
        }
        awaitTurn(timing.rounds() + 1);
        failOver(Workload.whole(new Samples(highestRates.build()).median() / 2), timing.failoverSeconds());
        for (Arrivals arrivals : groups) {
            Await.until(arrivals.group + " has acknowledged all", 20, () -> broker.unacknowledged(arrivals.group) == 0);
        }
        results.remark("each group got and acknowledged all %,d changes, with %,d repeated deliveries in all"
                .formatted(
                        writers.written(),
                        groups.stream().mapToInt(Arrivals::repeated).sum()));
    }

    private void awaitTurn(int round) throws Exception {
        broker.suspend();
        Turns.await(Turns.step(Turns.Stage.PRODUCTION, round));
        broker.resume();
    }

    private void report(Load load, Map<Figure, Double> figures) throws Exception {
        relay.check(postgres.ownPorts());
        for (Map.Entry<Figure, Double> figure : figures.entrySet()) {
            results.put(figure.getKey().of(load), figure.getValue());
        }
    }

    /** The transactions are committed before the clock starts, so the writers neither limit the rate nor take a core. */
    private Map<Figure, Double> backlog(int seconds) throws Exception {
        postgres.suspendWalsender();
        int before = writers.written();
        writers.fill(Workload.whole(highestRate * seconds), Backlogs.MAX_FILL_SECONDS);
        int count = writers.written() - before;
        groups.forEach(group -> group.expect(count));
        Meter meter = new Meter();
        postgres.resumeWalsender();
        List<String> ends = new ArrayList<>();
        double longest = 0;
        for (long[] nanos : awaitAll()) {
            double took = (LongStream.of(nanos).max().orElseThrow() - meter.startNanos) / 1e9;
            ends.add("%.1f".formatted(took));
            longest = Math.max(longest, took);
        }
        Map<Figure, Double> figures = meter.of(count);
        highestRate = count / longest;
        figures.put(Figure.HIGHEST_RATE, highestRate);
        results.progress("%,d rows reached the groups in %s s = %,.0f/s".formatted(count, ends, highestRate));
        return figures;
    }

    private Map<Figure, Double> paced(Load load, int seconds) throws Exception {
        int count = Workload.whole((double) load.rowsPerSecond * seconds);
        groups.forEach(group -> group.expect(count));
        Meter meter = new Meter();
        long[] sentNanos = writers.pace(count, load.rowsPerSecond);
        double rate = count * 1e9 / (System.nanoTime() - meter.startNanos);
        List<long[]> arrivals = awaitAll();
        Map<Figure, Double> figures = meter.of(count);
        Samples all = delays(sentNanos, arrivals);
        figures.put(Figure.WRITTEN, rate);
        figures.put(Figure.DELAY, all.median());
        figures.put(Figure.DELAY_P99, all.p99());
        figures.put(
                Figure.DELAY_ORDERED,
                delays(sentNanos, arrivals.subList(0, ORDERED_GROUPS)).median());
        figures.put(
                Figure.DELAY_UNORDERED,
                delays(sentNanos, arrivals.subList(ORDERED_GROUPS, GROUPS)).median());
        results.progress("%,.0f rows/s for %d s: median delay %.1f ms".formatted(rate, seconds, all.median()));
        return figures;
    }

    /** Kills the leader under a steady load, and finds when the delay is back. The system has only two nodes afterwards. */
    private void failOver(int rowsPerSecond, int seconds) throws Exception {
        ProcessHandle leader = broker.leader().orElseThrow();
        groups.forEach(group -> group.expect((2 * USUAL_SECONDS + seconds) * rowsPerSecond));
        long[] before = writers.stream(2 * USUAL_SECONDS * rowsPerSecond, rowsPerSecond);
        leader.destroyForcibly();
        broker.replaceConnectors();
        long[] after = writers.stream(seconds * rowsPerSecond, rowsPerSecond);
        long[] dueNanos =
                LongStream.concat(LongStream.of(before), LongStream.of(after)).toArray();
        List<long[]> arrivals = awaitAll();
        int killed = before.length;
        Recovery recovery = new Recovery(
                delays(dueNanos, arrivals, killed / 2, killed).median(),
                IntStream.range(0, seconds)
                        .map(second -> killed + second * rowsPerSecond)
                        .mapToObj(first -> delays(dueNanos, arrivals, first, first + rowsPerSecond)
                                .median())
                        .toList());
        results.put(Figure.FAILOVER_RATE, rowsPerSecond);
        results.put(Figure.FAILOVER_USUAL, recovery.usual());
        // The response that is lost with the leader has rows from before the kill.
        results.put(
                Figure.FAILOVER_LONGEST,
                delays(dueNanos, arrivals, killed / 2, dueNanos.length).highest());
        if (recovery.seconds().isPresent()) {
            results.put(Figure.FAILOVER_END, recovery.seconds().getAsInt());
        } else {
            results.put(Figure.FAILOVER_END, "not within " + seconds);
        }
        results.remark("the median delay in each second after the kill, in ms: " + recovery);
    }

    private List<long[]> awaitAll() throws InterruptedException {
        List<long[]> arrivals = new ArrayList<>();
        for (Arrivals group : groups) {
            arrivals.add(group.await(TIMEOUT));
        }
        return arrivals;
    }

    private static Samples delays(long[] sentNanos, List<long[]> arrivals) {
        return delays(sentNanos, arrivals, 0, sentNanos.length);
    }

    private static Samples delays(long[] sentNanos, List<long[]> arrivals, int from, int to) {
        return new Samples(arrivals.stream()
                .flatMapToDouble(nanos -> IntStream.range(from, to).mapToDouble(i -> (nanos[i] - sentNanos[i]) / 1e6)));
    }

    /** Adds to the {@link Costs} of the system what else uses the machine. */
    private final class Meter {
        private final OperatingSystemMXBean machine = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        private final List<ProcessHandle> source = List.of(postgres.postmaster());
        private final long sourceMicros = Usage.cpuMicros(source);
        private final Costs costs = new Costs(broker);
        private final long writerNanos = ThreadTime.nanos(Writers.THREAD);
        private final Relay.Totals before = relay.totals();
        private final long startNanos;

        Meter() throws Exception {
            // Each call returns the load since the one before.
            machine.getCpuLoad();
            startNanos = System.nanoTime();
        }

        Map<Figure, Double> of(double rows) throws Exception {
            double microsPerRow = (System.nanoTime() - startNanos) / 1e3 / rows;
            double busy = machine.getCpuLoad();
            Relay.Totals after = relay.totals();
            double ofRelay = (after.cpuNanos() - before.cpuNanos()) / 1e3 / rows;
            double ofWriters = (ThreadTime.nanos(Writers.THREAD) - writerNanos) / 1e3 / rows;
            Map<Figure, Double> figures = costs.of(rows);
            figures.merge(Figure.CLIENT_CPU, -ofRelay - ofWriters, Double::sum);
            figures.put(Figure.SERVER_CORES, 100 * figures.getOrDefault(Figure.SERVER_CPU, 0.0) / microsPerRow);
            figures.put(Figure.SOURCE_CPU, ofWriters + (Usage.cpuMicros(source) - sourceMicros) / rows);
            figures.put(Figure.RELAY_CORES, 100 * ofRelay / microsPerRow);
            figures.put(
                    Figure.RELAY_LATE,
                    (after.lateNanos() - before.lateNanos()) / 1e3 / (after.segments() - before.segments()));
            figures.put(Figure.MACHINE, 100 * busy);
            return figures;
        }
    }
}
