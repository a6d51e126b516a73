package dev.penstock.peers.measure;

import dev.penstock.peers.report.Results;
import dev.penstock.peers.report.Work;

/** Measures how fast consumers receive and acknowledge a backlog that the servers hold. Stateless. */
public final class Drain {
    private Drain() {}

    /** Returns the rate. */
    public static double measure(Work work, Broker broker, Timing timing, Results results) throws Exception {
        Turns.await(Turns.step(work, 0));
        try (Backlogs rounds = new Backlogs(work, broker, work.id, broker.createQueue(work.id, work.batch), results)) {
            return rounds.measure(timing);
        }
    }
}
