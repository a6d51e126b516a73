package dev.penstock.sinks;

import java.util.List;
import java.util.Optional;

/**
 * The events of one call of {@link Sink#send}. There is at least one, and each has its JSON, key and offset.
 *
 * @param generation rises with each seek of the group, after which offsets that were accepted are wanted again
 * @param deliveries how often the first event has been delivered, including this time
 * @param lowWatermark no offset below it comes again in this generation, except that of a redriven dead letter
 * @param isReplay whether a replay has sent these events. A batch never has both such events and others, and only a webhook gets any
 */
public record SinkBatch(
        List<SinkEvent> events,
        long generation,
        int deliveries,
        Origin origin,
        long lowWatermark,
        BatchMemory memory,
        SourceTables tables,
        Sequence sequence,
        SendPermit permit,
        boolean isReplay) {

    /**
     * Says where the events come from. Both texts are opaque, and have at most 200 characters.
     *
     * @param stream offsets can be compared only if this is equal
     * @param group terms and generations can be compared only if this is equal; it differs between clusters, and for a
     *     group that is deleted and created again
     * @param restore present in a cluster that was restored from a backup
     */
    public record Origin(String stream, String group, Optional<Restore> restore) {
        public static final Origin NONE = new Origin("", "");

        public Origin(String stream, String group) {
            this(stream, group, Optional.empty());
        }
    }

    /** Makes a batch that may be sent at any time. */
    public SinkBatch(
            List<SinkEvent> events,
            long generation,
            int deliveries,
            Origin origin,
            long lowWatermark,
            BatchMemory memory,
            SourceTables tables,
            Sequence sequence) {
        this(events, generation, deliveries, origin, lowWatermark, memory, tables, sequence, SendPermit.ALWAYS, false);
    }

    /** Makes a batch in which each event is a transaction of its own. */
    public SinkBatch(
            List<SinkEvent> events,
            long generation,
            int deliveries,
            Origin origin,
            long lowWatermark,
            BatchMemory memory,
            SourceTables tables) {
        this(
                events,
                generation,
                deliveries,
                origin,
                lowWatermark,
                memory,
                tables,
                Sequence.ofSingleEvents(events.size()));
    }

    /** Makes a batch for a sink that does not follow migrations. */
    public SinkBatch(
            List<SinkEvent> events,
            long generation,
            int deliveries,
            Origin origin,
            long lowWatermark,
            BatchMemory memory) {
        this(events, generation, deliveries, origin, lowWatermark, memory, SourceTables.NONE);
    }

    /** Makes a batch that gets all the memory which it asks for. */
    public SinkBatch(List<SinkEvent> events, long generation, int deliveries, Origin origin, long lowWatermark) {
        this(events, generation, deliveries, origin, lowWatermark, BatchMemory.UNLIMITED);
    }

    /** Makes a batch for a sink that does not store its position. */
    public SinkBatch(List<SinkEvent> events, long generation, int deliveries) {
        this(events, generation, deliveries, Origin.NONE, 0);
    }

    public SinkBatch with(SourceTables other) {
        return new SinkBatch(
                events, generation, deliveries, origin, lowWatermark, memory, other, sequence, permit, isReplay);
    }

    public SinkBatch with(Sequence other) {
        return new SinkBatch(
                events, generation, deliveries, origin, lowWatermark, memory, tables, other, permit, isReplay);
    }

    public SinkBatch with(SendPermit other) {
        return new SinkBatch(
                events, generation, deliveries, origin, lowWatermark, memory, tables, sequence, other, isReplay);
    }

    public SinkBatch asReplay() {
        return new SinkBatch(
                events, generation, deliveries, origin, lowWatermark, memory, tables, sequence, permit, true);
    }

    /** Returns false if the transaction of the last event goes on in the next batch. */
    public boolean endsTransaction() {
        return sequence.endsTransaction(events.size() - 1);
    }
}
