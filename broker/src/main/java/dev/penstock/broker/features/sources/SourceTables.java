package dev.penstock.broker.features.sources;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.feed.CatalogTable;
import dev.penstock.replicator.flow.NotAccepted;
import dev.penstock.replicator.setup.CatalogTables;
import dev.penstock.storage.model.Collation;
import dev.penstock.storage.model.DocumentDefinition;
import dev.penstock.storage.model.DocumentTree;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.Timer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Looks up tables in the databases of sources. Thread-safe; blocks until the database answers. */
public final class SourceTables {

    private final ClusterSources sources;

    public SourceTables(ClusterSources sources) {
        this.sources = sources;
    }

    /**
     * Empty if there is no such source. Refused if its database cannot be asked.
     *
     * @param schema empty = any
     */
    public Optional<List<CatalogTable>> find(String source, String schema, String table) {
        try {
            return sources.all().stream()
                    .filter(one -> one.name().equals(source))
                    .findFirst()
                    .map(one -> derived(one.config(), new TableName(schema, table))
                            .orElseGet(() -> CatalogTables.named(one.config(), schema, table)));
        } catch (NotAccepted unreachable) {
            throw new Refused(ErrorCode.SOURCE_UNAVAILABLE, unreachable.failure());
        }
    }

    /** Describes documents as a table, in which each joined table is a column of JSON. */
    private Optional<List<CatalogTable>> derived(SourceConfig source, TableName name) {
        return sources.documents(source.name()).stream()
                .filter(one -> one.table().equals(name))
                .findFirst()
                .map(DocumentDefinition::root)
                .map(root -> CatalogTables.named(
                                source, root.table().schema(), root.table().table())
                        .stream()
                        .map(found -> new CatalogTable(name, CatalogTable.Kind.TABLE, true, columns(root, found)))
                        .toList());
    }

    private static List<CatalogTable.Column> columns(DocumentTree root, CatalogTable table) {
        Stream<CatalogTable.Column> own = table.columns().stream()
                .filter(column -> root.columns().isEmpty()
                        || root.columns().contains(column.name())
                        || column.presence() == CatalogTable.Presence.ALL_EVENTS);
        Stream<CatalogTable.Column> joined = root.with().stream()
                .map(member -> new CatalogTable.Column(
                        member.name(),
                        "jsonb",
                        false,
                        List.of(),
                        CatalogTable.Presence.NOT_IN_DELETES,
                        Collation.C,
                        0));
        Stream<CatalogTable.Column> due = root.timer().stream()
                .map(timer -> new CatalogTable.Column(
                        Timer.DUE_AT,
                        "timestamptz",
                        false,
                        List.of(),
                        CatalogTable.Presence.NOT_IN_DELETES,
                        Collation.C,
                        0));
        return Stream.of(own, due, joined).flatMap(columns -> columns).toList();
    }
}
