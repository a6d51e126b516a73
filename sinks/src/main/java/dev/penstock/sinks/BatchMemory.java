package dev.penstock.sinks;

/** Gives a sink memory for what its events do not account for, such as a stored document that it has to read. */
public interface BatchMemory {

    BatchMemory UNLIMITED = bytes -> true;

    /** A sink may read this much without a reservation. */
    int FREE_BYTES = 256 << 10;

    /** The outcome after a refusal. The runner sends the event again when it has reserved the memory. */
    Outcome WAITS = Outcome.deferred("the event waits for memory that other sinks hold");

    /**
     * Reserves this many bytes until the batch ends, or returns false if they are not free. Reservations do not add up, because
     * the largest one counts. It never blocks, and any thread may call it.
     */
    boolean reserve(long bytes);
}
