package dev.penstock.peers.measure;

import dev.penstock.peers.process.Await;
import dev.penstock.peers.report.Figure;
import dev.penstock.peers.report.Results;
import dev.penstock.peers.report.Work;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;

/**
 * Rounds of one kind of work. In each, a backlog is made while nobody receives, and then drained against the clock. Its size
 * follows from the rate of the round before, so that slow and fast systems take equally long. Confined to one thread.
 */
final class Rounds implements AutoCloseable {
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

    Rounds(Work work, Broker broker, String queue, Supply supply, Results results) throws Exception {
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
    static void warmUp(List<Rounds> kinds, double seconds) throws Exception {
        for (Rounds kind : kinds) {
            kind.round("first", 0);
        }
        long end = System.nanoTime() + (long) (seconds * 1e9);
        for (int i = 0; System.nanoTime() < end; i++) {
            kinds.get(i % 3 < 2 ? 0 : kinds.size() - 1).round("warm-up", Math.min(2, seconds / 4));
        }
    }

    /** Reports the figures, and returns the rate. */
    double measure(Timing timing) throws Exception {
        round("run-in", 0.5);
        long firstId = nextId;
        OptionalLong stored = broker.storedBytes(queue);
        List<Map<Figure, Double>> rounds = new ArrayList<>();
        for (int i = 0; i < timing.rounds(); i++) {
            rounds.add(round("measured", timing.roundSeconds()));
        }
        checkAllAcknowledged();

        double messages = (double) (nextId - firstId);
        if (stored.isPresent()) {
            results.put(
                    Figure.STORED.of(work), (broker.storedBytes(queue).orElseThrow() - stored.getAsLong()) / messages);
        }
        for (Figure figure : rounds.get(0).keySet()) {
            Samples samples = samples(rounds, figure);
            results.put(figure.of(work), figure.equals(Figure.MEMORY) ? samples.max() : samples.median());
        }
        Samples rates = samples(rounds, Figure.RATE);
        results.put(Figure.SPREAD.of(work), rates.spreadPercent());
        return rates.median();
    }

    private static Samples samples(List<Map<Figure, Double>> rounds, Figure figure) {
        return new Samples(rounds.stream().mapToDouble(round -> Objects.requireNonNull(round.get(figure))));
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
