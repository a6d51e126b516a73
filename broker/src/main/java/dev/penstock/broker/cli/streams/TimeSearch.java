package dev.penstock.broker.cli.streams;

import dev.penstock.client.Event;
import dev.penstock.client.EventQuery;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.StartAt;
import dev.penstock.client.StreamInfo;
import dev.penstock.storage.model.Numbering;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Finds a time in a stream by reading single events, which needs neither a group nor more than the scope read. */
final class TimeSearch {

    /** Concurrent transactions take their commit times in another order than they reach the WAL. */
    private static final Duration DISORDER = Duration.ofSeconds(1);

    private TimeSearch() {}

    /** Returns an offset shortly before the first event that was committed at this time or later. */
    static long shortlyBefore(PenstockClient client, StreamInfo stream, Instant time) {
        long low = Long.parseLong(stream.earliest());
        long high = Long.parseLong(stream.latest());
        if (high >= Numbering.LOWEST_JUMP) {
            // The offsets jump after a restore. Nodes that can do this can also search by time.
            EventQuery query = EventQuery.OLDEST.startingAt(StartAt.time(time));
            return Long.parseLong(
                    client.search(stream.name()).list(query, 1).scan().from());
        }
        while (low < high) {
            long middle = (low + high) >>> 1;
            List<Event> found = client.events(stream.name(), Long.toString(middle), 1, Duration.ZERO)
                    .events();
            if (found.isEmpty()
                    || !found.get(0).commitTimestamp().plus(DISORDER).isBefore(time)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }
}
