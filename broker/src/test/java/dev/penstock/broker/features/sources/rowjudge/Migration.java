package dev.penstock.broker.features.sources.rowjudge;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A drawn change of a table's definition.
 *
 * @param rewritten the columns whose values it changes without events
 */
record Migration(Kind kind, List<String> statements, Set<Column> rewritten) {
    enum Kind {
        ADD_COLUMN,
        RENAME_COLUMN,
        DROP_COLUMN,
        REWRITE,
        /** The partition is created with REPLICA IDENTITY FULL. */
        FULL_PARTITION,
        PLAIN_PARTITION,
        IDENTITY
    }

    /** Changes the layout too. Returns nothing if the drawn migration does not suit the table. */
    static Optional<Migration> draw(Dice dice, Layout layout) {
        return switch (dice.below(layout.table.isPartitioned() ? 8 : 5)) {
            case 0 -> addOrDrop(dice, layout);
            case 1, 2 -> rename(dice, layout);
            case 3 -> rewrite(dice, layout);
            case 4, 5 -> changeIdentity(dice, layout);
            default -> Optional.of(addPartition(dice, layout));
        };
    }

    private static Optional<Migration> addOrDrop(Dice dice, Layout layout) {
        Column column = layout.table.hasColumnList() || dice.oneIn(2) ? Column.EXTRA : Column.MEMO;
        if (layout.names.containsKey(column)) {
            String drop = "drop column " + layout.name(column);
            layout.names.remove(column);
            return alter(Kind.DROP_COLUMN, layout, drop, Set.of(column));
        }
        layout.names.put(column, column.firstName());
        String add = "add column " + column.firstName() + " text" + (dice.oneIn(2) ? " default 'preset'" : "");
        return alter(Kind.ADD_COLUMN, layout, add, Set.of(column));
    }

    private static Optional<Migration> rename(Dice dice, Layout layout) {
        Column column = dice.oneIn(2)
                ? dice.oneOf(List.of(Column.SECRET, Column.TENANT, Column.BODY))
                : dice.oneOf(layout.writable());
        if (layout.name(column).equals(column.secondName)) {
            return Optional.empty();
        }
        layout.names.put(column, column.secondName);
        return alter(Kind.RENAME_COLUMN, layout, "rename " + column.firstName() + " to " + column.secondName, Set.of());
    }

    /** Postgres refuses to change the type of a column in a column list. */
    private static Optional<Migration> rewrite(Dice dice, Layout layout) {
        if (layout.table.hasColumnList()) {
            return Optional.empty();
        }
        Column column = dice.oneIn(3) ? Column.AMOUNT : Column.BODY;
        String change = column == Column.AMOUNT
                ? "bigint using (%1$s + 30) %% 100"
                : dice.oneOf(List.of("text", "varchar")) + " using 'b' || %1$s";
        return alter(
                Kind.REWRITE, layout, ("alter %1$s type " + change).formatted(layout.name(column)), Set.of(column));
    }

    private static Optional<Migration> changeIdentity(Dice dice, Layout layout) {
        Table table = layout.table;
        if (table.key() == Table.Key.NONE) {
            return Optional.empty();
        }
        String identity = table.canBeFull() && dice.oneIn(2) ? "full" : table.keyIdentity();
        List<String> family = Table.family(table.name(), layout.partitions);
        List<String> statements = (dice.oneIn(2) ? family : List.of(dice.oneOf(family)))
                .stream()
                        .map(name -> "alter table " + name + " replica identity " + identity)
                        .toList();
        return Optional.of(new Migration(Kind.IDENTITY, statements, Set.of()));
    }

    private static Migration addPartition(Dice dice, Layout layout) {
        Table table = layout.table;
        int number = layout.partitions++;
        List<String> statements = new ArrayList<>(List.of(table.partition(number)));
        boolean isFull = table.key() == Table.Key.NONE || (table.canBeFull() && dice.oneIn(3));
        if (isFull) {
            statements.add("alter table " + table.name() + "_" + number + " replica identity full");
        }
        return new Migration(isFull ? Kind.FULL_PARTITION : Kind.PLAIN_PARTITION, statements, Set.of());
    }

    private static Optional<Migration> alter(Kind kind, Layout layout, String action, Set<Column> rewritten) {
        return Optional.of(
                new Migration(kind, List.of("alter table " + layout.table.name() + " " + action), rewritten));
    }
}
