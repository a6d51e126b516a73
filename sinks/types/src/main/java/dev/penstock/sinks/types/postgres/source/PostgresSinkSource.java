package dev.penstock.sinks.types.postgres.source;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.flow.Replicator;
import dev.penstock.replicator.postgres.rows.SourceTableReader;
import dev.penstock.sinks.BatchMemory;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.types.postgres.connection.NotWritten;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Asks the source of a stream for one Postgres sink, with the source's own role. Only the sink's thread calls it. */
public final class PostgresSinkSource implements Source {

    private final Supplier<List<SourceConfig>> sources;
    private final AppliedState state;
    private final String name;
    private @Nullable SourceTableReader reader;

    public PostgresSinkSource(Supplier<List<SourceConfig>> sources, AppliedState state, String name) {
        this.sources = sources;
        this.state = state;
        this.name = name;
    }

    /** The stored system identifier has the oid of the publication after a colon. */
    @Override
    public Optional<Identity> identity() {
        try (MachineView view = state.openView()) {
            return view.source(name)
                    .filter(source -> !source.systemId().isEmpty())
                    .map(source ->
                            new Identity(source.systemId().split(":", 2)[0], source.slot(), source.publication()));
        }
    }

    @Override
    public Optional<Table> table(TableName table) throws NotWritten {
        try {
            Optional<SourceTableReader> open = connect();
            return open.isEmpty() ? Optional.empty() : open.get().table(table).map(PostgresSinkSource::ofSink);
        } catch (SourceFault fault) {
            throw unavailable(fault);
        }
    }

    private static Table ofSink(SourceTableReader.Table table) {
        return new Table(
                table.columns().stream()
                        .map(column -> new Column(column.name(), column.type(), column.substitute()))
                        .toList(),
                table.primaryKey(),
                table.columns().stream()
                        .filter(SourceTableReader.Column::inIdentityIndex)
                        .map(SourceTableReader.Column::name)
                        .toList(),
                false);
    }

    @Override
    public Optional<Map<String, byte @Nullable []>> values(
            TableName table, Map<String, @Nullable String> key, List<String> columns, BatchMemory memory)
            throws NotWritten {
        try {
            SourceTableReader open = connect().orElseThrow(() -> unreadable(table, "the source has been removed"));
            long maxBytes = BatchMemory.FREE_BYTES;
            while (true) {
                Optional<SourceTableReader.Values> found = open.values(table, key, columns, maxBytes);
                if (found.isEmpty() || found.get().bytes() <= maxBytes) {
                    return found.map(SourceTableReader.Values::byColumn);
                }
                maxBytes = found.get().bytes();
                if (maxBytes > MAX_ROW_BYTES) {
                    throw unreadable(
                            table,
                            "those of " + String.join(", ", columns) + " are larger than the limit of "
                                    + (MAX_ROW_BYTES >> 20)
                                    + " MiB; make them smaller, exclude these columns with a transform, or skip the event");
                }
                if (!memory.reserve(2 * maxBytes)) {
                    throw new NotWritten(BatchMemory.WAITS);
                }
            }
        } catch (SourceTableReader.Unreadable e) {
            throw unreadable(table, String.valueOf(e.getMessage()));
        } catch (SourceFault fault) {
            throw unavailable(fault);
        }
    }

    @Override
    public void awaitVisible(int xid) throws NotWritten {
        try {
            Optional<SourceTableReader> open = connect();
            if (open.isPresent()) {
                open.get().awaitVisible(xid);
            }
        } catch (SourceFault fault) {
            throw unavailable(fault);
        }
    }

    @Override
    public Optional<SourceTableReader.Names> names(int oid) throws NotWritten {
        try {
            return connect()
                    .orElseThrow(() -> new NotWritten(Outcome.invalid(
                            Failure.of("the sink must read rows of the source, which has been removed"))))
                    .names(oid);
        } catch (SourceFault fault) {
            throw unavailable(fault);
        }
    }

    @Override
    public OptionalLong count(TableName table, Map<String, String> types, List<List<String>> keys) throws NotWritten {
        try {
            Optional<SourceTableReader> open = connect();
            return open.isEmpty() ? OptionalLong.empty() : open.get().count(table, types, keys);
        } catch (SourceFault fault) {
            throw unavailable(fault);
        }
    }

    @Override
    public boolean hasDeferrableKey(TableVersion version) throws NotWritten {
        if (version.replicaIdentity() != TableVersion.ReplicaIdentity.FULL
                || version.key().isEmpty()) {
            return false;
        }
        try {
            Optional<SourceTableReader> open = connect();
            return open.isPresent()
                    && open.get().hasDeferrableKey(version.origin().oid());
        } catch (SourceFault fault) {
            throw unavailable(fault);
        }
    }

    @Override
    public List<String> constraints(TableName table) throws NotWritten {
        try {
            Optional<SourceTableReader> open = connect();
            return open.isEmpty() ? List.of() : open.get().constraints(table);
        } catch (SourceFault fault) {
            throw unavailable(fault);
        }
    }

    @Override
    public List<String> unsentGenerated(TableName table) throws NotWritten {
        try {
            Optional<SourceTableReader> open = connect();
            return open.isEmpty() ? List.of() : open.get().unsentGenerated(table);
        } catch (SourceFault fault) {
            throw unavailable(fault);
        }
    }

    private static NotWritten unreadable(TableName table, String cause) {
        return new NotWritten(Outcome.invalid("the event lacks large values that the destination needs, and"
                + " they cannot be read from " + table.text() + ": " + cause));
    }

    private NotWritten unavailable(SourceFault fault) {
        return new NotWritten(Outcome.unavailable(
                Failure.of("cannot ask the source " + name + ": ").then(fault.failure())));
    }

    private Optional<SourceTableReader> connect() throws SourceFault {
        if (reader == null) {
            for (SourceConfig source : sources.get()) {
                if (source.name().equals(name)) {
                    reader = new SourceTableReader(Replicator.settings(source, 0));
                }
            }
        }
        return Optional.ofNullable(reader);
    }

    @Override
    public void disconnect() {
        if (reader != null) {
            reader.close();
            reader = null;
        }
    }
}
