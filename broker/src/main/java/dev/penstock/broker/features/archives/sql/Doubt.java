package dev.penstock.broker.features.archives.sql;

import dev.penstock.storage.archive.Archive;
import dev.penstock.storage.archive.ArchiveFile;
import dev.penstock.storage.archive.IndexEntry;
import dev.penstock.storage.archive.IndexReader;
import dev.penstock.storage.archive.Walk;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.StreamTables.Stored;
import dev.penstock.storage.model.TableChange;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableTrait;
import dev.penstock.storage.model.TableVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A migration that changes the rows of a name without events. Its time is known only as an interval, which ends where the source has
 * noticed it, and begins with the last evidence that it had not happened.
 *
 * @param noticed the version that shows it
 * @param cause can follow "because"
 * @param witnesses the numbers of the versions whose events are evidence
 * @param marginMicros how long before such an event the migration can have happened
 * @param lookedMicros when the source last found the catalog without it, as far as the versions tell
 */
record Doubt(
        TableVersion table,
        Stored noticed,
        String cause,
        Set<Integer> witnesses,
        long marginMicros,
        long lookedMicros) {

    /** Postgres announces these before the table's next change. */
    private static final Set<TableChange.Kind> ANNOUNCED = EnumSet.of(
            TableChange.Kind.TYPE_CHANGED,
            TableChange.Kind.COLUMN_ADDED,
            TableChange.Kind.COLUMN_IN_DOUBT,
            TableChange.Kind.TABLE_UNPUBLISHED);

    /** Returns the next such migration of each table, and the next table that joins or replaces them. */
    static List<Doubt> after(TableName name, List<TableVersion> tables, TableNames ever) {
        List<Doubt> doubts = new ArrayList<>();
        for (TableVersion table : tables) {
            List<Stored> history = ever.history(table.tableId());
            for (int i = 1; i < history.size(); i++) {
                TableVersion before = history.get(i - 1).version();
                TableVersion after = history.get(i).version();
                Optional<String> harm = RowRules.harm(before, after).or(() -> leftItsRoot(name, before, after));
                if (after.number() > table.number() && harm.isPresent()) {
                    doubts.add(of(table, history.get(i), harm.get(), margin(before, after), ever));
                    break;
                }
            }
        }
        Set<Integer> ids = tables.stream().map(TableVersion::tableId).collect(Collectors.toSet());
        TableVersion first = tables.getFirst();
        int newest = tables.stream().mapToInt(TableVersion::number).max().orElseThrow();
        ever.all().stream()
                .filter(other -> other.version().number() > newest
                        && !ids.contains(other.version().tableId())
                        && other.version().isPublished()
                        && !RowRules.beginsEmpty(other.version())
                        && TableNames.oidOf(name, other.version()).isPresent())
                .findFirst()
                .ifPresent(other -> doubts.add(joined(name, first, other, ever)));
        return doubts;
    }

    /** The changes of one partition tell nothing about the others. */
    private static Doubt joined(TableName name, TableVersion table, Stored other, TableNames ever) {
        return table.name().equals(name)
                ? of(table, other, "another table has got its name or its rows", 1, ever)
                : new Doubt(table, other, "it has got another partition", Set.of(), 0, looked(other, ever));
    }

    private static Optional<String> leftItsRoot(TableName name, TableVersion before, TableVersion after) {
        return TableNames.oidOf(name, before)
                .filter(oid -> TableNames.isBelow(oid, before) && !TableNames.isBelow(oid, after))
                .map(_ -> "it was detached");
    }

    /** A transaction can change a row and then migrate the table. What Postgres does not announce shows at the source's next look. */
    private static long margin(TableVersion before, TableVersion after) {
        if (after.isDropped()) {
            return 0;
        }
        boolean isAnnounced = after.has(TableTrait.NEW_FILE)
                || (before.origin().files() != after.origin().files() && before.rewrites() != after.rewrites())
                || TableChange.between(before, after).stream().anyMatch(change -> ANNOUNCED.contains(change.kind()));
        return isAnnounced ? 1 : TableTrait.WATCHED_MICROS;
    }

    private static Doubt of(TableVersion table, Stored noticed, String cause, long marginMicros, TableNames ever) {
        Set<Integer> witnesses = ever.history(table.tableId()).stream()
                .map(Stored::version)
                .filter(one -> one.number() < noticed.version().number()
                        && one.name().equals(table.name())
                        && !one.has(TableTrait.CATALOG_AHEAD))
                .map(TableVersion::number)
                .collect(Collectors.toSet());
        return new Doubt(table, noticed, cause, witnesses, marginMicros, looked(noticed, ever));
    }

    /** A version that no change has announced comes from a look at all tables, but that passes over one that a row has just announced. */
    private static long looked(Stored noticed, TableNames ever) {
        TableVersion version = noticed.version();
        long micros = version.origin().micros();
        int firstInDoubt = ever.history(version.tableId()).reversed().stream()
                .map(Stored::version)
                .filter(one -> one.number() < version.number())
                .takeWhile(one -> one.has(TableTrait.CATALOG_AHEAD))
                .mapToInt(TableVersion::number)
                .reduce(version.number(), Math::min);
        return ever.all().stream()
                .map(Stored::version)
                .filter(one -> one.number() < firstInDoubt && one.origin().xid() == 0 && !one.isDerived())
                .mapToLong(one -> one.origin().micros())
                .filter(looked -> looked < micros)
                .reduce(
                        version.has(TableTrait.WATCHED) ? micros - TableTrait.WATCHED_MICROS : Long.MIN_VALUE,
                        Math::max);
    }

    /** Returns words that can follow "because". */
    String reason() {
        return cause + ", which the source noticed only at "
                + NearestTimes.text(noticed.version().origin().micros());
    }

    /**
     * Returns the last time that is known to be before the migration, or {@link Long#MIN_VALUE}. It reads indexes, the newest first.
     *
     * @param from no event before this offset matters
     * @param enough it returns as soon as it has this time or a later one
     */
    long vouchedUntil(Archive archive, long from, long enough) throws IOException {
        long vouched = lookedMicros;
        if (vouched >= enough) {
            return vouched;
        }
        try (Walk<ArchiveFile> walk = archive.filesBackFrom(noticed.offset())) {
            for (Optional<ArchiveFile> file = walk.next(); file.isPresent(); file = walk.next()) {
                if (vouched >= Math.min(enough, file.get().commits().latestMicros())
                        || file.get().to() <= from) {
                    break;
                }
                vouched = Math.max(vouched, vouchedIn(archive, file.get()));
            }
        }
        return vouched;
    }

    private long vouchedIn(Archive archive, ArchiveFile file) throws IOException {
        long vouched = Long.MIN_VALUE;
        try (IndexReader index = new IndexReader(archive, file)) {
            for (Optional<IndexEntry> entry = index.next(); entry.isPresent(); entry = index.next()) {
                EventBatch batch = entry.get().skeleton();
                for (int i = 0; i < batch.size() && entry.get().offset() + i < noticed.offset(); i++) {
                    Action action = batch.columns().action(i);
                    if (action != Action.SCHEMA
                            && witnesses.contains(batch.header()
                                    .subjects()
                                    .get(batch.columns().subject(i))
                                    .version())) {
                        // A backfill compares the catalog itself.
                        vouched = Math.max(
                                vouched, batch.columns().commitMicros(i) - (action == Action.READ ? 0 : marginMicros));
                    }
                }
            }
        }
        return vouched;
    }
}
