package dev.penstock.replicator.log;

import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.TableVersion;
import java.util.List;
import java.util.function.Consumer;

/** Passes on the batches of an assembler without the versions of their tables. */
public record OnlyBatches(Consumer<EventBatch> batches) implements BatchAssembler.Sink {

    @Override
    public void append(List<TableVersion> versions, EventBatch batch) {
        batches.accept(batch);
    }

    @Override
    public void record(SourcePosition previous, List<TableVersion> versions) {}
}
