package dev.penstock.broker.features.sources.rowjudge;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;

/** Draws the statements with which the application writes to one table. None can violate a constraint, whatever rows there are. */
record Writes(Dice dice, Layout layout) {
    List<String> firstRows() {
        List<String> statements = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            statements.add(insert(layout.drawId(dice)));
        }
        return statements;
    }

    /** Returns one to four writes, most of which change the same row. */
    List<String> draw() {
        List<String> statements = new ArrayList<>();
        int id = layout.drawId(dice);
        for (int left = 1 + dice.below(4); left > 0; left--) {
            List<String> write = write(dice.oneIn(4) ? layout.drawId(dice) : id);
            if (dice.oneIn(5)) {
                statements.add("savepoint part");
                statements.addAll(write);
                statements.add(dice.oneIn(2) ? "rollback to part" : "release part");
            } else {
                statements.addAll(write);
            }
        }
        return statements;
    }

    private List<String> write(int id) {
        return switch (dice.below(16)) {
            case 0, 1, 2 -> List.of(insert(id));
            case 3, 4 -> List.of("delete from " + name() + " where " + near(id));
            case 5 -> List.of("delete from " + name() + " where id = " + id, insert(id));
            case 6 -> List.of(changeKey(id, layout.drawId(dice)));
            case 7 -> List.of(update(near(id), List.of(Column.TENANT)));
            case 8 -> List.of(update(near(id), List.of(Column.TENANT, Column.BODY, Column.DOC)));
            case 9 -> List.of(update(near(id), List.of(dice.oneOf(List.of(Column.BODY, Column.DOC)))));
            case 10 -> List.of(update("id % 2 = " + id % 2, List.of(Column.AMOUNT)));
            case 11, 12 -> List.of(update(near(id), List.of(Column.AMOUNT)));
            default -> List.of(update(near(id), List.of(dice.oneOf(layout.writable()))));
        };
    }

    private String insert(int id) {
        List<Column> columns = layout.writable();
        return "insert into %1$s (id, version, %2$s) select %3$d, %4$s, %5$s where %6$s"
                .formatted(
                        name(),
                        columns.stream().map(layout::name).collect(joining(", ")),
                        id,
                        Column.VERSION.drawValue(dice),
                        columns.stream().map(column -> column.drawValue(dice)).collect(joining(", ")),
                        isFree(id));
    }

    private String update(String rows, List<Column> columns) {
        String values = columns.stream()
                .map(column -> layout.name(column) + " = " + column.drawValue(dice))
                .collect(joining(", "));
        return "update %s set version = %s, %s where %s"
                .formatted(name(), Column.VERSION.drawValue(dice), values, rows);
    }

    /** The row may move to another partition, which makes a delete and an insert. */
    private String changeKey(int id, int newId) {
        return "update %s set version = %s, id = %d where %s and %s"
                .formatted(name(), Column.VERSION.drawValue(dice), newId, near(id), isFree(newId));
    }

    /** Selects the row with this id, or else the next one. */
    private String near(int id) {
        return "id = (select id from %s order by id < %d, id limit 1)".formatted(name(), id);
    }

    private String isFree(int id) {
        return "not exists (select from %s where id = %d)".formatted(name(), id);
    }

    private String name() {
        return layout.table.name();
    }
}
