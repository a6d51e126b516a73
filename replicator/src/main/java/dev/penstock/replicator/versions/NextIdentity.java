package dev.penstock.replicator.versions;

import dev.penstock.replicator.feed.IdentityRules;
import dev.penstock.replicator.feed.KeySpelling;
import dev.penstock.replicator.feed.PartitionIdentity;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.storage.model.RowIdentity;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableVersion;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Finds the identity that the next version of a table stores. Pure.
 *
 * @param attributes returns what a column of that version is in the catalog, which may have renamed or dropped it since
 */
record NextIdentity(
        Sighting seen,
        Optional<TableVersion> last,
        TableVersion next,
        Function<TableColumn, Optional<TableShape.Attribute>> attributes) {

    /** Returns nothing if the hashes that the source stores identify the rows, or if nothing has to. */
    Optional<RowIdentity> make() {
        PartitionIdentity partitions = partitions();
        if (!partitions.exists() && hadPartitions() && former().isPresent()) {
            // The stream can still bring changes of partitions that the catalog has lost.
            return former().map(was -> new RowIdentity(was.basis(), names(column -> wasIn(was, column))));
        }

        RowIdentity all = IdentityRules.identity(seen.relation(), next.key(), partitions);
        List<String> hashed =
                next.orderColumns().stream().map(TableColumn::name).toList();
        if (all.basis() == RowIdentity.Basis.NONE || (!hashed.isEmpty() && hashed.equals(all.columns()))) {
            return Optional.empty();
        }
        return Optional.of(new RowIdentity(
                all.basis(), names(column -> all.columns().contains(column.name()) && hasOneSpelling(column))));
    }

    private PartitionIdentity partitions() {
        PartitionIdentity now = seen.catalog()
                .table(seen.relation().oid())
                .map(TableShape::partitionIdentity)
                .orElse(PartitionIdentity.NONE);
        return new PartitionIdentity(
                now.hasFull(), now.key().map(key -> names(column -> key.contains(nameInCatalog(column)))));
    }

    private String nameInCatalog(TableColumn column) {
        return attributes.apply(column).map(TableShape.Attribute::name).orElse(column.name());
    }

    private boolean hadPartitions() {
        return seen.catalog()
                .table(seen.relation().oid())
                .map(table -> table.key().partitioned())
                .orElseGet(() -> !next.origin().partitions().oids().isEmpty());
    }

    /** Without the catalog, a column that was left out stays so. */
    private boolean hasOneSpelling(TableColumn column) {
        boolean mayIgnoreCase = attributes
                .apply(column)
                .map(TableShape.Attribute::nondeterministic)
                .orElseGet(() -> former().filter(was -> !wasIn(was, column)).isPresent());
        return KeySpelling.of(column.type(), mayIgnoreCase) == KeySpelling.ONE;
    }

    private Optional<RowIdentity> former() {
        return last.flatMap(version -> version.origin().terms().identity());
    }

    private boolean wasIn(RowIdentity former, TableColumn column) {
        return last.flatMap(version -> version.column(column.id()))
                .filter(was -> former.columns().contains(was.name()))
                .isPresent();
    }

    private List<String> names(Predicate<TableColumn> test) {
        return next.columns().stream().filter(test).map(TableColumn::name).toList();
    }
}
