package dev.penstock.broker.engine.planning;

import dev.penstock.expressions.lineage.StreamNames;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.Timer;
import java.util.List;
import java.util.function.Predicate;

/**
 * The tables of a filter, and how its names are read.
 *
 * @param isGiven whether the filter has any entry for tables. The pattern for all is one, although it leaves {@code tables} empty
 * @param followsTables whether a name also selects the partitions of its table, and the table after a rename
 * @param narrows true if the filter only chooses among events that another one has selected, and so need not name a derived table
 * @param today what the names of columns mean in the present tables
 */
record FilterNames(TableFilter tables, boolean isGiven, boolean followsTables, boolean narrows, StreamNames today) {

    FilterNames(EventFilter filter) {
        this(
                new TableFilter(filter.namesAllTables() ? List.of() : filter.tables()),
                !filter.tables().isEmpty(),
                true,
                false,
                StreamNames.NONE);
    }

    /** @param to exclusive */
    boolean wants(EventSubject table, StreamNames names, long from, long to) {
        return tables.wants(new TableName(table.schema(), table.name()), table.derived() && !narrows)
                || (narrows && tables.isEmpty())
                || (followsTables && names.selects(tables, table.version(), from, to));
    }

    FilterNames following(boolean follows) {
        return new FilterNames(tables, isGiven, followsTables && follows, narrows, today);
    }

    FilterNames narrowing() {
        return new FilterNames(tables, isGiven, followsTables, true, today);
    }

    FilterNames in(StreamNames names, Predicate<TableName> isPublished) {
        return new FilterNames(
                followsTables ? names.present(tables, isPublished) : tables, isGiven, followsTables, narrows, names);
    }

    boolean selectsOnlyTimers(StreamNames names) {
        return !narrows
                && !tables.isOpen()
                && tables.named().stream()
                        .allMatch(table -> table.schema().equals(Timer.SCHEMA)
                                && names.lineage().named(table).stream()
                                        .anyMatch(one -> one.last().version().isDerived()));
    }
}
