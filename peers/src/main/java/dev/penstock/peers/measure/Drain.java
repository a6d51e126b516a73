package dev.penstock.peers.measure;

import dev.penstock.peers.report.Results;
import dev.penstock.peers.report.Work;
import java.util.ArrayList;
import java.util.List;

/** Measures how fast consumers receive and acknowledge a backlog that the servers hold. Stateless. */
public final class Drain {
    private Drain() {}

    /** Returns the rate with batches of ten. */
    public static double measure(Broker broker, Timing timing, Results results) throws Exception {
        List<Backlogs> kinds = new ArrayList<>();
        try {
            for (Work work : List.of(Work.BY_10, Work.BY_500)) {
                if (work.batch <= broker.largestBatch()) {
                    kinds.add(new Backlogs(work, broker, work.id, broker.createQueue(work.id, work.batch), results));
                }
            }
            Backlogs.warmUp(kinds, timing.warmupSeconds() * (broker.runsOnJvm() ? 1 : 0.25));
            List<Double> rates = new ArrayList<>();
            while (!kinds.isEmpty()) {
                try (Backlogs kind = kinds.remove(0)) {
                    rates.add(kind.measure(timing));
                }
            }
            return rates.get(0);
        } finally {
            kinds.forEach(Backlogs::close);
        }
    }
}
