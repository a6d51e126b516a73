package dev.penstock.replicator.postgres.catalog;

import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.pgoutput.Relation.Column;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/** Names that columns had when a relation was sent. Postgres does not say, but a rename keeps a column's place. */
final class RenamedColumns {

    private final Relation relation;
    private final List<Column> before;
    private final List<String> now;
    private final Map<String, Integer> types;

    /** @param types type by name of the columns as of now, in their order */
    RenamedColumns(Relation relation, Map<String, Integer> types) {
        this.relation = relation;
        before = relation.columns();
        now = List.copyOf(types.keySet());
        this.types = types;
    }

    static boolean hasAll(Relation relation, List<String> names) {
        return relation.columns().stream().map(Column::name).toList().containsAll(names);
    }

    /** The names in the relation; the same ones if a column was dropped in between, or columns have changed places. */
    List<String> before(List<String> names) {
        if (before.size() > now.size() || !IntStream.range(0, before.size()).allMatch(this::isSame)) {
            return names;
        }
        return names.stream().map(this::before).toList();
    }

    private String before(String name) {
        int place = now.indexOf(name);
        return place >= 0 && place < before.size() ? before.get(place).name() : name;
    }

    private boolean isSame(int place) {
        Column column = before.get(place);
        String name = now.get(place);
        boolean renamed = !types.containsKey(column.name()) && !hasAll(relation, List.of(name));
        return Objects.equals(types.get(name), column.type()) && (renamed || name.equals(column.name()));
    }
}
