package dev.penstock.broker.engine.delivery;

import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The receives that a busy group can expect: its consumers will ask for as many messages as they have acknowledged.
 * docs/internals/decisions.md#busy-groups-prefetch has the reasons. One thread at a time.
 */
final class PrefetchDemand implements PrefetchPolicy {
    /** For larger receives the commit is a small part of the time. */
    private static final int MAX_MESSAGES = 100;

    /** A shorter lease would be much longer than asked for. */
    private static final long MIN_VISIBILITY_MILLIS = TimeUnit.SECONDS.toMillis(1);

    /** A message that a failed leader has prefetched waits for its visibility timeout, which must not be longer than this. */
    private static final long MAX_VISIBILITY_MILLIS = TimeUnit.HOURS.toMillis(1);

    /** The receive that several consumers make. */
    private @Nullable ReceiveRequest usual;

    /** Acknowledged messages that do not fill a receive yet. */
    private int rest;

    private boolean paused;
    private long pausedUntilNanos;

    @Override
    public List<ReceiveRequest> expected(
            GroupState group, List<ReceiveRequest> served, int acknowledged, long nowNanos) {
        paused = paused && pausedUntilNanos - nowNanos > 0;
        if (served.size() > 1 && served.get(0).isLike(served.get(1))) {
            usual = served.get(0);
        }
        ReceiveRequest like = usual;
        if (paused || like == null || !mayPrefetch(group, like)) {
            return List.of();
        }
        int messages = rest + acknowledged;
        rest = messages % like.max();
        return Collections.nCopies(messages / like.max(), like);
    }

    /** A group with a single delivery would make dead letters of the messages that a failed leader has prefetched. */
    private static boolean mayPrefetch(GroupState group, ReceiveRequest like) {
        GroupConfig config = group.config();
        return config.ordering() == GroupConfig.Ordering.NONE
                && config.mode() == GroupConfig.Mode.CHANGES
                && config.maxDeliveries() != 1
                && like.max() <= MAX_MESSAGES
                && like.visibilityMillis(group) >= MIN_VISIBILITY_MILLIS
                && like.visibilityMillis(group) <= MAX_VISIBILITY_MILLIS;
    }

    /** After the pause nothing is expected until several consumers have made the same receive again. */
    @Override
    public void pauseUntil(long nanos) {
        usual = null;
        rest = 0;
        if (!paused || nanos - pausedUntilNanos > 0) {
            paused = true;
            pausedUntilNanos = nanos;
        }
    }
}
