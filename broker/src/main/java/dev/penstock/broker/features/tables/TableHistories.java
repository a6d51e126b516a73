package dev.penstock.broker.features.tables;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.text.DidYouMean;
import dev.penstock.base.text.Excerpt;
import dev.penstock.base.text.TypedTable;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableChange;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The stored versions of a stream by the last names of their tables. A table that was dropped and created again has one history,
 * because users know it by one name. Immutable.
 */
public final class TableHistories {

    private static final int MAX_SUGGESTIONS = 5;

    private final StreamTables tables;

    /** The newest version of each table with the name. That of the present table is the first. */
    private final NavigableMap<String, List<TableVersion>> byName;

    public TableHistories(StreamTables tables) {
        this.tables = tables;
        this.byName = tables.latest().stream()
                .sorted(Comparator.comparing(TableVersion::isDropped)
                        .thenComparing(TableVersion::number, Comparator.reverseOrder()))
                .collect(Collectors.groupingBy(version -> version.name().text(), TreeMap::new, Collectors.toList()));
    }

    /** Returns the newest version for each name that follows {@code after} and contains the text, in the order of the names. */
    public Stream<TableVersion> newest(String after, String text) {
        String wanted = searched(text);
        return byName.tailMap(after, false).entrySet().stream()
                .filter(table -> searched(table.getKey()).contains(wanted))
                .map(table -> table.getValue().get(0));
    }

    /** SQL writes double quotes around more names than Penstock does. */
    private static String searched(String text) {
        return text.replace("\"", "").toLowerCase(Locale.ROOT);
    }

    /** Returns the newest version of the table that has or had this name, which may lack its schema. Throws {@link Refused}. */
    public TableVersion find(String text) {
        TypedTable typed = new TypedTable(text);
        List<TableVersion> newest = newest("", "").toList();
        List<TableName> present =
                typed.among(newest.stream().map(TableVersion::name).toList());
        List<TableVersion> found = newest.stream()
                .filter(version -> present.isEmpty() ? hadName(version, typed) : present.contains(version.name()))
                .limit(MAX_SUGGESTIONS)
                .toList();
        if (found.size() == 1) {
            return found.get(0);
        }
        if (!found.isEmpty()) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST,
                    "'" + Excerpt.of(text) + "' can mean several tables, such as "
                            + found.stream()
                                    .map(version -> version.name().text())
                                    .collect(Collectors.joining(", ")));
        }
        TableName exact = typed.literal()
                .orElseThrow(() -> new Refused(
                        ErrorCode.INVALID_REQUEST,
                        "expected " + TableName.RULE + ", but got '" + Excerpt.of(text) + "'"));
        throw new Refused(
                ErrorCode.NOT_FOUND, "the stream has no version of a table '" + Excerpt.of(text) + "'" + hint(exact));
    }

    private String hint(TableName unknown) {
        return newest("", "")
                .filter(version -> !version.isDropped()
                        && version.ancestors().stream()
                                .anyMatch(ancestor -> ancestor.name().equals(unknown)))
                .findFirst()
                .map(child -> "; its changes have the names of its partitions or children, such as "
                        + child.name().text())
                .or(() -> DidYouMean.nearest(
                                Excerpt.of(unknown.table()),
                                tables.latest(),
                                version -> version.name().table())
                        .map(version -> "; did you mean " + version.name().text() + "?"))
                .orElse("");
    }

    private boolean hadName(TableVersion version, TypedTable typed) {
        return !typed.among(tables.history(version.tableId()).stream()
                        .map(TableVersion::name)
                        .toList())
                .isEmpty();
    }

    /** Returns the versions of all tables whose last name this is, the newest first. */
    public Stream<TableVersion> versions(TableName name) {
        return byName.getOrDefault(name.text(), List.of()).stream()
                .flatMap(table -> tables.history(table.tableId()).stream())
                .sorted(Comparator.comparingInt(TableVersion::number).reversed());
    }

    /** Returns whether the name in this version belongs to another table by now. */
    public boolean hasSuccessor(TableVersion version) {
        List<TableVersion> named = byName.get(version.name().text());
        return named != null && named.get(0).tableId() != version.tableId();
    }

    public StreamTables.Stored stored(TableVersion version) {
        return tables.stored(version.number()).orElseThrow();
    }

    /** Returns how the version differs from the stored one before it. */
    public List<TableChange> changes(TableVersion version) {
        List<TableChange> ofFirst = version.replaces().isEmpty()
                ? List.of()
                : List.of(new TableChange(
                        TableChange.Kind.TABLE_REPLACED, "", "", version.name().text()));
        return tables.previous(version)
                .map(before -> TableChange.between(before, version))
                .orElse(ofFirst);
    }

    /** Returns the names of the earlier columns that this one may be, because Postgres left that open. */
    public List<String> doubts(TableVersion version, TableColumn column) {
        return column.mayBe().stream()
                .flatMap(id -> tables.history(version.tableId()).stream()
                        .filter(earlier -> earlier.number() < version.number())
                        .flatMap(earlier -> earlier.column(id).stream()))
                .map(TableColumn::name)
                .distinct()
                .toList();
    }
}
