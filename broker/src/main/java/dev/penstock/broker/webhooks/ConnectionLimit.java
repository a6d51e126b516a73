package dev.penstock.broker.webhooks;

import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the requests in flight of all webhooks together, and with them their connections. If the webhooks ask for more,
 * those with the highest concurrency get less, so that slow endpoints cannot take the connections of others. Owned by the
 * loop of the webhooks.
 */
final class ConnectionLimit {

    private static final Logger LOG = LoggerFactory.getLogger(ConnectionLimit.class);

    private final int max;
    private int maxEach = Integer.MAX_VALUE;
    private int inUse;

    ConnectionLimit(int max) {
        this.max = max;
    }

    /** @param concurrencies of the active webhooks */
    void shareAmong(List<Integer> concurrencies) {
        int changed = maxEach(concurrencies.stream().sorted().toList());
        if (changed != maxEach && changed != Integer.MAX_VALUE) {
            LOG.warn(
                    "The webhooks together have a concurrency of {}, but limits.webhook_connections is {}; each of them sends at most {} requests at a time",
                    concurrencies.stream().mapToInt(Integer::intValue).sum(),
                    max,
                    changed);
        }
        maxEach = changed;
    }

    private int maxEach(List<Integer> rising) {
        int left = max;
        for (int i = 0; i < rising.size(); i++) {
            int even = left / (rising.size() - i);
            if (rising.get(i) > even) {
                return Math.max(1, even);
            }
            left -= rising.get(i);
        }
        return Integer.MAX_VALUE;
    }

    /** Returns how many more requests a webhook with this many in flight may begin. */
    int free(int requests) {
        return Math.min(maxEach - requests, max - inUse);
    }

    void begin() {
        inUse++;
    }

    void end() {
        inUse--;
    }
}
