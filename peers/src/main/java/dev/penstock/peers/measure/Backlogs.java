package dev.penstock.peers.measure;

import dev.penstock.cluster.measure.Await;
import dev.penstock.cluster.measure.Rounds;
import dev.penstock.cluster.measure.Samples;
import dev.penstock.peers.report.Figure;
import dev.penstock.peers.report.Results;
import dev.penstock.peers.report.Work;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The backlogs of one kind of work. In each round, a backlog is made while nobody receives, and then drained against the clock. Its size
 * follows from the rate of the round before, so that slow and fast systems take equally long. Confined to one thread.
 */
final class Backlogs implements AutoCloseable {
    private static final int MAX_MESSAGES = 400_000;

    /** Well below the time for which a walsender may be suspended. */
    static final int MAX_FILL_SECONDS = 8;

    private final Work work;
    private final Broker broker;
    private final String queue;
    private final Supply supply;
    private final Results results;
    private Consumers consumers;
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

    /** Warms up, reports the figures of each round, and returns the median rate. */
    double measure(Timing timing) throws Exception {
        round("first", 0);
        WarmUp.run(work.id, broker, timing, results, () -> round("warm-up", 2));
        long firstId = nextId;
        OptionalLong stored = broker.storedBytes(queue);
        Rounds<Figure> rounds = Rounds.measure(timing.rounds(), number -> {
            awaitTurn(Turns.step(work, number));
            round("run-in", 1);
            return round("measured", timing.roundSeconds());
        });
        checkAllAcknowledged();
        double messages = (double) (nextId - firstId);
        if (stored.isPresent()) {
            results.put(
                    Figure.STORED.of(work), (broker.storedBytes(queue).orElseThrow() - stored.getAsLong()) / messages);
        }
        for (Map<Figure, Double> round : rounds.results()) {
            for (Map.Entry<Figure, Double> figure : round.entrySet()) {
                results.put(figure.getKey().of(work), figure.getValue());
            }
        }
        Samples rates = rounds.of(Figure.RATE);
        results.put(Figure.SPREAD.of(work), rates.spreadPercent());
        return rates.median();
    }

    /** The consumers leave meanwhile, because those of Kafka keep fetching. The new ones have joined when this returns. */
    private void awaitTurn(int step) throws Exception {
        consumers.close();
        Turns.await(step);
        consumers = new Consumers(broker, queue, work);
        double warmRate = rate;
        round("joining", 0);
        rate = warmRate;
    }

    private void checkAllAcknowledged() throws InterruptedException {
        Await.until(
                "the servers count all messages of " + queue + " as acknowledged",
                20,
                () -> broker.unacknowledged(queue) == 0);
    }

    private Map<Figure, Double> round(String purpose, double seconds) throws Exception {
        supply.hold();
        int count = fill(seconds);
        Tally tally = new Tally(nextId, count, System::nanoTime);
        nextId += count;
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
