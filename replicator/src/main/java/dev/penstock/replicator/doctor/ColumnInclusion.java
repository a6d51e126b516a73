package dev.penstock.replicator.doctor;

import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.feed.TableShape.Presence;
import java.util.List;
import java.util.stream.Stream;

/** Decides how a publication sends columns that its list for a table leaves out. Pure. */
public record ColumnInclusion(int majorVersion, TableShape table, List<String> columns) {
    private static final int LISTS_GENERATED_COLUMNS = 18;

    /** Returns why it cannot be done, a sentence each. */
    public List<String> obstacles() {
        List<String> all = table.columns(one -> true);
        Stream<String> unknown = columns.stream()
                .filter(name -> !all.contains(name))
                .map(name -> table.name().text() + " has no column " + name);
        Stream<String> generated = table
                .columns(one -> one.presence() == Presence.GENERATED
                        || (one.generated() && majorVersion < LISTS_GENERATED_COLUMNS))
                .stream()
                .filter(columns::contains)
                .map(name ->
                        name + " was not excluded, but is a generated column, which the publication does not send");
        return Stream.concat(unknown, generated).toList();
    }

    /**
     * Returns the new list, which is empty if none is needed any more. Without a list other rules decide about generated columns, so a
     * table that has some keeps it wherever Postgres can send them.
     */
    public List<String> list() {
        List<String> sent = table.columns(one -> one.presence() == Presence.PUBLISHED || columns.contains(one.name()));
        boolean needsList = !sent.containsAll(table.columns(one -> !one.generated()))
                || (majorVersion >= LISTS_GENERATED_COLUMNS
                        && !table.columns(TableShape.Attribute::generated).isEmpty());
        return needsList ? sent : List.of();
    }
}
