package dev.penstock.broker.features.streams.api;

import dev.penstock.broker.engine.events.EventReader;
import dev.penstock.broker.engine.events.EventSelector;

/** {@link EventReader#read}; blocks. */
public interface EventPages {
    EventReader.Page read(String stream, long offset, EventSelector selector, int limit, long maxBytes);
}
