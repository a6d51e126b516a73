package dev.penstock.peers.measure;

import dev.penstock.cluster.measure.Await;
import dev.penstock.cluster.measure.Rounds;
import dev.penstock.cluster.measure.Samples;
import dev.penstock.peers.report.Figure;
import dev.penstock.peers.report.Results;
import dev.penstock.peers.report.Work;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The backlogs of one kind of work. In each round, a backlog is made while nobody receives, and then drained against the clock. Its size
 * follows from the rate of the round before, so that slow and fast systems take equally long. Confined to one thread.
 */
final class Backlogs implements AutoCloseable {
    private static final int MAX_MESSAGES = 400_000;

    /** Well below the time for which a walsender may be suspended. */
    private static final int MAX_FILL_SECONDS = 8;

    private final Work work;
    private final Broker broker;
    private final String queue;
    private final Supply supply;
    private final Results results;
    private final Consumers consumers;
    private long nextId;
    private double rate;

    Backlogs(Work work, Broker broker, String queue, Supply supply, Results results) throws Exception {
        this.work = work;
        this.broker = broker;
        this.queue = queue;
        this.supply = supply;
        this.results = results;
        this.consumers = new Consumers(broker, queue, work);
    }

    /**
     * Runs unmeasured rounds of one or two kinds. Two of three are of the first kind, because small batches take longest to get
     * warm. The first round of each kind, in which the consumers join, is not part of the time.
     */
    static void warmUp(List<Backlogs> kinds, double seconds) throws Exception {
        for (Backlogs kind : kinds) {
            kind.round("first", 0);
        }
        long end = System.nanoTime() + (long) (seconds * 1e9);
        Rounds.warmUp(
                number -> System.nanoTime() < end,
                number -> kinds.get(number % 3 > 0 ? 0 : kinds.size() - 1).round("warm-up", Math.min(2, seconds / 4)));
    }

    /** Reports the figures, and returns the rate. */
    double measure(Timing timing) throws Exception {
        round("run-in", 0.5);
        long firstId = nextId;
        OptionalLong stored = broker.storedBytes(queue);
        Rounds<Figure> rounds = Rounds.measure(timing.rounds(), number -> round("measured", timing.roundSeconds()));
        checkAllAcknowledged();

        double messages = (double) (nextId - firstId);
        if (stored.isPresent()) {
            results.put(
                    Figure.STORED.of(work), (broker.storedBytes(queue).orElseThrow() - stored.getAsLong()) / messages);
        }
        for (Figure figure : rounds.results().get(0).keySet()) {
            Samples samples = rounds.of(figure);
            results.put(figure.of(work), figure.equals(Figure.MEMORY) ? samples.highest() : samples.median());
        }
        Samples rates = rounds.of(Figure.RATE);
        results.put(Figure.SPREAD.of(work), rates.spreadPercent());
        return rates.median();
    }

    void checkAllAcknowledged() throws InterruptedException {
        Await.until(
                "the servers count all messages of " + queue + " as acknowledged",
                20,
                () -> broker.unacknowledged(queue) == 0);
    }

    Consumers consumers() {
        return consumers;
    }

    /** Reserves the next ids. */
    Tally tally(int count) {
        nextId += count;
        return new Tally(nextId - count, count, System::nanoTime);
    }

    private Map<Figure, Double> round(String purpose, double seconds) throws Exception {
        supply.hold();
        int count = fill(seconds);
        Tally tally = tally(count);
        Costs costs = new Costs(broker);

        long startNanos = System.nanoTime();
        supply.release();
        double tookSeconds = (consumers.consume(tally, seconds).get().lastConfirmedNanos() - startNanos) / 1e9;

        Map<Figure, Double> figures = new HashMap<>(costs.of(count));
        rate = count / tookSeconds;
        figures.put(Figure.RATE, rate);
        results.progress("%s, %s: %s in %.2f s = %,.0f/s".formatted(work.id, purpose, tally, tookSeconds, rate));
        return figures;
    }

    private int fill(double seconds) throws Exception {
        double wanted = Math.min(MAX_MESSAGES, rate * seconds);
        long end = System.nanoTime() + (long) (Math.min(MAX_FILL_SECONDS, 1.5 * seconds) * 1e9);
        int count = 0;
        do {
            supply.fill(nextId + count, Supply.CHUNK);
            count += Supply.CHUNK;
        } while (count < wanted && System.nanoTime() < end);
        supply.awaitFilled();
        return count;
    }

    @Override
    public void close() {
        consumers.close();
    }
}
