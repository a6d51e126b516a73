package dev.penstock.replicator.doctor;

import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.replicator.doctor.DatabaseState.Publication;
import dev.penstock.replicator.doctor.DatabaseState.Table;
import dev.penstock.replicator.doctor.DatabaseState.Values;
import dev.penstock.replicator.render.NumberForm;
import dev.penstock.replicator.render.NumberForms;
import dev.penstock.storage.model.IdentityAdvice;
import dev.penstock.storage.model.PublicationFacts.Unlogged;
import dev.penstock.storage.model.RejectedWrites;
import dev.penstock.storage.model.TableName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that publishing the tables does not harm the application, and that events have all changes. Pure. */
final class TableChecks {

    private TableChecks() {}

    /** Tables whose UPDATEs and DELETEs Postgres refuses as soon as they are published. */
    static List<Table> broken(DatabaseState database) {
        return refuses(database) ? where(database, table -> !table.mayBePublished()) : List.of();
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

        partitions(database, findings);

        generated(target, database, findings);
        rowSecurity(target, database, findings);
        children(database, findings);
        values(target, database.values(), findings);
        if (findings.isEmpty()) {
            List<String> partial = names(where(database, table -> table.toastable() && table.identity() != 'f'));
            String note = partial.isEmpty() || target.options().getOrDefault(CaptureSettings.WHOLE_ROWS)
                    ? ""
                    : "; large values that an update does not change are named in 'unchanged' and not repeated ("
                            + ListText.some(partial)
                            + "): whole_rows or penstock sources replica-identity would repeat them";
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
            findings.add(
                    Finding.fail(Check.TABLES, "unlogged: " + ListText.some(needed), why, setLogged(database, needed)));
        }
        if (!others.isEmpty()) {
            findings.add(Finding.warn(
                    Check.TABLES,
                    "left out because they are unlogged: " + ListText.some(others),
                    why,
                    setLogged(database, others)));
        }
    }

    /** A table is published as soon as it is logged, so it may need a replica identity first. */
    private static Fix setLogged(DatabaseState database, List<String> names) {
        Map<String, Unlogged> known = new HashMap<>();
        database.unlogged().forEach(one -> known.put(one.table().text(), one));
        where(database, Table::unlogged)
                .forEach(table -> known.putIfAbsent(
                        table.name(), new Unlogged(TableName.parse(table.name()), List.of(), table.rejection())));
        List<Unlogged> tables = names.stream()
                .map(name -> Objects.requireNonNull(known.get(name)))
                .toList();
        return new Fix(
                "rewrites the table under a lock"
                        + tables.stream()
                                .map(Unlogged::obstacle)
                                .filter(text -> !text.isEmpty())
                                .findFirst()
                                .map(text -> ". " + text)
                                .orElse(""),
                tables.stream()
                        .flatMap(table -> table.cure().stream())
                        .distinct()
                        .toList(),
                false);
    }

    /** The many tables that only lack an identity have one finding, and each other table has its own. */
    private static void identity(DatabaseState database, List<Finding> findings) {
        Map<Boolean, List<RejectedWrites>> byLack = broken(database).stream()
                .filter(table -> !table.unlogged())
                .flatMap(table -> table.rejection().stream())
                .collect(Collectors.partitioningBy(one -> one.lacksIdentity() && altersOnlyTheTable(one)));
        List<RejectedWrites> without = byLack.getOrDefault(true, List.of());
        if (!without.isEmpty()) {
            findings.add(Finding.fail(
                    Check.TABLES,
                    "no usable replica identity (no primary key that is immediate, or REPLICA IDENTITY NOTHING): "
                            + ListText.some(
                                    without.stream().map(RejectedWrites::table).toList()),
                    "once published, Postgres refuses the application's own UPDATEs and DELETEs of them",
                    Fix.onRequest(
                            "give them a primary key, because a backfill needs one; or run this, where FULL has the price of the whole"
                                    + " old row in the WAL for each update and delete",
                            without.stream().flatMap(one -> one.cure().stream()).toList())));
        }
        for (RejectedWrites one : byLack.getOrDefault(false, List.of())) {
            findings.add(Finding.fail(
                    Check.TABLES,
                    one.table() + " cannot be updated, because " + one.cause(),
                    "while it is published, Postgres refuses the application's own UPDATEs and DELETEs of it",
                    new Fix(one.advice(), one.cure(), false, altersOnlyTheTable(one))));
        }
    }

    /** A publication may have other readers, so its owner decides about a change of it. */
    private static boolean altersOnlyTheTable(RejectedWrites rejection) {
        return !rejection.cure().isEmpty() && rejection.cure().stream().allMatch(sql -> sql.startsWith("ALTER TABLE "));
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
                table -> table.published() && !table.lesserPartitions().equals(IdentityAdvice.NONE))) {
            IdentityAdvice advice = table.lesserPartitions();
            findings.add(Finding.fail(
                    Check.TABLES,
                    table.name() + " has REPLICA IDENTITY FULL, but some of its partitions have not",
                    "the identity of a partitioned table is not that of its partitions: deletes and changes of these come"
                            + " without the old values",
                    advice.obstacles().isEmpty()
                            ? Fix.onRequest(
                                    "run this, or penstock sources replica-identity, which also takes care of later partitions",
                                    advice.statements())
                            : Fix.byHand(advice.obstacles().getFirst()
                                    + ". If you need no old values, run penstock sources replica-identity --remove")));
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

    private static List<Table> where(DatabaseState database, Predicate<Table> condition) {
        return database.tables().stream().filter(condition).toList();
    }

    private static List<String> names(List<Table> tables) {
        return tables.stream().map(Table::name).toList();
    }
}
