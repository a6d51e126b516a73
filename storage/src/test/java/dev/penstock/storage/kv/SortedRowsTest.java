package dev.penstock.storage.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.kv.SortedRows.Overlaid;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SortedRowsTest {

    /** The first and the third share a slot. */
    private static final byte[] TABLES = {7, 9, 39, (byte) 0xff};

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 5, -1, -3, 0})
    void shouldFindWhatATreeFindsInRunsOfKeys(int step) {
        Random random = new Random(step);
        SortedRows rows = new SortedRows();
        TreeMap<byte[], Overlaid> tree = new TreeMap<>(Arrays::compareUnsigned);
        int number = 0;

        for (int i = 0; i < 20_000; i++) {
            number = random.nextInt(20) == 0 ? random.nextInt(5_000) : number + step;
            byte[] whole = ByteBuffer.allocate(9)
                    .put(TABLES[random.nextInt(TABLES.length)])
                    .putLong(number)
                    .array();
            byte[] key = random.nextInt(100) == 0 ? Arrays.copyOf(whole, random.nextInt(9)) : whole;
            switch (random.nextInt(5)) {
                case 0 -> assertThat(rows.get(key)).isSameAs(tree.get(key));
                case 1 -> assertThat(rows.lower(key)).isSameAs(rowOf(tree.lowerEntry(key)));
                case 2 -> assertThat(rows.ceiling(key)).isSameAs(rowOf(tree.ceilingEntry(key)));
                default -> {
                    Overlaid row = rows.addIfAbsent(key, null);
                    assertThat(row.key).isEqualTo(key);
                    assertThat(tree.computeIfAbsent(key, absent -> row)).isSameAs(row);
                }
            }
        }

        List<Overlaid> all = new ArrayList<>();
        for (Overlaid row = rows.first(); row != null; row = row.next) {
            all.add(row);
        }
        assertThat(all).isEqualTo(List.copyOf(tree.values()));
    }

    private static @Nullable Overlaid rowOf(Map.@Nullable Entry<byte[], Overlaid> entry) {
        return entry == null ? null : entry.getValue();
    }
}
