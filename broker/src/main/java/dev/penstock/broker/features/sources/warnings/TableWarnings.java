package dev.penstock.broker.features.sources.warnings;

import dev.penstock.base.alerts.Words;
import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Risk;
import dev.penstock.base.ports.SourceView.Published;
import dev.penstock.storage.model.DocumentDefinition;
import dev.penstock.storage.model.PublicationFacts;
import dev.penstock.storage.model.PublicationFacts.Kind;
import dev.penstock.storage.model.PublicationFacts.Unpublished;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TablePattern;
import dev.penstock.storage.model.Timer;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Warnings about tables, schemas and patterns that have no events. A name that the database lacks is
 * no hazard, because consumers are often created before the migration of their table, unless it misspells a published one. Only published names are suggested. Immutable.
 */
final class TableWarnings {

    private final Selection selection;
    private final Published published;
    private final PublicationFacts facts;

    TableWarnings(Selection selection) {
        this.selection = selection;
        this.published = selection.published;
        this.facts = published.facts();
    }

    Stream<Warning> all() {
        return Stream.of(
                        GroupNeeds.unpublished(selection.tableFilter, published).stream()
                                .map(this::unpublished),
                        asked("schema", selection.asked.schemas(), TableName::schema),
                        asked("table", selection.asked.tables(), TableName::table))
                .reduce(Stream.empty(), Stream::concat);
    }

    /** A name with a quoted {@code *} looks like a pattern in the text of {@link GroupNeeds}. */
    private Warning unpublished(String text) {
        return selection.tableFilter.patterns().stream()
                .filter(pattern -> pattern.text().equals(text))
                .findFirst()
                .map(this::unmatched)
                .orElseGet(() -> unpublished(TableName.parse(text)));
    }

    Warning unpublished(TableName table) {
        if (published.isDerived(table)) {
            return unknown(
                    table.text(),
                    "the filter does not name the derived table " + table.text(),
                    "",
                    "Name " + table.text() + " among the tables of the filter");
        }
        if (facts.unpublished().containsKey(table.text())) {
            return explained(table);
        }
        String among = table.schema().equals(DocumentDefinition.SCHEMA)
                ? " or among the definitions of documents"
                : table.schema().equals(Timer.SCHEMA) ? " or among the timers" : "";
        return notFound(
                "table " + table.exactText() + " is not published, and was not found in the database" + among,
                table.text(),
                nearest(table),
                meant -> selection.inTables(
                        table.exactText(), TableName.parse(meant).exactText()));
    }

    private static Warning unknown(String table, String cause, String sql, String alternative) {
        return Warning.of(Warning.unknownName(table, "", cause, sql, alternative));
    }

    private static Warning existing(String table, String cause, String sql, String alternative) {
        return Warning.of(Warning.unpublishedName(table, "", cause, sql, alternative));
    }

    private static Warning notFound(
            String text, String name, Optional<String> nearest, Function<String, Hazard.Fix> fix) {
        String whole = text + NameHints.didYouMean(nearest);
        return nearest.filter(meant -> NameHints.isMisspelt(name, meant))
                .map(meant -> unknown(name, whole, "", "").map(hazard -> hazard.fixedBy(fix.apply(meant))))
                .orElseGet(() -> new Warning(whole));
    }

    Warning unmatched(TablePattern pattern) {
        String text = "the pattern " + pattern.text() + " matches no published table";
        return sorted(facts.unpublished().keySet()).stream()
                .filter(pattern::matches)
                .findFirst()
                .map(table -> explained(table).after(text + ": "))
                .or(() -> derived()
                        .filter(pattern::matches)
                        .findFirst()
                        .map(table -> unknown(
                                pattern.text(),
                                text + ", and only its name selects the derived table " + table.text(),
                                "",
                                "Name " + table.text() + " among the tables of the filter")))
                .orElseGet(() -> notFound(
                        text, pattern.text(), nearest(pattern), meant -> selection.inTables(pattern.text(), meant)));
    }

    private Warning explained(TableName table) {
        Unpublished found = facts.unpublished().getOrDefault(table.text(), new Unpublished(Kind.TABLE, ""));
        String name = "table " + table.text();
        String argument = Words.tableArgument(table.exactText());
        // The guard has not looked at a table that is not published, but these commands ask it.
        return switch (found.kind()) {
            case TABLE ->
                existing(
                        table.text(),
                        name + " is not published",
                        "",
                        "Publish the table with `penstock sources add-table " + Hazard.SOURCE + " " + argument + "`");
            case UNLOGGED ->
                existing(
                        table.text(),
                        name + " is not published, because it is unlogged",
                        "",
                        "`penstock sources check --table " + argument + "` prints the SQL that helps");
            case NO_TABLE ->
                existing(
                        table.text(),
                        table.text() + " is a view or a foreign table, which Postgres cannot publish",
                        "",
                        "Name the tables from which " + table.text() + " gets its rows");
            case BY_PARTITIONS ->
                existing(
                        table.text(),
                        "the changes of " + name + " are published under the names of its partitions",
                        facts.alter() + " SET (publish_via_partition_root = true)",
                        "Name the partitions in the filter, or publish their changes under the name of the table");
            case BY_ROOT ->
                existing(
                                table.text(),
                                "the changes of the partition " + table.text()
                                        + " are published under the name of its partitioned table"
                                        + NameHints.didYouMean(Optional.of(found.root())),
                                "",
                                "")
                        .map(hazard -> hazard.fixedBy(Hazard.Fix.of(
                                "Name " + found.root() + ", and select the rows of the partition with a condition")));
        };
    }

    /** Prefers a similar table in the same schema to a table in a similar schema, and that to one in any other. */
    Optional<String> nearest(TableName name) {
        List<TableName> all = Stream.concat(
                        sorted(published.columns().keySet()).stream(), derived().filter(table -> !table.equals(name)))
                .toList();
        return nearestIn(name.schema(), name.table(), all)
                .or(() -> NameHints.nearest(name.schema(), parts(all, TableName::schema))
                        .flatMap(schema -> nearestIn(schema, name.table(), all)))
                .or(() -> all.stream()
                        .filter(table -> table.table().equalsIgnoreCase(name.table()))
                        .map(TableName::text)
                        .findFirst());
    }

    private Stream<TableName> derived() {
        return published.documents().stream().map(DocumentDefinition::table);
    }

    private static Optional<String> nearestIn(String schema, String table, List<TableName> all) {
        List<TableName> ofSchema =
                all.stream().filter(one -> one.schema().equals(schema)).toList();
        return NameHints.nearest(table, parts(ofSchema, TableName::table)).map(found -> TableName.text(schema, found));
    }

    /** Corrects the part of the pattern that has no wildcard. */
    Optional<String> nearest(TablePattern pattern) {
        List<TableName> all = sorted(published.columns().keySet());
        return corrected(pattern.schema(), parts(all, TableName::schema), pattern)
                .or(() -> corrected(pattern.table(), parts(all, TableName::table), pattern));
    }

    private static Optional<String> corrected(Optional<String> part, List<String> known, TablePattern pattern) {
        String text = pattern.text();
        return part.filter(name -> !known.contains(name))
                .flatMap(name -> NameHints.nearest(name, known).map(found -> {
                    int at = pattern.schema().isPresent() ? text.indexOf(name) : text.lastIndexOf(name);
                    return at < 0 ? found : text.substring(0, at) + found + text.substring(at + name.length());
                }));
    }

    /** Names that the expression compares with {@code metadata.schema} or {@code metadata.table}. */
    private Stream<Warning> asked(String member, List<String> names, Function<TableName, String> part) {
        List<String> known = names.isEmpty() ? List.of() : parts(selection.tables, part);
        return names.stream().filter(name -> !known.contains(name)).map(name -> neverAsked(member, name, known, part));
    }

    private Warning neverAsked(String member, String name, List<String> known, Function<TableName, String> part) {
        String text = "metadata." + member + " is never '" + name + "' in the published tables that the filter selects";
        Optional<String> nearest = NameHints.nearest(name.substring(name.indexOf('.') + 1), known);
        if (parts(sorted(published.columns().keySet()), part).contains(name)) {
            return Warning.of(Hazard.of(
                            Risk.MISSED_EVENTS,
                            text,
                            "Add '" + name + "' to the tables of the filter, or leave this test out")
                    .about("unselected " + member, "", name)
                    .with(Hazard.Acceptable.NO));
        }
        return sorted(facts.unpublished().keySet()).stream()
                .filter(table -> part.apply(table).equals(name) && selection.tableFilter.wants(table))
                .findFirst()
                .map(table -> explained(table).after(text + ": "))
                .orElseGet(() -> notFound(
                        text,
                        "'" + name + "'",
                        nearest.map(found -> "'" + found + "'"),
                        meant -> selection.inWhere("Write " + meant, "'" + name + "'", meant)));
    }

    private static List<TableName> sorted(Collection<String> names) {
        return names.stream().sorted().map(TableName::parse).toList();
    }

    private static List<String> parts(List<TableName> tables, Function<TableName, String> part) {
        return tables.stream().map(part).distinct().toList();
    }
}
