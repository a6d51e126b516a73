package dev.penstock.broker.expressions.formats;

import dev.penstock.storage.json.JsonOutput;
import dev.penstock.storage.json.JsonSlice;
import java.util.Map;

/** The format {@code row}. Stateless. */
final class BareRow {

    /** Without a mark a delete would look like a row to store. Debezium's ExtractNewRecordState uses this name too. */
    private static final String DELETED = "__deleted";

    private BareRow() {}

    /** An event without a row stays as it is. */
    static byte[] of(byte[] event) {
        JsonSlice json = JsonSlice.of(event);
        return switch (json.member("action").text()) {
            case "insert", "update", "read" -> json.member("record").copy();
            case "delete" -> deleted(json.member("record").members());
            default -> event;
        };
    }

    private static byte[] deleted(Map<String, JsonSlice> columns) {
        JsonOutput row = JsonOutput.object();
        columns.remove(DELETED);
        columns.forEach(row::put);
        return row.put(DELETED, true).finish().bytes();
    }
}
