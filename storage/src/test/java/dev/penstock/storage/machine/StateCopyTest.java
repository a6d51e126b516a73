package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.storage.codec.Mutation;
import dev.penstock.storage.codec.StoredFormatException;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.kv.Changes;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.InMemoryStore;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.KeyReader.Row;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.GroupConfig.Ordering;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.table.Invariants;
import dev.penstock.storage.table.RowPage;
import dev.penstock.storage.table.StateCopy;
import dev.penstock.testkit.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A copy makes any store equal to another node's, and fetches no batch that it has. */
class StateCopyTest {

    private static final KeyRange ALL = new KeyRange(new byte[0], new byte[] {(byte) 0xff, (byte) 0xff});

    @TempDir
    Path root;

    /** Other node; sends pages of random size and counts the batches that it sent. */
    private static final class Peer implements StateCopy.Source {
        final InMemoryStore store;
        final List<Row> batches = new ArrayList<>();
        private final Random random;
        private int pages;

        Peer(InMemoryStore store, Random random, int pages) {
            this.store = store;
            this.random = random;
            this.pages = pages;
        }

        @Override
        public RowPage rows(ColumnFamily family, KeyRange range) throws IOException {
            if (pages-- == 0) {
                throw new IOException("the connection is broken");
            }
            RowPage page = RowPage.decode(RowPage.read(store, family, range, 1 + random.nextInt(3_000))
                    .encode());
            if (family == ColumnFamily.LOG) {
                batches.addAll(page.rows());
            }
            return page;
        }
    }

    private static Map<String, String> rows(InMemoryStore store, ColumnFamily family) {
        Map<String, String> rows = new TreeMap<>();
        RowPage.read(store, family, ALL, Integer.MAX_VALUE)
                .rows()
                .forEach(row -> rows.put(
                        HexFormat.of().formatHex(row.key()), HexFormat.of().formatHex(row.value())));
        return rows;
    }

    private static void copy(InMemoryStore to, Peer from, boolean doubtful) throws IOException {
        StateCopy copy = new StateCopy(to, from, doubtful);
        copy.begin();
        copy.finish();
    }

    /** The metadata of trimmed batches is gone, and their batches may still exist or not. */
    private static void assertEqual(InMemoryStore copy, InMemoryStore original) {
        Map<String, String> state = rows(original, ColumnFamily.STATE);
        assertThat(rows(copy, ColumnFamily.STATE)).isEqualTo(state);
        Map<String, String> batches = rows(original, ColumnFamily.LOG);
        batches.keySet().removeIf(key -> !state.containsKey("04" + key));
        assertThat(rows(copy, ColumnFamily.LOG)).containsAllEntriesOf(batches);
        Invariants.checkAll(copy);
    }

    /** One history at several moments: a newer, an older and an interrupted copy become any other one. */
    @Test
    void shouldMakeAnyStateOfAHistoryToAnyOther() throws Exception {
        long seed = Seed.VALUE;
        Random random = new Random(seed);
        Replica replica = new Replica(
                "r",
                root,
                directory -> Files.exists(directory) ? InMemoryStore.open(directory) : new InMemoryStore(),
                Transaction.Checks.TRUSTING,
                (machine, term, index, entry) -> machine.apply(term, index, entry));
        Simulation simulation = new Simulation(seed, List.of(replica));
        List<InMemoryStore> moments = new ArrayList<>();
        moments.add(new InMemoryStore());
        for (int commands = 500; commands <= 3_000; commands += 500) {
            simulation.run(commands);
            moments.add(((InMemoryStore) replica.store()).copy());
        }
        for (int round = 0; round < 40; round++) {
            InMemoryStore here = moments.get(random.nextInt(moments.size())).copy();
            InMemoryStore there = moments.get(1 + random.nextInt(moments.size() - 1));
            InMemoryStore third = moments.get(1 + random.nextInt(moments.size() - 1));
            try {
                copy(here, new Peer(third, random, random.nextInt(60)), random.nextBoolean());
            } catch (IOException broken) {
                assertThat(broken).as("seed " + seed).hasMessageContaining("the connection is broken");
            }
            assertThatCode(() -> {
                        copy(here, new Peer(there, random, -1), random.nextBoolean());
                        assertEqual(here, there);
                    })
                    .as("seed " + seed)
                    .doesNotThrowAnyException();
        }
    }

    private static InMemoryStore grown(MachineFixture f, int transactions) {
        for (int i = 0; i < transactions; i++) {
            f.append(f.source().last().commitLsn().value() + 10, 3);
        }
        return f.store.copy();
    }

    @Test
    void shouldTakeOnlyTheBatchesThatAreMissing() throws Exception {
        MachineFixture f = new MachineFixture();
        f.checkEachStep = false;
        InMemoryStore here = grown(f, 200);
        f.create("jobs", Ordering.NONE);
        f.grant("jobs", 5, 1000);
        InMemoryStore there = grown(f, 7);

        Peer peer = new Peer(there, new Random(1), -1);
        copy(here, peer, false);

        assertEqual(here, there);
        assertThat(peer.batches).hasSize(7);
    }

    private static InMemoryStore trimmed(MachineFixture f, long keptBytes) {
        f.apply(new RetentionCommand.SetRetention(1, new Retention(0, keptBytes, 0)));
        f.apply(new RetentionCommand.Trim(1, 1_000));
        return f.store.copy();
    }

    /** The first attempt leaves a hole between the batches that it fetched and those that the store had. */
    @Test
    void shouldContinueAnInterruptedCopyFromANodeThatKeepsOlderBatches() throws Exception {
        MachineFixture f = new MachineFixture();
        f.checkEachStep = false;
        InMemoryStore there = grown(f, 100);
        InMemoryStore here = trimmed(f, 2_000);
        assertThatThrownBy(() -> copy(here, new Peer(there, new Random(1), 6), false))
                .hasMessageContaining("the connection is broken");

        copy(here, new Peer(there, new Random(1), -1), false);

        assertEqual(here, there);
    }

    @Test
    void shouldCopyAStreamWithoutBatchesOverItsLaterOnes() throws Exception {
        MachineFixture f = new MachineFixture();
        grown(f, 3);
        InMemoryStore there = trimmed(f, 1);
        InMemoryStore here = grown(f, 3);

        copy(here, new Peer(there, new Random(1), -1), false);

        assertEqual(here, there);
    }

    @Test
    void shouldReplaceABatchThatDoesNotMatchItsMetadata() throws Exception {
        MachineFixture f = new MachineFixture();
        f.checkEachStep = false;
        InMemoryStore there = grown(f, 20);
        InMemoryStore here = there.copy();
        Row batch = RowPage.read(here, ColumnFamily.LOG, ALL, Integer.MAX_VALUE)
                .rows()
                .get(11);
        byte[] damaged = batch.value().clone();
        damaged[damaged.length / 2] ^= 1;
        here.write(new Changes().put(ColumnFamily.LOG, batch.key(), damaged));

        Peer peer = new Peer(there, new Random(1), -1);
        copy(here, peer, true);

        assertThat(rows(here, ColumnFamily.LOG)).isEqualTo(rows(there, ColumnFamily.LOG));
        assertThat(peer.batches).hasSize(1);

        // and: refuses such a batch from another node
        here.write(new Changes().put(ColumnFamily.LOG, batch.key(), damaged));
        assertThatThrownBy(() -> copy(new InMemoryStore(), new Peer(here, new Random(1), -1), false))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("match its metadata");
    }

    @Test
    void shouldReadNoPageThatWasDamagedOnItsWay() {
        MachineFixture f = new MachineFixture();
        byte[] page = RowPage.read(f.store, ColumnFamily.STATE, ALL, 100).encode();
        Random random = new Random(5);
        for (int round = 0; round < 500; round++) {
            byte[] mutated = Mutation.of(random, page);
            try {
                RowPage.decode(mutated);
                assertThat(mutated).isEqualTo(page);
            } catch (StoredFormatException expected) {
                assertThat(expected.getMessage()).isNotEmpty();
            }
        }
    }
}
