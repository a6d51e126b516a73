package dev.penstock.broker.features.destinations;

import java.util.Set;

/** Port for metrics. Thread-safe; never blocks. */
public interface SinkObserver {

    /**
     * Reports a batch that has ended.
     *
     * @param rejected the events that were at fault themselves
     * @param failed the other events that were not accepted
     */
    void sent(String sink, int accepted, int rejected, int failed, long millis);

    /** Names all sinks, and those of them that are disabled. A node that does not lead has none. */
    void existing(Set<String> sinks, Set<String> disabled);
}
