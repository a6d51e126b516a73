package dev.penstock.peers.measure;

import dev.penstock.peers.report.Work;
import java.io.IOException;

/**
 * Lets the systems of a run work one at a time. A system announces its next step on standard output, and waits for a byte on standard
 * input. The lowest step goes first, so the same round of all systems is measured within the same minute. Stateless.
 */
public final class Turns {

    public static final String PREFIX = "waits for step ";

    /** In the order in which they run. A restart leaves the nodes cold, and a fail-over leaves only two. */
    public enum Stage {
        START,
        BACKLOGS,
        LATENCY,
        USES,
        RESTART,
        FAILOVER
    }

    private Turns() {}

    public static void await(Stage stage, int round) throws IOException {
        System.out.println(PREFIX + (stage.ordinal() * 1_000_000 + round));
        if (System.in.read() < 0) {
            throw new IOException("the comparison has ended");
        }
    }

    /** @param round 0 for the warm-up */
    static void await(Work work, int round) throws IOException {
        await(Work.USES.contains(work) ? Stage.USES : Stage.BACKLOGS, work.ordinal() * 1_000 + round);
    }
}
