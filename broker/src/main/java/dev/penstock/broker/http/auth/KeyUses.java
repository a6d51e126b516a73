package dev.penstock.broker.http.auth;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** When each key was last accepted by this node, since its start. Thread-safe, never blocks. */
public final class KeyUses {

    private final Map<String, Long> seconds = new ConcurrentHashMap<>();

    /** @param id of a key that exists */
    public void used(String id, long nowSeconds) {
        // Most requests change nothing, and take no lock.
        Long last = seconds.get(id);
        if (last == null || last != nowSeconds) {
            seconds.put(id, nowSeconds);
        }
    }

    /** Returns the times in seconds since 1970, by id. */
    public Map<String, Long> all() {
        return Map.copyOf(seconds);
    }
}
