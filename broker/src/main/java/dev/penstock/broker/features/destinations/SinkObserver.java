package dev.penstock.broker.features.destinations;

import dev.penstock.broker.engine.sinks.Attempt;
import java.util.Set;

/** Port for metrics. Thread-safe; never blocks. */
public interface SinkObserver {

    /** Reports a batch that has ended. */
    void sent(String sink, Attempt attempt);

    /** Names all sinks, and those of them that are disabled. A node that does not lead has none. */
    void existing(Set<String> sinks, Set<String> disabled);
}
