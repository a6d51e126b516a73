package dev.penstock.broker.features.sources.rowjudge;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The columns and the partitions that a table has after the steps that were drawn so far. One thread. */
final class Layout {
    final Table table;
    final Map<Column, String> names = new EnumMap<>(Column.class);
    int partitions;
    boolean exists;

    Layout(Table table) {
        this.table = table;
        this.partitions = table.isPartitioned() ? Table.FIRST_PARTITIONS : 0;
        table.firstColumns().forEach(column -> names.put(column, column.firstName()));
    }

    String name(Column column) {
        return Objects.requireNonNull(names.get(column));
    }

    /** Returns the columns to which a statement gives drawn values. */
    List<Column> writable() {
        return names.keySet().stream()
                .filter(column ->
                        !List.of(Column.ID, Column.VERSION, Column.GENERATED).contains(column))
                .toList();
    }

    /** There are few ids, so that changes meet at the same rows. A later partition gets most of them. */
    int drawId(Dice dice) {
        if (partitions == 0) {
            return dice.below(8);
        }
        int partition = partitions > Table.FIRST_PARTITIONS && dice.oneIn(2) ? partitions - 1 : dice.below(partitions);
        return partition * Table.IDS_PER_PARTITION + dice.below(4);
    }
}
