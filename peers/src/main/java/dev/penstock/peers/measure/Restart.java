package dev.penstock.peers.measure;

import dev.penstock.peers.report.Figure;
import dev.penstock.peers.report.Results;
import dev.penstock.peers.report.Work;
import java.util.OptionalInt;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Restarts all nodes while a backlog waits, and measures how soon they drain it at their warm rate. The client is warm already. Stateless. */
public final class Restart {
    private static final String QUEUE = "restart";
    private static final double HALF = 0.5;
    private static final double NINE_TENTHS = 0.9;

    private Restart() {}

    /** @param warmRate the result of {@link Drain#measure} */
    public static void measure(Broker.Restartable broker, double warmRate, Timing timing, Results results)
            throws Exception {
        Turns.await(Turns.step(Turns.Stage.RESTART, 0));
        Supply supply = broker.createQueue(QUEUE, Work.BY_10.batch);
        int count = 0;
        for (; count < warmRate * timing.restartSeconds(); count += Supply.CHUNK) {
            supply.fill(count, Supply.CHUNK);
        }
        supply.awaitFilled();
        Tally tally = new Tally(0, count, System::nanoTime);
        results.progress("restart: " + count + " messages wait");

        broker.stop();
        long startNanos = System.nanoTime();
        broker.start();
        results.put(Figure.UNTIL_READY, (System.nanoTime() - startNanos) / 1e9);

        Ramp ramp = drain(broker, tally, warmRate, timing.restartSeconds());
        results.put(Figure.FIRST_SHARE, 100 * ramp.firstShare());
        results.put(Figure.UNTIL_HALF, secondsUntil(ramp, HALF));
        results.put(Figure.UNTIL_NINE_TENTHS, secondsUntil(ramp, NINE_TENTHS));
        results.progress("restart: per cent of the warm rate in each second: " + ramp);
    }

    private static Ramp drain(Broker broker, Tally tally, double warmRate, int maxSeconds) throws Exception {
        long readyNanos = System.nanoTime();
        Ramp ramp = new Ramp();
        try (Consumers consumers = new Consumers(broker, QUEUE, Work.BY_10)) {
            Future<Tally> consumed = consumers.consume(tally, maxSeconds);
            int before = 0;
            while (ramp.seconds() < maxSeconds && ramp.secondsUntil(NINE_TENTHS).isEmpty() && !consumed.isDone()) {
                TimeUnit.NANOSECONDS.sleep(
                        readyNanos + TimeUnit.SECONDS.toNanos(ramp.seconds() + 1L) - System.nanoTime());
                int arrived = tally.distinct();
                ramp.add((arrived - before) / warmRate);
                before = arrived;
            }
            tally.abandon();
            consumed.get();
        }
        return ramp;
    }

    private static String secondsUntil(Ramp ramp, double share) {
        OptionalInt seconds = ramp.secondsUntil(share);
        return seconds.isPresent() ? Integer.toString(seconds.getAsInt()) : "not within " + ramp.seconds();
    }
}
