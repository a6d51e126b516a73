package dev.penstock.storage.kv;

import static dev.penstock.storage.kv.ColumnFamily.STATE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CachingReaderTest {

    private final InMemoryStore store = new InMemoryStore();

    /** Where the store was asked to search. */
    private final List<Integer> searches = new ArrayList<>();

    private final CachingReader reader = new CachingReader(new KeyReader() {
        @Override
        public byte @Nullable [] get(ColumnFamily family, byte[] key) {
            return store.get(family, key);
        }

        @Override
        public Cursor cursor(ColumnFamily family, KeyRange range) {
            searches.add(number(range.from()));
            return store.cursor(family, range);
        }

        @Override
        public @Nullable Row floor(ColumnFamily family, byte[] key, byte[] lowest) {
            searches.add(number(key));
            return store.floor(family, key, lowest);
        }
    });

    private static byte[] key(int number) {
        return new byte[] {7, (byte) (number >> 8), (byte) number};
    }

    private static int number(byte[] key) {
        return (key[1] & 0xff) << 8 | (key[2] & 0xff);
    }

    private void put(int... numbers) {
        Transaction rows = new Transaction(store, Transaction.Checks.FULL);
        for (int number : numbers) {
            rows.upsert(STATE, key(number), key(number));
        }
        store.write(rows.changes());
    }

    private static List<Integer> rows(KeyReader of, int from, int to) {
        List<Integer> rows = new ArrayList<>();
        try (Cursor cursor = of.cursor(STATE, new KeyRange(key(from), key(to)))) {
            for (; cursor.isValid(); cursor.next()) {
                rows.add(number(cursor.value()));
            }
        }
        return rows;
    }

    private static int floor(KeyReader of, int key, int lowest) {
        KeyReader.Row row = of.floor(STATE, key(key), key(lowest));
        return row == null ? -1 : number(row.value());
    }

    @Test
    void shouldSearchAnEmptyRangeOnce() {
        put(500);

        assertThat(rows(reader, 10, 900)).containsExactly(500);
        assertThat(rows(reader, 501, 900)).isEmpty();
        assertThat(rows(reader, 20, 900)).containsExactly(500);
        assertThat(rows(reader, 20, 500)).isEmpty();
        assertThat(rows(reader, 600, 900)).isEmpty();

        assertThat(searches).containsExactly(10, 501, 500);
    }

    @Test
    void shouldSearchForAFloorOnce() {
        put(500);

        assertThat(floor(reader, 900, 0)).isEqualTo(500);
        assertThat(floor(reader, 900, 0)).isEqualTo(500);
        assertThat(floor(reader, 900, 501)).isEqualTo(-1);

        assertThat(searches).containsExactly(900, 900);
    }

    @Test
    void shouldReadAsTheStoreDoes() {
        Random random = new Random(1);
        put(random.ints(2_000, 0, 20_000).toArray());

        for (int round = 0; round < 30_000; round++) {
            // In turn all over the store, which fills the cache, and in a corner, where it is hit.
            int from = random.nextInt(round / 3_000 % 2 == 0 ? 20_000 : 200);
            int to = from + random.nextInt(40);

            assertThat(rows(reader, from, to)).as("round %d", round).isEqualTo(rows(store, from, to));
            assertThat(floor(reader, to, from)).as("round %d", round).isEqualTo(floor(store, to, from));
        }
    }
}
