package dev.penstock.broker.engine.sinks.log;

import dev.penstock.sinks.types.settings.SinkFields;
import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.Digests;
import dev.penstock.storage.codec.ModelCodec;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.SinkRecord;
import java.util.Map;
import java.util.TreeMap;

/**
 * What the destination of a sink has confirmed, and what the sink has left out. It is stored together with the sink's position, which also
 * passes the events that the filter does not select.
 *
 * @param place where the destination has confirmed it, in its {@link #stored} form
 * @param next the offset after the last confirmed event of that generation, as clients know it; 0 if there is none
 * @param leftOut by table id, the revision of this record in which an event was last skipped or became a dead letter
 */
public record Written(long generation, long place, long next, Map<Integer, Long> leftOut) {
    /** Stands for the tables of a skipped transaction, and for that of an event without a version. */
    public static final int ANY_TABLE = 0;

    public static Written of(MachineView view, GroupState sink) {
        SinkRecord stored = view.record(sink, SinkRecord.Kind.WRITTEN);
        if (!stored.exists()) {
            return new Written(0, 0, 0, Map.of());
        }
        ByteReader in = new ByteReader("what a sink has written", stored.value());
        Written written = new Written(in.varint(), in.i64(), in.varint(), new TreeMap<>());
        while (in.remaining() > 0) {
            written.leftOut.put(in.integer(), in.varint());
        }
        return written;
    }

    /** Returns the stored form of a {@link Writing#place}. It includes the history, because a destination keeps a position for each. */
    public static long stored(MachineView view, long place) {
        return inHistory(view, new ByteWriter(32).i64(place));
    }

    /** Returns this record with its place in its {@link #stored} form, if the sink's settings are still the same. */
    public Written upgraded(MachineView view, GroupState sink, long present) {
        return place == ofAllSettings(view, sink)
                ? new Written(generation, stored(view, present), next, leftOut)
                : this;
    }

    public boolean isAt(MachineView view, GroupState sink, long present) {
        return upgraded(view, sink, present).place == stored(view, present);
    }

    /** Returns the form that was stored below feature level 8. */
    private static long ofAllSettings(MachineView view, GroupState sink) {
        ByteWriter out = new ByteWriter(256);
        ModelCodec.writeFields(out, SinkFields.of(sink.config()).settings());
        return inHistory(view, out);
    }

    private static long inHistory(MachineView view, ByteWriter out) {
        view.history().ifPresent(history -> out.uuid(history.id()));
        return Digests.fingerprint(out.toBytes());
    }

    public long leftOutOf(int tableId) {
        return Math.max(leftOut.getOrDefault(tableId, 0L), leftOut.getOrDefault(ANY_TABLE, 0L));
    }

    public Written lost() {
        return new Written(0, 0, 0, leftOut);
    }

    public byte[] encoded() {
        ByteWriter out = new ByteWriter(32).varint(generation).i64(place).varint(next);
        leftOut.forEach((table, revision) -> out.zigzag(table).varint(revision));
        return out.toBytes();
    }
}
