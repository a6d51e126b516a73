package dev.penstock.replicator.identity;

import dev.penstock.replicator.identity.TableIdentity.Entry;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.storage.model.IdentityAdvice;
import dev.penstock.storage.model.PublicationFacts;
import dev.penstock.storage.model.RejectedWrites;
import dev.penstock.storage.model.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Knows when Postgres rejects the updates and deletes of a published table, and gives only advice after which it does not. The rules are
 * those of {@code CheckCmdReplicaIdentity} in Postgres. Pure.
 */
public final class IdentityGuard {

    private enum Kind {
        NO_IDENTITY,
        COLUMN_LIST,
        STORED_COLUMNS,
        VIRTUAL_COLUMNS,
        ROW_FILTER
    }

    /** @param columns those that the publication does not send, or that the row filter reads in vain */
    private record Cause(Kind kind, Entry entry, List<String> columns) {}

    /** Statements, and the table after them. */
    private record Step(List<String> statements, TableIdentity table) {

        Step then(Function<TableIdentity, Step> next) {
            Step second = next.apply(table);
            return new Step(
                    Stream.concat(statements.stream(), second.statements.stream())
                            .toList(),
                    second.table);
        }
    }

    private IdentityGuard() {}

    /** This is the rule. Everything else asks it about the table as it would be. */
    private static List<Cause> causes(TableIdentity table) {
        List<Cause> causes = new ArrayList<>();
        for (Entry entry : table.entries()) {
            if (!entry.updates() && !entry.deletes()) {
                continue;
            }
            if (!table.isFull() && table.index().isEmpty()) {
                causes.add(new Cause(Kind.NO_IDENTITY, entry, List.of()));
                continue;
            }
            boolean hasList = !entry.columns().isEmpty();
            List<String> unlisted = without(table.index(), entry.columns());
            if (hasList && (table.isFull() || !unlisted.isEmpty())) {
                causes.add(new Cause(Kind.COLUMN_LIST, entry, unlisted));
            }
            // A column list can name a generated column of a key, but it does not help a whole row.
            Predicate<String> isNeeded =
                    column -> table.isFull() || (!hasList && table.index().contains(column));
            Stream.of(
                            new Cause(
                                    Kind.VIRTUAL_COLUMNS,
                                    entry,
                                    table.generated().virtual().stream()
                                            .filter(isNeeded)
                                            .toList()),
                            new Cause(
                                    Kind.STORED_COLUMNS,
                                    entry,
                                    table.generated().stored().stream()
                                            .filter(isNeeded.and(_ -> !entry.sendsGenerated()))
                                            .toList()),
                            new Cause(
                                    Kind.ROW_FILTER,
                                    entry,
                                    table.isFull() ? List.of() : without(entry.filtered(), table.index())))
                    .filter(cause -> !cause.columns.isEmpty())
                    .forEach(causes::add);
        }
        return causes;
    }

    /** Returns why Postgres rejects the table's writes, with the way back; empty if it accepts them. */
    public static Optional<RejectedWrites> rejection(TableIdentity table) {
        List<Cause> causes = table.isChecked() ? causes(table) : List.of();
        if (causes.isEmpty()) {
            return Optional.empty();
        }
        String actions = Stream.of(
                        causes.stream().anyMatch(cause -> cause.entry.updates()) ? "UPDATEs" : "",
                        causes.stream().anyMatch(cause -> cause.entry.deletes()) ? "DELETEs" : "")
                .filter(action -> !action.isEmpty())
                .collect(Collectors.joining(" and "));
        List<String> cure = cure(table);
        return Optional.of(new RejectedWrites(
                table.name().text(),
                actions,
                said(table, causes.getFirst()),
                causes.getFirst().kind == Kind.NO_IDENTITY,
                cure,
                advice(table, causes.getFirst(), !cure.isEmpty())));
    }

    /** Tries the smallest changes first. None removes a column list or a row filter, because that would publish what was held back. */
    private static List<String> cure(TableIdentity table) {
        Step nothing = new Step(List.of(), table);
        Step byKey = table.identity() == Relation.Identity.DEFAULT ? nothing : defaultStep(table);
        Step whole = table.isFull() || losesKey(table) ? nothing : fullStep(table);
        return Stream.of(
                        byKey,
                        sendingIdentity(table),
                        byKey.then(IdentityGuard::sendingIdentity),
                        whole,
                        whole.then(IdentityGuard::sendingIdentity))
                .filter(step -> causes(step.table).isEmpty())
                .findFirst()
                .map(Step::statements)
                .orElse(List.of());
    }

    /** Lets the publications send the columns of the replica identity that they leave out. */
    private static Step sendingIdentity(TableIdentity table) {
        List<String> statements = new ArrayList<>();
        List<Entry> entries = new ArrayList<>(table.entries());
        for (Cause cause : causes(table)) {
            Entry entry = cause.entry;
            if (cause.kind == Kind.STORED_COLUMNS) {
                statements.add(sendGenerated(entry));
                entries.replaceAll(one -> one.equals(entry) ? one.withGenerated() : one);
            } else if (cause.kind == Kind.COLUMN_LIST && !table.isFull()) {
                List<String> wider = Stream.concat(entry.columns().stream(), cause.columns.stream())
                        .toList();
                // No change is lost between the statements of one transaction.
                statements.add("BEGIN; "
                        + String.join(
                                "; ",
                                PublicationFacts.columnListStatements(
                                        entry.publication(), entry.listedAs(), wider, entry.rowFilter()))
                        + "; COMMIT");
                entries.replaceAll(one -> one.equals(entry) ? one.withColumns(wider) : one);
            }
        }
        return new Step(statements, table.withEntries(entries));
    }

    /** Returns what gives the table REPLICA IDENTITY FULL. A partitioned table has the obstacles that a new partition of it would have. */
    public static IdentityAdvice toFull(TableIdentity table) {
        if (table.isFull()) {
            return IdentityAdvice.NONE;
        }
        Step step = fullStep(table);
        Stream<String> rejections = causes(step.table).stream()
                .map(cause ->
                        "With REPLICA IDENTITY FULL, Postgres would refuse the application's updates and deletes of "
                                + table.name().text() + ", because " + said(step.table, cause) + ". " + removal(cause));
        Stream<String> lostKey = losesKey(table) ? Stream.of(lostKey(table, step)) : Stream.empty();
        return new IdentityAdvice(
                step.statements, Stream.concat(rejections, lostKey).toList(), !table.owned());
    }

    private static String lostKey(TableIdentity table, Step full) {
        String events =
                "With REPLICA IDENTITY FULL, the events of " + table.name().text();
        if (!table.isKeyedByIndex()) {
            return events
                    + " would lose their key, which is the index of its replica identity. Give it a primary key first";
        }
        return events + " would have the primary key as their key, in place of the index of its replica identity"
                + (causes(full.table).isEmpty()
                        ? ". If no topic, cache or consumer keeps its rows by their present key, run "
                                + full.statements.getFirst()
                        : "");
    }

    /** Returns what takes REPLICA IDENTITY FULL from the table. */
    public static IdentityAdvice toDefault(TableIdentity table) {
        if (!table.isFull()) {
            return IdentityAdvice.NONE;
        }
        Step step = defaultStep(table);
        List<String> obstacles = causes(step.table).stream()
                .limit(1)
                .map(cause -> "The table " + table.name().text()
                        + " keeps REPLICA IDENTITY FULL. Postgres would refuse its updates and deletes otherwise, because "
                        + said(step.table, cause))
                .toList();
        return new IdentityAdvice(step.statements, obstacles, !table.owned());
    }

    /** Returns what takes back a REPLICA IDENTITY FULL with which Postgres rejects writes. {@link #toFull} then has an obstacle. */
    public static IdentityAdvice takeBack(TableIdentity table) {
        return causes(table).isEmpty() ? IdentityAdvice.NONE : toDefault(table);
    }

    /** Returns whether Postgres accepts the table's writes if an index of these columns is its replica identity. */
    public static boolean allowsIndex(TableIdentity table, List<String> columns) {
        return causes(table.with(Relation.Identity.INDEX, columns)).isEmpty();
    }

    private static boolean losesKey(TableIdentity table) {
        return (table.primaryKey().isEmpty() || table.isKeyedByIndex())
                && !table.index().isEmpty();
    }

    private static Step fullStep(TableIdentity table) {
        return new Step(List.of("ALTER TABLE " + table.name().sql() + " REPLICA IDENTITY FULL"), table.withFull());
    }

    private static Step defaultStep(TableIdentity table) {
        return new Step(
                List.of("ALTER TABLE " + table.name().sql() + " REPLICA IDENTITY DEFAULT"), table.withDefault());
    }

    private static String sendGenerated(Entry entry) {
        return "ALTER PUBLICATION " + TableName.quoted(entry.publication())
                + " SET (publish_generated_columns = stored)";
    }

    private static String said(TableIdentity table, Cause cause) {
        String columns = String.join(", ", cause.columns);
        return "it is in publication '" + cause.entry.publication() + "' "
                + switch (cause.kind) {
                    case NO_IDENTITY -> "and has no replica identity";
                    case COLUMN_LIST ->
                        table.isFull()
                                ? "with a column list, which REPLICA IDENTITY FULL does not allow"
                                : "with a column list that leaves out " + columns + " of its replica identity";
                    case STORED_COLUMNS -> "without the generated columns of its replica identity (" + columns + ")";
                    case VIRTUAL_COLUMNS ->
                        "and has virtual generated columns (" + columns + "), which Postgres cannot publish";
                    case ROW_FILTER -> "with a row filter on " + columns + ", which its replica identity lacks";
                };
    }

    /** Says what helps beside the statements of a cure, or in their place. */
    private static String advice(TableIdentity table, Cause cause, boolean hasCure) {
        if (cause.kind == Kind.ROW_FILTER) {
            return "You can remove the row filter, and filter in Penstock's groups instead";
        }
        if (table.withDefault().index().isEmpty() && (cause.kind == Kind.NO_IDENTITY || !hasCure)) {
            return "It is best to give it a primary key that is not deferrable, and the default replica identity";
        }
        return hasCure ? "" : removal(cause);
    }

    /** Says how a person removes the cause. */
    private static String removal(Cause cause) {
        String table = cause.entry.listedAs().text();
        return switch (cause.kind) {
            case NO_IDENTITY ->
                "Give it the default replica identity, and a publication that reads and sends its primary key";
            case COLUMN_LIST ->
                "If that is Penstock's publication, keep the unlisted columns of " + table
                        + " out with `penstock sources exclude-column`, and then remove the list. Penstock never removes one by itself";
            case STORED_COLUMNS ->
                "If all readers of that publication may get them, first run `" + sendGenerated(cause.entry) + "`";
            case VIRTUAL_COLUMNS -> "Replace them with stored generated columns first";
            case ROW_FILTER -> "Remove the row filter first";
        };
    }

    private static List<String> without(List<String> columns, List<String> others) {
        return columns.stream().filter(column -> !others.contains(column)).toList();
    }
}
