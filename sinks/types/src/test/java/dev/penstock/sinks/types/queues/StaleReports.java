package dev.penstock.sinks.types.queues;

import dev.penstock.sinks.Migration;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.SourceTables;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableVersion;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** Keeps the reasons for which a sink raises the alert sink_stale. */
public final class StaleReports implements SourceTables {

    public final List<String> reasons = new CopyOnWriteArrayList<>();
    private final StreamTables versions;

    public StaleReports(TableVersion... tables) {
        versions = new StreamTables(
                1,
                Stream.of(tables)
                        .map(table -> new StreamTables.Stored(table, 0, 0, 0))
                        .toList());
    }

    public SinkBatch batch(SinkEvent... events) {
        return new SinkBatch(List.of(events), 1, 1).with(this);
    }

    @Override
    public StreamTables versions() {
        return versions;
    }

    @Override
    public void backfill(int tableId) {}

    @Override
    public boolean wasBackfilling(Migration migration) {
        return false;
    }

    @Override
    public void reportStale(String reason) {
        reasons.add(reason);
    }
}
