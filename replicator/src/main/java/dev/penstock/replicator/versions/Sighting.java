package dev.penstock.replicator.versions;

import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.render.TableRenderer;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableOrigin;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A table as the stream or the catalog shows it at one place in the log.
 *
 * @param key the columns of its events' key
 * @param xid the transaction that has a change of this shape; 0 if the shape is the catalog's
 */
record Sighting(Relation relation, List<String> key, CatalogView catalog, Lsn lsn, long micros, int xid) {

    static Sighting inCatalog(TableShape table, CatalogView catalog, Lsn lsn) {
        Relation relation = table.relation();
        return new Sighting(
                relation,
                TableRenderer.keyColumns(
                        relation, table.eventKey().primaryKey(), table.key().deferrable()),
                catalog,
                lsn,
                catalog.micros(),
                0);
    }

    TableName name() {
        return new TableName(relation.schema(), relation.name());
    }

    /** Returns nothing if the table is gone, or if the catalog is behind because the commit waits for a standby. */
    Optional<TableShape> shape() {
        return catalog.table(relation.oid())
                .filter(table -> xid == 0 || catalog.snapshot().sees(xid));
    }

    /** A change proves that its table was published, whatever the catalog says by now. */
    TableOrigin.Terms terms(TableOrigin.Terms last) {
        TableShape table = catalog.table(relation.oid()).orElse(null);
        if (table == null) {
            return last.leavingOutOfOrder(List.of());
        }
        long membership = table.membership().terms();
        if (xid != 0) {
            membership = last.membership() > 0 ? last.membership() : Math.max(1, membership);
        } else if (!table.published()) {
            membership = membership == 0 ? TableOrigin.Terms.UNPUBLISHED : TableOrigin.Terms.UNDER_OTHER_NAME;
        }
        Map<Integer, Long> composites = new HashMap<>(catalog.composites());
        composites.keySet().removeIf(type -> relation.columns().stream().noneMatch(column -> column.type() == type));
        return new TableOrigin.Terms(
                membership,
                composites,
                table.isPartition() && key.isEmpty() ? table.ancestors().size() : table.keyedAncestors(),
                table.partitions().stream()
                        .mapToInt(TableShape.Partition::attachedBy)
                        .sum());
    }

    boolean isAlteredLater(TableShape.Attribute attribute) {
        return xid != 0 && catalog.snapshot().beganAfter(attribute.alteredBy(), xid);
    }

    /** The change can be before or after an alteration in its own transaction. */
    boolean mayBeAlteredLater(TableShape.Attribute attribute) {
        return attribute.alteredBy() == xid || isAlteredLater(attribute);
    }
}
