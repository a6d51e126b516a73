package dev.penstock.broker.node.fitness;

import dev.penstock.replicator.flow.SourceStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Notices when a source of the leader has stopped making progress, whatever the reason is. One thread. */
final class Standstills {

    /** The replicator asks for the state of its slot every five seconds, so a server that works has responded by then. */
    private static final long TIMEOUT_MILLIS = 6_000;

    /** A source that knows of its failure only gets the time to take the slot over. */
    private static final long RETRYING_MILLIS = 2_000;

    /** @param hasStopped whether the standstill has been reported */
    private record Seen(SourceStatus status, long movedMillis, boolean hasStopped) {}

    private Map<String, Seen> seen = Map.of();

    /** Returns true once for each standstill. */
    boolean hasOneBegun(List<SourceStatus> sources, long nowMillis) {
        Map<String, Seen> next = new HashMap<>();
        boolean hasBegun = false;
        for (SourceStatus source : sources) {
            Seen before = seen.get(source.source());
            if (before == null || source.state() == SourceStatus.State.PAUSED || hasMoved(before.status, source)) {
                next.put(source.source(), new Seen(source, nowMillis, false));
            } else {
                long timeout = source.state() == SourceStatus.State.RETRYING ? RETRYING_MILLIS : TIMEOUT_MILLIS;
                boolean hasStopped = before.hasStopped || nowMillis - before.movedMillis >= timeout;
                hasBegun |= hasStopped && !before.hasStopped;
                next.put(source.source(), new Seen(source, before.movedMillis, hasStopped));
            }
        }
        seen = next;
        return hasBegun;
    }

    /** A source moves if the log has got further, or if its server says again that there is nothing more. */
    private static boolean hasMoved(SourceStatus before, SourceStatus now) {
        SourceStatus.Reach reach = now.reach();
        boolean isIdle =
                now.seenMillis() != before.seenMillis() && !SourceStatus.Reach.isBehind(reach.walEnd(), reach.stored());
        return now.state() == SourceStatus.State.STREAMING
                && (isIdle
                        || !now.durable().equals(before.durable())
                        || !reach.stored().equals(before.reach().stored()));
    }
}
