package dev.penstock.broker.features.destinations;

import dev.penstock.broker.engine.sinks.Attempt;
import java.util.Set;

/** Port for metrics. Thread-safe; never blocks. */
public interface SinkObserver {

    /** Reports a batch that has ended. */
    void sent(String sink, Attempt attempt);

    /** Names the sinks whose metrics are kept, and those of them that are disabled. */
    void existing(Set<String> sinks, Set<String> disabled);
}
