package dev.penstock.broker.engine.sinks.log;

import dev.penstock.sinks.SinkEvent;

/** Limits the size of one batch, and claims its memory. */
public interface Allowance {

    int maxEvents();

    /** Returns whether this many events with this many bytes of values may share a batch. A single event always may. */
    boolean fits(int events, long valueBytes);

    /** Returns the size of an event as the destination measures it. */
    long size(SinkEvent event);

    long maxSize();

    /** Claims the memory for these events, or returns false if it is not free. Claims do not add up, because the largest one counts. */
    boolean claim(int events, long valueBytes);
}
