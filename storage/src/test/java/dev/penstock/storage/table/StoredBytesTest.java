package dev.penstock.storage.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.kv.Changes;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.InMemoryStore;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.kv.Transaction.Checks;
import dev.penstock.storage.model.AddedSource;
import dev.penstock.storage.model.ApiKeyState;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.BlockedKey;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.DeadLetter.Place;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.SourceSetup;
import dev.penstock.storage.model.UnsettledMessage;
import dev.penstock.storage.model.UnsettledMessage.State;
import dev.penstock.storage.table.RecentTable.Recent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A row's bytes may be those of an earlier version. A change must remove the hash of these bytes from the state digest,
 * not the hash of what this version would write.
 */
class StoredBytesTest {

    /** Row of an earlier version; no table writes it today. */
    private static final byte[] EARLIER = {0, 'e', 'a', 'r', 'l', 'i', 'e', 'r'};

    private static final UnsettledMessage MESSAGE =
            new UnsettledMessage(5, State.READY, new LeaseRef(5, 8, 0), 0, 1, 7, KeyOrder.NONE);
    private static final DeadLetter DEAD_LETTER =
            new DeadLetter(4, 2, 9, 5, 1, 7, 7, 8, "max_deliveries", KeyOrder.NONE, false);
    private static final BackfillState BACKFILL = new BackfillState(
            7, 3, "public", "orders", "", 0, BackfillState.Phase.RUNNING, 0, new byte[0], 0, 0, 1, 1, "");
    private static final AddedSource ADDED =
            new AddedSource("crm", 1, new SourceSetup("", "", "slot", "pub", List.of(), "", "", new byte[0]));
    private static final ApiKeyState KEY =
            new ApiKeyState("reader", 1, false, new byte[4], new byte[0], 0, List.of("read"), 1, 1);
    private static final Recent RECENT = new Recent(1, 2, 500, 3);
    private static final Recent RECENT_AGAIN = new Recent(1, 2, 900, 4);

    record Case(String name, byte[] key, Consumer<Transaction> change) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static Stream<Case> changes() {
        SweepTable.EndedGeneration ended = new SweepTable.EndedGeneration(9, 10, 0, EARLIER);
        UnsettledTable.Stored message = new UnsettledTable.Stored(MESSAGE, EARLIER);
        DeadLetterTable.Stored deadLetter = new DeadLetterTable.Stored(DEAD_LETTER, EARLIER);
        byte[] blocked = RowKey.of(RowKey.BLOCKED_KEY, 9, 10, 11);
        byte[] recent = RecentTable.key(1, 2);
        TreeMap<String, String> tags = new TreeMap<>(Map.of("team", "payments"));
        return Stream.of(
                new Case("batch deleted", BatchMetadata.key(7, 100), tx -> BatchMetadata.delete(tx, 7, 100)),
                new Case("key parked", blocked, tx -> BlockedKeyTable.update(tx, 9, 10, new BlockedKey(11, 5, 0))),
                new Case("key unparked", blocked, tx -> BlockedKeyTable.delete(tx, 9, 10, 11)),
                new Case("fact repeated", recent, tx -> RecentTable.put(tx, RECENT, RECENT_AGAIN)),
                new Case("fact forgotten", recent, tx -> RecentTable.delete(tx, RECENT)),
                new Case(
                        "message changed",
                        UnsettledTable.key(9, 10, 5),
                        tx -> UnsettledTable.update(tx, 9, 10, message, MESSAGE)),
                new Case(
                        "message settled",
                        UnsettledTable.key(9, 10, 5),
                        tx -> UnsettledTable.delete(tx, 9, 10, message)),
                new Case(
                        "dead letter deleted",
                        DeadLetterTable.key(9, Place.KEPT, 4),
                        tx -> DeadLetterTable.delete(tx, 9, Place.KEPT, deadLetter)),
                new Case("sweep advanced", RowKey.of(RowKey.SWEEP, 9, 10), tx -> SweepTable.advance(tx, ended, 50)),
                new Case("sweep ended", RowKey.of(RowKey.SWEEP, 9, 10), tx -> SweepTable.delete(tx, ended)),
                new Case("backfill changed", BackfillTable.key(7, 3), tx -> BackfillTable.update(tx, BACKFILL)),
                new Case("backfill deleted", BackfillTable.key(7, 3), tx -> BackfillTable.delete(tx, BACKFILL)),
                new Case(
                        "source changed",
                        AddedSourceTable.key("crm"),
                        tx -> AddedSourceTable.put(tx, Optional.of(ADDED), ADDED)),
                new Case("source removed", AddedSourceTable.key("crm"), tx -> AddedSourceTable.delete(tx, "crm")),
                new Case("tables changed", PublishedTable.key(7), tx -> PublishedTable.put(tx, 7, List.of("public.a"))),
                new Case("tables gone", PublishedTable.key(7), tx -> PublishedTable.put(tx, 7, List.of())),
                new Case("key changed", RowKey.ofName(RowKey.API_KEY, "reader"), tx -> ApiKeyTable.update(tx, KEY)),
                new Case(
                        "key deleted", RowKey.ofName(RowKey.API_KEY, "reader"), tx -> ApiKeyTable.delete(tx, "reader")),
                new Case("moves changed", MoveTable.key(9), tx -> MoveTable.put(tx, 9, List.of())),
                new Case("moves deleted", MoveTable.key(9), tx -> MoveTable.delete(tx, 9)),
                new Case(
                        "tags changed",
                        TagTable.key(9),
                        tx -> TagTable.change(tx, 9, tags, new TreeMap<>(Map.of("team", "search")))),
                new Case("tags deleted", TagTable.key(9), tx -> TagTable.change(tx, 9, tags, new TreeMap<>())));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void shouldTakeTheStoredBytesOutOfTheDigest(Case one) {
        InMemoryStore store = new InMemoryStore();
        store.write(new Changes()
                .put(ColumnFamily.STATE, one.key(), EARLIER)
                .put(ColumnFamily.STATE, RecentTable.timeKey(RECENT), RowKey.NOTHING));
        long before = StateDigest.recompute(store);
        Transaction tx = new Transaction(store, Checks.TRUSTING);

        one.change().accept(tx);

        long digest = before + tx.digestChange();
        store.write(tx.changes());
        assertThat(digest).isEqualTo(StateDigest.recompute(store)).isNotEqualTo(before);
    }
}
