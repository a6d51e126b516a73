package dev.penstock.replicator.versions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.PartitionIdentity;
import dev.penstock.replicator.feed.Snapshot;
import dev.penstock.replicator.feed.SourceSession;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.feed.TableShape.Attribute;
import dev.penstock.replicator.feed.TableShape.Presence;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.storage.model.ColumnType;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableChange;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import dev.penstock.testkit.Seed;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Test;

/** Random migrations that use a few names again and again, read with a catalog that is ahead by any number of them. */
class ColumnSimulationTest {

    private static final int SEEDS = 500;
    private static final int OID = 20_000;
    private static final List<String> NAMES = List.of("a", "b", "c", "d", "e");

    /** A row is written in this transaction, while the table has this shape. */
    private record Moment(TableShape shape, int xid) {}

    /** A column of a version, and the attribute that it really is. */
    private record Truth(TableColumn column, int attribute) {}

    @Test
    void shouldNeverLoseTrackOfAColumn() {
        Seed.forEach(Seed.draw(SEEDS), seed -> {
            List<Truth> columns = run(new Random(seed), true, true);
            assertThat(pairs(
                            columns,
                            (one, other) -> one.attribute == other.attribute && !one.column.mayBeSameAs(other.column)))
                    .isEmpty();
        });
    }

    @Test
    void shouldHaveNoDoubtUnlessAColumnIsDropped() {
        Seed.forEach(Seed.draw(SEEDS), seed -> {
            List<Truth> columns = run(new Random(seed), false, true);
            assertThat(pairs(
                            columns,
                            (one, other) -> (one.attribute == other.attribute) != one.column.mayBeSameAs(other.column)))
                    .isEmpty();
        });
    }

    @Test
    void shouldHaveNoDoubtWhileTheSourceKeepsUp() {
        Seed.forEach(Seed.draw(SEEDS), seed -> {
            assertThat(run(new Random(seed), true, false))
                    .allMatch(one -> one.column.id() == one.attribute
                            && one.column.mayBe().isEmpty());
        });
    }

    @Test
    void shouldDoubtWhenNamesAreUsedAgainByAMigrationThatBeganAfterTheWriter() {
        KnownTables known = new KnownTables("1", StreamTables.EMPTY, () -> true);
        TableShape before = shape(List.of(attribute(1, "note", 1), attribute(2, "secret", 1)));
        TableVersion first = known.compare(Sighting.inCatalog(before, view(before, 1, 1), Lsn.ZERO))
                .after();
        known.add(first);

        TableShape now = shape(List.of(attribute(1, "", 6), attribute(2, "note", 6), attribute(3, "secret", 6)));
        TableVersion second = known.compare(new Sighting(now.relation(), List.of(), view(now, 6, 1), Lsn.ZERO, 0, 5))
                .after();

        assertThat(second.column("note").orElseThrow())
                .matches(first.column("secret").orElseThrow()::mayBeSameAs);
    }

    @Test
    void shouldKeepIdentitiesByNameAfterADumpAndRestore() {
        KnownTables known = new KnownTables("1", StreamTables.EMPTY, () -> true);
        TableShape before = shape(List.of(attribute(1, "", 1), attribute(2, "a", 1), attribute(3, "b", 1)));
        known.add(known.compare(Sighting.inCatalog(before, view(before, 1, 1), Lsn.ZERO))
                .after());

        TableShape restored = shape(List.of(attribute(1, "a", 2), attribute(2, "b", 2)));
        Migration restore = known.compare(Sighting.inCatalog(restored, view(restored, 2, 2), Lsn.ZERO));
        known.add(restore.after());
        TableShape later = shape(List.of(attribute(1, "c", 3), attribute(2, "b", 2), attribute(3, "d", 3)));
        TableVersion after = known.compare(Sighting.inCatalog(later, view(later, 3, 2), Lsn.ZERO))
                .after();

        assertThat(restore.needsVersion()).isTrue();
        assertThat(restore.needsEvent()).isFalse();
        assertThat(TableChange.between(restore.before().orElseThrow(), after))
                .containsExactly(
                        new TableChange(TableChange.Kind.COLUMN_RENAMED, "c", "a", "c"),
                        new TableChange(TableChange.Kind.COLUMN_ADDED, "d", "", "text"));
    }

    private static List<List<Truth>> pairs(List<Truth> columns, BiPredicate<Truth, Truth> test) {
        return columns.stream()
                .flatMap(one ->
                        columns.stream().filter(other -> test.test(one, other)).map(other -> List.of(one, other)))
                .toList();
    }

    /** @param lags whether the catalog can be ahead, also because rows and migrations share transactions */
    private static List<Truth> run(Random random, boolean drops, boolean lags) {
        List<Moment> moments = moments(random, drops, lags);
        KnownTables known = new KnownTables("1", StreamTables.EMPTY, () -> true);
        Set<Truth> columns = new HashSet<>();
        int ahead = 0;
        for (int i = 0; i < moments.size(); i++) {
            Moment now = moments.get(i);
            ahead = Math.min(moments.size() - 1, Math.max(ahead, i + (lags ? random.nextInt(4) : 0)));
            while (ahead + 1 < moments.size() && moments.get(ahead + 1).xid == moments.get(ahead).xid) {
                ahead++;
            }
            CatalogView view = view(moments.get(ahead).shape, moments.get(ahead).xid, 1);
            Migration migration =
                    known.compare(new Sighting(now.shape.relation(), List.of(), view, Lsn.ZERO, 0, now.xid));
            if (migration.needsVersion()) {
                known.add(migration.after());
            }
            assertThat(migration.after().columns()).extracting(TableColumn::id).doesNotHaveDuplicates();
            for (Attribute attribute : now.shape.publishedAttributes()) {
                columns.add(new Truth(
                        migration.after().column(attribute.column().name()).orElseThrow(), attribute.number()));
            }
        }
        return List.copyOf(columns);
    }

    private static List<Moment> moments(Random random, boolean drops, boolean sharesTransactions) {
        List<Attribute> attributes = new ArrayList<>(List.of(attribute(1, "a", 1), attribute(2, "b", 1)));
        List<Moment> moments = new ArrayList<>();
        int xid = 2;
        while (moments.size() < 6) {
            boolean isShared = sharesTransactions && random.nextInt(4) == 0;
            for (int migrations = random.nextInt(4); migrations > 0; migrations--) {
                migrate(attributes, random, drops, isShared ? xid : ++xid);
            }
            moments.add(new Moment(shape(attributes), isShared ? xid : ++xid));
        }
        return moments;
    }

    private static void migrate(List<Attribute> attributes, Random random, boolean drops, int xid) {
        String name = NAMES.get(random.nextInt(NAMES.size()));
        boolean isFree =
                attributes.stream().noneMatch(other -> other.column().name().equals(name));
        int index = random.nextInt(attributes.size() + 1);
        if (index < attributes.size() && !attributes.get(index).isDropped()) {
            if (isFree || drops) {
                attributes.set(index, attribute(index + 1, isFree ? name : "", xid));
            }
        } else if (isFree) {
            attributes.add(attribute(attributes.size() + 1, name, xid));
        }
    }

    /** @param name empty for a dropped one */
    private static Attribute attribute(int number, String name, int xid) {
        return new Attribute(
                number,
                new Relation.Column(name, false, ColumnType.TEXT.oid()),
                name.isEmpty() ? Presence.DROPPED : Presence.PUBLISHED,
                false,
                false,
                false,
                false,
                xid,
                TableColumn.OldRows.NULL);
    }

    private static TableShape shape(List<Attribute> attributes) {
        return new TableShape(
                OID,
                new TableName("public", "t"),
                'r',
                false,
                false,
                false,
                0,
                new TableShape.Membership(1, true, false, false, List.of(), false),
                List.of(),
                Relation.Identity.NOTHING,
                List.of(),
                new SourceSession.KeyFacts(List.of(), false),
                false,
                PartitionIdentity.NONE,
                0,
                0,
                List.of(),
                attributes,
                Set.of());
    }

    private static CatalogView view(TableShape shape, int lastXid, int database) {
        return new CatalogView(
                new Snapshot(lastXid + 1, lastXid + 1, Set.of()),
                Lsn.ZERO,
                0,
                database,
                Map.of(OID, shape),
                Map.of(),
                Map.of());
    }
}
