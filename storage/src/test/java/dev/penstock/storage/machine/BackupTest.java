package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.storage.backup.BackupHistory;
import dev.penstock.storage.backup.BackupId;
import dev.penstock.storage.backup.BackupSummary;
import dev.penstock.storage.backup.BackupWriter;
import dev.penstock.storage.backup.DamagedBackupException;
import dev.penstock.storage.backup.LockHolder;
import dev.penstock.storage.backup.MemoryTarget;
import dev.penstock.storage.backup.Origin;
import dev.penstock.storage.backup.Pruning;
import dev.penstock.storage.backup.StoreSnapshot;
import dev.penstock.storage.backup.StoredBackup;
import dev.penstock.storage.codec.Checksums;
import dev.penstock.storage.codec.GoldenFile;
import dev.penstock.storage.command.HistoryCommand;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.kv.Changes;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.InMemoryStore;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.model.ClusterHistory;
import dev.penstock.storage.model.GroupConfig.Ordering;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.table.BatchMetadata;
import dev.penstock.storage.table.GroupTable;
import dev.penstock.storage.table.Invariants;
import dev.penstock.storage.table.LogTable;
import dev.penstock.storage.table.RowPage;
import dev.penstock.storage.table.StreamTable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Backups of a machine with acknowledged, leased and dead messages. */
class BackupTest {

    private final MachineFixture f = new MachineFixture();
    private MemoryTarget target = new MemoryTarget();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private long lsn = 100;

    @BeforeEach
    void fill() {
        append(8);
        f.create("g", Ordering.NONE);
        f.maxDeliveries("g", 1);
        List<LeaseRef> leases = f.grant("g", 6, 1000);
        f.ack("g", leases.subList(0, 2));
        f.nack("g", leases.subList(2, 5), 0);
        f.moveToDeadLetters("g", 2, 3, 4);
    }

    private void append(int batches) {
        for (int i = 0; i < batches; i++) {
            lsn += 100;
            f.append(lsn, 2);
        }
    }

    private BackupId backUp(StoreSnapshot snapshot) throws IOException {
        return BackupWriter.write(target, () -> snapshot, BackupWriter.Options.ofCommand(false), () -> now)
                .summary()
                .id();
    }

    private BackupId backUp() throws IOException {
        return backUp(new StoreSnapshot(f.store, "c1"));
    }

    private Pruning.Pruned prune(int keep) throws IOException {
        return Pruning.prune(target, owner -> owner.cluster().equals("c1"), keep, LockHolder.ofCommand(), () -> now);
    }

    private List<String> restored(BackupId id) throws IOException {
        InMemoryStore store = new InMemoryStore();
        StoredBackup.open(target, id).copyTo(store);
        Invariants.checkAll(store);
        return rows(store);
    }

    /** All rows of the state, and the batches that are not trimmed. */
    private static List<String> rows(KeyReader store) {
        List<String> rows = new ArrayList<>();
        KeyRange all = new KeyRange(new byte[1], new byte[] {(byte) 0xff});
        for (KeyReader.Row row :
                RowPage.read(store, ColumnFamily.STATE, all, Integer.MAX_VALUE).rows()) {
            rows.add(hex(row.key()) + " " + hex(row.value()));
            if (row.key()[0] == BatchMetadata.key(1, 0)[0]) {
                rows.add(hex(store.get(ColumnFamily.LOG, Arrays.copyOfRange(row.key(), 1, row.key().length))));
            }
        }
        return rows;
    }

    private static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }

    @Test
    void shouldRestoreTheGoldenBackupOfFormat1() throws IOException {
        backUp();
        List<String> golden = GoldenFile.lines(
                "backup-1.txt",
                () -> target.files.entrySet().stream()
                        .map(file -> file.getKey() + " " + hex(file.getValue()))
                        .toList());
        target = new MemoryTarget();
        golden.stream()
                .map(line -> line.split(" ", -1))
                .forEach(file -> target.files.put(file[0], HexFormat.of().parseHex(file[1])));

        BackupId id = BackupId.allIn(target).get(0);
        BackupSummary summary = StoredBackup.open(target, id).summary();

        assertThat(restored(id)).isEqualTo(GoldenFile.lines("backup-1-rows.txt", () -> rows(f.store)));
        assertThat(summary.origin()).isEqualTo(new Origin("c1", "0123456789abcdef", "fedcba9876543210"));
        assertThat(summary.createdMillis()).isEqualTo(now.toEpochMilli());
        assertThat(summary.events()).isEqualTo(16);
        assertThat(summary.boundOf(f.source())).contains(f.source().bound());
    }

    @Test
    void shouldReadOnlyNewBatchesAndDeadLetters() throws IOException {
        backUp();
        append(5);
        f.drop("g", 1);
        StoreSnapshot second = new StoreSnapshot(f.store, "c1");

        assertThat(restored(backUp(second))).isEqualTo(rows(f.store));
        assertThat(second.batchesRead).isEqualTo(5 + 2);
        assertThat(second.closed).isTrue();
    }

    @Test
    void shouldRestoreEveryKeptBackupWhileTheLogGrowsAndIsTrimmed() throws IOException {
        Random random = new Random(1);
        Map<BackupId, List<String>> expected = new TreeMap<>();
        f.apply(new RetentionCommand.SetRetention(1, new Retention(0, 2_000, 0)));
        for (int round = 0; round < 30; round++) {
            append(random.nextInt(6));
            f.apply(new RetentionCommand.Trim(1, 1 + random.nextInt(5)));
            expected.put(backUp(), rows(f.store));
            prune(3).deleted().forEach(expected::remove);

            for (Map.Entry<BackupId, List<String>> kept : expected.entrySet()) {
                assertThat(restored(kept.getKey())).isEqualTo(kept.getValue());
            }
        }
        assertThat(StreamTable.all(f.store).get(0).earliest()).isPositive();
        assertThat(expected).hasSize(3);
        prune(0);
        assertThat(target.files).isEmpty();
    }

    @Test
    void shouldNotTakeOverOrPruneWhatAnotherClusterHasAtTheSameOffsets() throws IOException {
        MachineFixture other = new MachineFixture();
        other.append(7_000, 2);
        BackupId foreign = backUp(new StoreSnapshot(other.store, "c2"));
        target.files.put("data/notes.txt", new byte[1]);

        assertThat(restored(backUp())).isEqualTo(rows(f.store));
        prune(0);

        assertThat(restored(foreign)).isEqualTo(rows(other.store));
        assertThat(target.files).containsKey("data/notes.txt");
    }

    @Test
    void shouldHaveOnlyWholeBackupsWhereverABackupOrAPruneIsInterrupted() throws IOException {
        backUp();
        List<String> first = rows(f.store);
        append(5);
        MemoryTarget before = target;
        boolean finished = false;
        for (int changes = 0; !finished; changes++) {
            target = before.copy();
            target.changesLeft = changes;
            try {
                backUp();
                prune(1);
                finished = true;
            } catch (IOException e) {
                assertThat(e).hasMessage("the target is gone");
            }

            assertThat(BackupId.allIn(target)).isNotEmpty();
            for (BackupId id : BackupId.allIn(target)) {
                assertThat(restored(id)).isEqualTo(id.number() == 1 ? first : rows(f.store));
            }
            target.changesLeft = Integer.MAX_VALUE;
            now = now.plusSeconds(3_600);
            assertThat(restored(backUp())).isEqualTo(rows(f.store));
        }
    }

    @Test
    void shouldNameEachFileThatIsChangedCutOrMissing() throws IOException {
        BackupId id = backUp();
        MemoryTarget whole = target;
        for (String name : whole.files.keySet()) {
            byte[] changed = whole.files.get(name).clone();
            changed[changed.length / 2] ^= 1;
            for (byte[] damaged : Arrays.asList(changed, Arrays.copyOf(changed, 5), new byte[0], null)) {
                target = whole.copy();
                target.files.compute(name, (key, old) -> damaged);

                assertThatThrownBy(() -> restored(id))
                        .isInstanceOf(DamagedBackupException.class)
                        .hasMessageContaining(name);
                if (name.startsWith("data/")) {
                    assertThat(StoredBackup.open(target, id).verify(new HashSet<>()))
                            .singleElement()
                            .asString()
                            .contains(name);
                }
            }
        }
    }

    @Test
    void shouldPruneNothingUntilABackupHasReplacedAMissingFile() throws IOException {
        backUp();
        for (String name : target.list("data/").keySet()) {
            target.delete(name);

            assertThatThrownBy(() -> prune(1)).hasMessageContaining(name);
            assertThat(restored(backUp())).isEqualTo(rows(f.store));
        }
    }

    @Test
    void shouldMakeNoBackupOfADamagedState() throws IOException {
        InMemoryStore withoutGroup = f.store.copy();
        withoutGroup.write(new Changes().delete(ColumnFamily.STATE, GroupTable.key(1)));
        InMemoryStore badBatch = f.store.copy();
        byte[] batch = LogTable.get(badBatch, 1, 2).clone();
        batch[batch.length - 1] ^= 1;
        badBatch.write(new Changes().put(ColumnFamily.LOG, LogTable.key(1, 2), batch));

        assertThatThrownBy(() -> backUp(new StoreSnapshot(withoutGroup, "c1"))).hasMessageContaining("digest");
        assertThatThrownBy(() -> backUp(new StoreSnapshot(badBatch, "c1"))).hasMessageContaining("checksum");
        assertThat(BackupId.allIn(target)).isEmpty();
    }

    @Test
    void shouldRefuseALaterFormat() throws IOException {
        BackupId id = backUp();
        byte[] manifest = target.files.get("backups/" + id);
        manifest[2] = 2;
        ByteBuffer.wrap(manifest).putInt(4, Checksums.around(manifest, 4));

        assertThatThrownBy(() -> restored(id)).hasMessageContaining("format of a backup");
        assertThatThrownBy(() -> prune(1)).hasMessageContaining("format of a backup");
    }

    @Test
    void shouldReadTheHistoryInTheGoldenManifest() throws IOException {
        UUID history = new UUID(1, 2);
        f.apply(new HistoryCommand.BeginHistory(history, "c1", ClusterHistory.Kind.UPGRADED, ""));
        BackupId id = backUp();
        String file = "backups/" + id;
        List<String> golden = GoldenFile.lines("backup-history.txt", () -> List.of(hex(target.files.get(file))));
        target.files.put(file, HexFormat.of().parseHex(golden.get(0)));

        assertThat(StoredBackup.open(target, id).summary().history())
                .isEqualTo(new BackupHistory(history.toString(), id.index()));
    }
}
