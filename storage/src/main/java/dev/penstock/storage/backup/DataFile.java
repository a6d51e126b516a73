package dev.penstock.storage.backup;

import dev.penstock.storage.codec.Digests;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.RowHash;
import dev.penstock.storage.table.MetaTable;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A page of rows in a target. It is named after its content, so backups share it.
 *
 * @param digest its share of the state digest
 * @param batches empty if it has only rows of the STATE column family
 */
record DataFile(String sha256, int bytes, long digest, Optional<Batches> batches) {

    static final String FOLDER = "data/";

    /**
     * The first half of the rows are batches of this stream, and the second half is their metadata.
     *
     * @param first base offset of the first batch
     * @param last base offset of the last batch
     * @param end the offset after the last event
     * @param lastHash hash of the last metadata row, whose chain covers all batches before it
     */
    record Batches(int streamId, long first, long last, long end, long lastHash) {}

    static String sha256Of(byte[] content) {
        return HexFormat.of().formatHex(Digests.sha256().digest(content));
    }

    static long digestOf(List<KeyReader.Row> stateRows) {
        byte[] progress = MetaTable.progressKey();
        return stateRows.stream()
                .filter(row -> !Arrays.equals(row.key(), progress))
                .mapToLong(row -> RowHash.of(row.key(), row.value()))
                .sum();
    }

    String name() {
        return FOLDER + sha256;
    }

    boolean isIn(Map<String, Long> sizes) {
        return sizes.getOrDefault(name(), -1L) == bytes;
    }
}
