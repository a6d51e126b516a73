package dev.penstock.replicator.doctor;

import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.replicator.doctor.DatabaseState.Publication;
import dev.penstock.replicator.doctor.DatabaseState.Table;
import dev.penstock.replicator.doctor.DatabaseState.Values;
import dev.penstock.replicator.render.NumberForm;
import dev.penstock.replicator.render.NumberForms;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Checks that publishing the tables does not harm the application, and that events have all changes. Pure. */
final class TableChecks {

    private TableChecks() {}

    /** Tables whose UPDATEs and DELETEs Postgres refuses as soon as they are published. */
    static List<Table> broken(DatabaseState database) {
        return refuses(database) ? where(database, table -> !table.unlogged() && !table.mayBePublished()) : List.of();
    }

    private static boolean refuses(DatabaseState database) {
        return database.publication()
                .map(publication -> publication.update() || publication.delete())
                .orElse(true);
    }

    static List<Finding> evaluate(Target target, DatabaseState database) {
        if (database.tables().isEmpty() && database.unlogged().isEmpty()) {
            return List.of(Finding.skipped(Check.TABLES, "no tables are named or published"));
        }
        List<Finding> findings = new ArrayList<>();
        kinds(database, findings);
        unlogged(database, findings);
        identity(database, findings);
        unsent(database, findings);
        partitions(database, findings);
        filters(database, findings);
        generated(target, database, findings);
        rowSecurity(target, database, findings);
        children(database, findings);
        values(target, database.values(), findings);
        if (findings.isEmpty()) {
            List<String> partial = names(where(database, table -> table.toastable() && table.identity() != 'f'));
            String note = partial.isEmpty() || target.options().getOrDefault(CaptureSettings.WHOLE_ROWS)
                    ? ""
                    : "; large values that an update does not change are named in 'unchanged' and not repeated ("
                            + ListText.some(partial) + "): whole_rows or REPLICA IDENTITY FULL would repeat them";
            findings.add(
                    Finding.ok(Check.TABLES, ListText.count(database.tables().size(), "table") + note));
        }
        return findings;
    }

    private static void kinds(DatabaseState database, List<Finding> findings) {
        List<Table> others = where(database, table -> !table.isTable());
        if (!others.isEmpty()) {
            findings.add(Finding.fail(
                    Check.TABLES,
                    "no ordinary or partitioned tables: " + ListText.some(names(others)),
                    "only such have changes in the WAL; views, foreign tables and sequences have not",
                    Fix.byHand("name the tables behind them")));
        }
    }

    /** A whole table that only a schema or a pattern covers may be unlogged on purpose, so it is no failure. */
    private static void unlogged(DatabaseState database, List<Finding> findings) {
        List<String> needed = Stream.concat(
                        names(where(database, Table::unlogged)).stream(),
                        database.unlogged().stream()
                                .filter(one -> !one.ancestors().isEmpty())
                                .map(one -> one.table().text()))
                .distinct()
                .toList();
        List<String> others = database.unlogged().stream()
                .map(one -> one.table().text())
                .filter(name -> !needed.contains(name))
                .toList();
        String why = "their changes are not in the WAL";
        if (!needed.isEmpty()) {
            findings.add(Finding.fail(Check.TABLES, "unlogged: " + ListText.some(needed), why, setLogged(needed)));
        }
        if (!others.isEmpty()) {
            findings.add(Finding.warn(
                    Check.TABLES,
                    "left out because they are unlogged: " + ListText.some(others),
                    why,
                    setLogged(others)));
        }
    }

    private static Fix setLogged(List<String> tables) {
        return new Fix(
                "rewrites the table under a lock",
                tables.stream()
                        .map(table -> "ALTER TABLE " + SqlText.table(table) + " SET LOGGED")
                        .toList(),
                false);
    }

    private static void identity(DatabaseState database, List<Finding> findings) {
        List<Table> without =
                broken(database).stream().filter(table -> !table.hasIdentity()).toList();
        if (!without.isEmpty()) {
            findings.add(Finding.fail(
                    Check.TABLES,
                    "no usable replica identity (no primary key that is immediate, or REPLICA IDENTITY NOTHING): "
                            + ListText.some(names(without)),
                    "once published, Postgres refuses the application's own UPDATEs and DELETEs of them",
                    Fix.onRequest(
                            "give them a primary key, or name a unique index with REPLICA IDENTITY USING INDEX, because a"
                                    + " backfill needs one of these; or, at the price of the whole old row in the WAL for each"
                                    + " update and delete",
                            alter(without, " REPLICA IDENTITY FULL"))));
        }
    }

    private static void unsent(DatabaseState database, List<Finding> findings) {
        for (Table table : broken(database)) {
            List<String> columns = table.unsentIdentity();
            if (columns.isEmpty()) {
                continue;
            }
            boolean generated = table.generated().containsAll(columns);
            findings.add(Finding.fail(
                    Check.TABLES,
                    generated
                            ? "the replica identity of " + table.name() + " has generated columns, which are not sent: "
                                    + ListText.some(columns)
                            : "the column list of " + table.name() + " leaves out " + ListText.some(columns)
                                    + " of its replica identity",
                    "once published, Postgres refuses the application's own UPDATEs and DELETEs of it",
                    generated
                            ? Fix.byHand(
                                    "take its primary key instead; give it one if it has none",
                                    "ALTER TABLE " + SqlText.table(table.name()) + " REPLICA IDENTITY DEFAULT")
                            : Fix.byHand("add these columns to the publication's list (ALTER PUBLICATION … SET TABLE"
                                    + " …)")));
        }
    }

    /**
     * Finds partitions with less than FULL: Postgres marks old rows as complete by the root's identity, and sends what
     * the partition logs.
     */
    private static void partitions(DatabaseState database, List<Finding> findings) {
        if (!database.publication().map(Publication::viaRoot).orElse(false)) {
            return;
        }
        for (Table table : where(
                database,
                table -> table.published() && !table.lesserPartitions().isEmpty())) {
            findings.add(Finding.fail(
                    Check.TABLES,
                    table.name() + " has REPLICA IDENTITY FULL, but its partitions have not: "
                            + ListText.some(table.lesserPartitions()),
                    "the identity of a partitioned table is not that of its partitions: deletes and changes of these come"
                            + " without the old values",
                    Fix.onRequest(
                            "run this, or give the table REPLICA IDENTITY DEFAULT",
                            table.lesserPartitions().stream()
                                    .map(partition -> "ALTER TABLE " + partition + " REPLICA IDENTITY FULL")
                                    .toList())));
        }
    }

    private static void filters(DatabaseState database, List<Finding> findings) {
        if (!refuses(database)) {
            return;
        }
        for (Table table : where(
                database,
                table -> table.published() && !table.filteredOutsideIdentity().isEmpty())) {
            findings.add(Finding.fail(
                    Check.TABLES,
                    "the row filter of " + table.name() + " asks for " + ListText.some(table.filteredOutsideIdentity())
                            + ", not of its replica identity",
                    "Postgres refuses the application's own UPDATEs and DELETEs of it",
                    Fix.onRequest(
                            "filter in Penstock's groups instead, or",
                            alter(List.of(table), " REPLICA IDENTITY FULL"))));
        }
    }

    private static void generated(Target target, DatabaseState database, List<Finding> findings) {
        List<Table> with = where(database, table -> !table.generated().isEmpty());
        boolean canBeSent = database.server().majorVersion() >= WantedTables.SENDS_GENERATED;
        boolean areSent =
                database.publication().map(one -> one.generated().equals("s")).orElse(canBeSent);
        if (with.isEmpty() || areSent) {
            return;
        }
        String found = "generated columns: "
                + ListText.some(with.stream()
                        .map(table -> table.name() + "." + String.join("/", table.generated()))
                        .toList());
        String why = "Postgres does not send them: events are without them";
        findings.add(Finding.warn(
                Check.TABLES,
                found,
                why,
                canBeSent
                        ? Fix.byHand(
                                "if stored ones are to be in events",
                                "ALTER PUBLICATION " + SqlText.identifier(target.publication())
                                        + " SET (publish_generated_columns = stored)")
                        : Fix.byHand("from Postgres 18 on a publication can have them sent")));
    }

    private static void rowSecurity(Target target, DatabaseState database, List<Finding> findings) {
        List<Table> hidden = where(database, Table::rowSecurity);
        if (!hidden.isEmpty()) {
            findings.add(Finding.warn(
                    Check.TABLES,
                    "row-level security holds for role '" + target.user() + "': " + ListText.some(names(hidden)),
                    "a backfill is refused rather than leave out the rows that policies hide; streaming is not filtered",
                    Fix.byHand(
                            "if backfills are wanted",
                            "ALTER ROLE " + SqlText.identifier(target.user()) + " BYPASSRLS")));
        }
    }

    private static void children(DatabaseState database, List<Finding> findings) {
        List<Table> parents = where(database, Table::hasChildren);
        if (!parents.isEmpty()) {
            findings.add(
                    Finding.warn(
                            Check.TABLES,
                            "others inherit from " + ListText.some(names(parents)),
                            "a row of a child is an event of the child, under its name, and only if that is published",
                            Fix.byHand(
                                    "publish the children too; FOR TABLE without ONLY takes in those that exist at that time")));
        }
    }

    private static void values(Target target, Values values, List<Finding> findings) {
        if (!values.looseKeys().isEmpty()) {
            findings.add(
                    Finding.warn(
                            Check.TABLES,
                            "keys that slow ordered groups down: " + ListText.some(values.looseKeys()),
                            "equal values can have different texts, such as 'Bob' and 'bob', so rows that differ only in"
                                    + " these columns wait for each other",
                            Fix.byHand(
                                    "if that is too slow, give the table a key of another type, such as bigint, uuid or citext")));
        }
        if (NumberForms.of(target.options()).bigint() == NumberForm.NUMBER
                && !values.largeBigints().isEmpty()) {
            findings.add(Finding.warn(
                    Check.TABLES,
                    "bigint values beyond 2^53: " + ListText.some(values.largeBigints()),
                    "events have them as JSON numbers, which JavaScript, jq 1.6 and others round",
                    Fix.byHand("set bigint: safe for the source, unless all consumers read 64-bit integers")));
        }
    }

    private static List<String> alter(List<Table> tables, String what) {
        return tables.stream()
                .map(table -> "ALTER TABLE " + SqlText.table(table.name()) + what)
                .toList();
    }

    private static List<Table> where(DatabaseState database, Predicate<Table> condition) {
        return database.tables().stream().filter(condition).toList();
    }

    private static List<String> names(List<Table> tables) {
        return tables.stream().map(Table::name).toList();
    }
}
