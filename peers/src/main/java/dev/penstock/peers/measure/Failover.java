package dev.penstock.peers.measure;

import dev.penstock.cluster.measure.Await;
import dev.penstock.peers.report.Figure;
import dev.penstock.peers.report.Results;
import java.util.concurrent.TimeUnit;

/**
 * One consumer works slowly through a backlog, by tens, and the leader of its queue gets SIGKILL. The result is the longest time
 * without a message that the consumer has not had before, until they have flowed again for five seconds. Confined to one thread.
 */
public final class Failover implements Receiver.Listener {
    private static final String QUEUE = "failover";
    private static final int BATCH = 10;
    private static final int BEFORE_KILL = 400;
    private static final int BACKLOG = 8000;
    private static final int PAUSE_MILLIS = 25;
    private static final long STALL_NANOS = TimeUnit.MILLISECONDS.toNanos(400);
    private static final long STEADY_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final boolean[] seen = new boolean[BACKLOG];
    private int distinct;
    private long lastNanos = System.nanoTime();
    private long flowingSinceNanos = lastNanos;
    private long longestNanos;

    private Failover() {}

    public static void measure(Broker.Replicated broker, Results results) throws Exception {
        Turns.await(Turns.step(Turns.Stage.FAILOVER, 0));
        Supply supply = broker.createQueue(QUEUE, BATCH);
        supply.fill(0, BACKLOG);
        supply.awaitFilled();
        double gapSeconds = new Failover().watch(broker, broker.receiver(QUEUE, BATCH)) / 1e9;
        results.put(Figure.FAILOVER_GAP, gapSeconds);
        results.progress("failover: a gap of %.2f s".formatted(gapSeconds));
    }

    private long watch(Broker.Replicated broker, Receiver receiver) throws Exception {
        Await.until("the consumer gets messages", 60, () -> {
            for (int i = 0; i < BEFORE_KILL / BATCH && distinct < BEFORE_KILL; i++) {
                step(receiver);
            }
            return distinct >= BEFORE_KILL;
        });
        ProcessHandle leader = broker.leaderOf(QUEUE);
        step(receiver);
        leader.destroyForcibly();
        long killedNanos = System.nanoTime();
        lastNanos = killedNanos;
        flowingSinceNanos = killedNanos;
        longestNanos = 0;
        while (lastNanos - flowingSinceNanos < STEADY_NANOS) {
            if (System.nanoTime() - killedNanos > TimeUnit.SECONDS.toNanos(60)) {
                throw new IllegalStateException(
                        "no steady flow within 60 s of the kill, after " + distinct + " messages");
            }
            step(receiver);
        }
        if (leader.isAlive()) {
            throw new IllegalStateException("the leader is still alive");
        }
        return longestNanos;
    }

    private void step(Receiver receiver) throws InterruptedException {
        try {
            receiver.step(this);
        } catch (Exception e) {
            System.err.println("the consumer goes on after " + e);
        }
        Thread.sleep(PAUSE_MILLIS);
    }

    @Override
    public void received(long id) {
        if (seen[(int) id]) {
            return;
        }
        seen[(int) id] = true;
        distinct++;
        long now = System.nanoTime();
        longestNanos = Math.max(longestNanos, now - lastNanos);
        if (now - lastNanos > STALL_NANOS) {
            flowingSinceNanos = now;
        }
        lastNanos = now;
    }
}
