package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.backup.BackupSummary;
import dev.penstock.storage.backup.BackupWriter;
import dev.penstock.storage.backup.MemoryTarget;
import dev.penstock.storage.backup.StoreSnapshot;
import dev.penstock.storage.backup.StoredBackup;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.InMemoryStore;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction.Checks;
import dev.penstock.storage.kv.rocks.RocksStore;
import dev.penstock.storage.kv.rocks.RocksTuning;
import dev.penstock.storage.table.Invariants;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * This version opens the stored state of a release, and its later entries lead to the same rows here, as nodes of two
 * versions need during an upgrade. The README beside the files describes how they were made.
 */
class ReleasedStateTest {

    @TempDir
    Path directory;

    private void unpack(String file) throws IOException {
        try (InputStream in = Files.newInputStream(Path.of("src/test/resources/released", file));
                ZipInputStream zip = new ZipInputStream(in)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path place = directory.resolve(entry.getName());
                Files.createDirectories(place.resolveSibling("."));
                Files.copy(zip, place);
            }
        }
    }

    private static Set<Byte> tables(KeyReader reader) {
        Set<Byte> tables = new TreeSet<>();
        try (Cursor cursor = reader.cursor(ColumnFamily.STATE, new KeyRange(new byte[0], new byte[] {(byte) 0xff}))) {
            for (; cursor.isValid(); cursor.next()) {
                tables.add(cursor.key()[0]);
            }
        }
        return tables;
    }

    private static InMemoryStore backedUpAndRestored(KeyReader store) throws IOException {
        MemoryTarget target = new MemoryTarget();
        BackupSummary backup = BackupWriter.write(
                        target,
                        () -> new StoreSnapshot(store, "c1"),
                        BackupWriter.Options.ofCommand(false),
                        () -> Instant.EPOCH)
                .summary();
        InMemoryStore restored = new InMemoryStore();
        StoredBackup.open(target, backup.id()).copyTo(restored);
        return restored;
    }

    @ParameterizedTest
    @CsvSource({
        "0ae78f2, 1, 24",
        "38d1fe27, 4, 27",
        "56aa7724, 5, 35",
        "ecf96aaf, 6, 43",
        "0070a35a, 7, 45",
        "0308c177, 8, 45",
        "96ef670a, 9, 45",
        "de9ee5fe, 10, 48",
        "8da2b9e5, 11, 52"
    })
    void shouldOpenWhatAReleaseStoredAndGoOnWithItsLog(String release, int level, int tables) throws IOException {
        unpack(release + "/state.zip");
        Iterator<String> log = Files.readAllLines(directory.resolve("log.txt")).iterator();

        RocksStore store = RocksStore.open(directory.resolve("db"), RocksTuning.small(), failure -> {});
        try {
            Machine machine = new Machine(store, Checks.FULL);
            String[] stored = log.next().split(" ", -1);
            assertThat(machine.appliedTerm()).isEqualTo(Long.parseLong(stored[0]));
            assertThat(machine.appliedIndex()).isEqualTo(Long.parseLong(stored[1]));
            assertThat(HexFormat.of().toHexDigits(machine.stateDigest())).isEqualTo(stored[3]);
            assertThat(machine.featureLevel()).isEqualTo(level);
            assertThat(tables(store)).as("a row of each table").hasSize(tables);
            Invariants.checkAll(store);
            Invariants.checkAll(backedUpAndRestored(store));

            while (log.hasNext()) {
                String[] next = log.next().split(" ", -1);
                machine.apply(
                        Long.parseLong(next[0]),
                        Long.parseLong(next[1]),
                        HexFormat.of().parseHex(next[2]));
                assertThat(HexFormat.of().toHexDigits(machine.stateDigest()))
                        .as("digest at index " + next[1])
                        .isEqualTo(next[3]);
            }
            Invariants.checkAll(store);
        } finally {
            store.close();
        }
    }
}
