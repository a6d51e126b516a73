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
        PRODUCTION,
        BACKLOGS,
        RESTART,
        FAILOVER
    }

    private Turns() {}

    /** @param round 0 for the warm-up */
    public static int step(Stage stage, int round) {
        return stage.ordinal() * 1_000_000 + round;
    }

    static int step(Work work, int round) {
        return step(Stage.BACKLOGS, work.ordinal() * 1_000 + round);
    }

    public static void await(int step) throws IOException {
        System.out.println(PREFIX + step);
        if (System.in.read() < 0) {
            throw new IOException("the comparison has ended");
        }
    }
}
