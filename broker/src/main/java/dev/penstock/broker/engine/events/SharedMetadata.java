package dev.penstock.broker.engine.events;

import dev.penstock.broker.engine.planning.GroupEvent;
import dev.penstock.broker.expressions.transforms.EventBody;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.SourcePosition;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Tells whether an event's metadata follows from that of the event before. One thread. */
public final class SharedMetadata {

    /** The two numbers that count up stand as their distances from the stored offset. */
    private record Shared(
            String database,
            EventSubject subject,
            long offsetShift,
            long ordinalShift,
            Action action,
            long lsn,
            long micros,
            int xid) {}

    private @Nullable Shared last;
    private byte[] lastContext = new byte[0];
    private long lastOffset;

    /** Takes each event as its reader sees it. Returns true if it is the next change of the same kind, table and transaction. */
    boolean advance(GroupEvent event, EventBody body, byte[] context) {
        Shared next = event.deadLetter().isEmpty() && !hasFurtherMetadata(body) ? of(event) : null;
        boolean follows = next != null
                && next.equals(last)
                && event.offset() == lastOffset + 1
                && Arrays.equals(context, lastContext);
        last = next;
        lastContext = context;
        lastOffset = event.offset();
        return follows;
    }

    private static Shared of(GroupEvent event) {
        EventBatch.Columns columns = event.batch().columns();
        int i = event.index();
        SourcePosition position = columns.position(i);
        return new Shared(
                event.batch().header().database(),
                event.batch().header().subjects().get(columns.subject(i)),
                event.shownOffset() - event.offset(),
                position.ordinal() - event.offset(),
                columns.action(i),
                position.commitLsn().value(),
                columns.commitMicros(i),
                columns.xid(i));
    }

    private static boolean hasFurtherMetadata(EventBody body) {
        ByteBuffer bytes = ByteBuffer.wrap(body.bytes());
        int at = body.from();
        for (int fragment = 0; fragment < EventBatch.FRAGMENTS; fragment++) {
            at += Integer.BYTES + bytes.getInt(at);
        }
        return at < body.to();
    }
}
