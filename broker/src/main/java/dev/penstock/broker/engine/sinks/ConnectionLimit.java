package dev.penstock.broker.engine.sinks;

import java.util.Arrays;
import java.util.Collection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the batches in flight of all webhooks together, and with them their connections. If they ask for more, those
 * with the highest concurrency get less, so that slow destinations cannot take the connections of others.
 */
final class ConnectionLimit {

    private static final Logger LOG = LoggerFactory.getLogger(ConnectionLimit.class);

    private final int max;
    private int maxEach = Integer.MAX_VALUE;
    private int inUse;

    ConnectionLimit(int max) {
        this.max = max;
    }

    void shareAmong(Collection<SinkSpec> active) {
        int[] rising = active.stream()
                .mapToInt(spec -> spec.limits().concurrency())
                .sorted()
                .toArray();
        int left = max;
        int i = 0;
        while (i < rising.length && rising[i] <= left / (rising.length - i)) {
            left -= rising[i++];
        }
        int changed = i == rising.length ? Integer.MAX_VALUE : Math.max(1, left / (rising.length - i));
        if (changed != maxEach && i < rising.length) {
            LOG.warn(
                    "The webhooks together have a concurrency of {}, but limits.webhook_connections is {}; each of them sends at most {} requests at a time",
                    Arrays.stream(rising).sum(),
                    max,
                    changed);
        }
        maxEach = changed;
    }

    /** Returns how many more batches a sink with this many in flight may begin. */
    int free(int inFlight) {
        return Math.min(maxEach - inFlight, max - inUse);
    }

    /** @param batches is 1 when a batch begins, and -1 when it ends */
    void add(int batches) {
        inUse += batches;
    }
}
