package dev.penstock.broker.engine.events;

import dev.penstock.broker.engine.planning.GroupEvent;
import dev.penstock.broker.engine.planning.LogBatch;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The events of small batches that were last rendered without a transform, so that the groups at the end of a stream share
 * that work. Thread-safe: slots hold immutable values, and a lost update costs a rendering.
 */
public final class RecentEvents {

    private static final int SLOTS = 128;

    /** A slot keeps its batch in memory. */
    private static final int MAX_BATCH_BYTES = 32 << 10;

    private record Slot(LogBatch batch, int index, RenderedEvent rendered) {}

    private final @Nullable Slot[] slots = new Slot[SLOTS];

    RenderedEvent of(GroupEvent event, Supplier<RenderedEvent> render) {
        if (event.deadLetter().isPresent() || event.batch().columns().unpackedBytes() > MAX_BATCH_BYTES) {
            return render.get();
        }
        int at = Math.floorMod(event.offset(), SLOTS);
        Slot slot = slots[at];
        if (slot == null || !slot.batch.equals(event.batch()) || slot.index != event.index()) {
            slot = new Slot(event.batch(), event.index(), render.get());
            slots[at] = slot;
        }
        return slot.rendered;
    }
}
