package dev.penstock.broker.features.sources;

import dev.penstock.broker.base.ports.ErrorCode;
import dev.penstock.broker.base.ports.Refused;
import dev.penstock.replicator.feed.CatalogTable;
import dev.penstock.replicator.flow.NotAccepted;
import dev.penstock.replicator.setup.CatalogTables;
import java.util.List;
import java.util.Optional;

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
                    .map(one -> CatalogTables.named(one.config(), schema, table));
        } catch (NotAccepted unreachable) {
            throw new Refused(ErrorCode.SOURCE_UNAVAILABLE, String.valueOf(unreachable.getMessage()));
        }
    }
}
