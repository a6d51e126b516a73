package dev.penstock.sinks;

import java.util.BitSet;

/**
 * Says how a batch relates to the batches before it, and to the transactions of the source.
 *
 * <p>A sink that writes whole transactions gets batches of two kinds. One kind has only whole transactions. The other has a part of a
 * single transaction that does not fit into a batch. For any other sink, each event is a transaction of its own.
 *
 * @param run rises each time that the runner goes back to the first event that is not confirmed. Offsets rise within a run. After an event
 *     that it has not accepted, a sink must write nothing more of that run
 * @param continues whether the first event belongs to the transaction that the batch before has left open
 * @param ends the indexes of the events that are the last which the sink gets of their transactions; nobody changes it
 * @param redriven whether the events are redriven dead letters, which lie below the position and must not move it
 */
public record Sequence(long run, boolean continues, BitSet ends, boolean redriven) {

    /** Returns the sequence of a batch in which each event is a transaction of its own. */
    public static Sequence ofSingleEvents(int events) {
        BitSet ends = new BitSet(events);
        ends.set(0, events);
        return new Sequence(0, false, ends, false);
    }

    public boolean endsTransaction(int index) {
        return ends.get(index);
    }

    /** Returns the index of the first event that the batch has of this event's transaction. */
    public int startOfTransaction(int index) {
        return ends.previousSetBit(index - 1) + 1;
    }
}
