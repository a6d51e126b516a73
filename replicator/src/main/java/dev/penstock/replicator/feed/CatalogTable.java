package dev.penstock.replicator.feed;

import dev.penstock.storage.model.Collation;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.Optional;

/**
 * A table as the catalog of its database describes it, whether or not it is published.
 *
 * @param columns in their order
 */
public record CatalogTable(TableName name, Kind kind, boolean published, List<Column> columns) {

    public CatalogTable {
        columns = List.copyOf(columns);
    }

    public enum Kind {
        TABLE,
        PARTITIONED,
        /** A view, a foreign table or an unlogged table, whose changes are not in the WAL. */
        NOT_LOGGED;

        public static Kind of(TableShape table) {
            return !table.isTable() || table.unlogged() ? NOT_LOGGED : table.storesRows() ? TABLE : PARTITIONED;
        }
    }

    /** Which events have a column. */
    public enum Presence {
        /** It belongs to the replica identity. */
        ALL_EVENTS,
        NOT_IN_DELETES,
        /** The publication's column list leaves it out. */
        NOT_LISTED,
        /** It is generated, and the publication does not send it. */
        GENERATED
    }

    /**
     * @param type name of the type, such as {@code int4}, without domains; for an array that of its elements
     * @param labels of an enum; otherwise empty
     * @param collation that of the database if the type has none
     * @param moneyScale digits after the point in amounts of type money, which depend on the database's locale
     */
    public record Column(
            String name,
            String type,
            boolean array,
            List<String> labels,
            Presence presence,
            Collation collation,
            int moneyScale) {

        public Column {
            labels = List.copyOf(labels);
        }
    }

    public Optional<Column> column(String columnName) {
        return columns.stream().filter(one -> one.name().equals(columnName)).findFirst();
    }
}
