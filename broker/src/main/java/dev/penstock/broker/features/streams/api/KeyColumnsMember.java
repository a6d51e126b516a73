package dev.penstock.broker.features.streams.api;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Range;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.storage.model.KeyColumns;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TablePattern;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The unwrapped member {@code key_columns} of a request or a response. */
public record KeyColumnsMember(
        @Safe
        @Doc("With `ordering: key`, the columns that replace the primary key of the rows, by table or pattern.")
        @JsonInclude(NON_EMPTY)
        @Range(max = 1_000)
        Map<String, @Range(max = 16) List<String>> keyColumns) {

    public static KeyColumnsMember of(Map<String, List<String>> stored) {
        Map<String, List<String>> shown = new LinkedHashMap<>();
        stored.forEach((table, columns) -> shown.put(KeyColumns.shown(table), columns));
        return new KeyColumnsMember(shown);
    }

    /** @param knownKeys the stored tables of a group that exists */
    public SortedMap<String, List<String>> stored(Set<String> knownKeys) {
        SortedMap<String, List<String>> stored = new TreeMap<>();
        keyColumns.forEach((table, columns) -> {
            if (columns.isEmpty() || columns.contains("")) {
                throw HttpFailure.invalid(
                        "expected columns by table for 'key_columns', such as {\"public.orders\":[\"customer_id\"]}");
            }
            stored.put(key(table, knownKeys), columns);
        });
        return stored;
    }

    /** A group whose release stored a pattern as a name is created again by the same request. */
    private static String key(String text, Set<String> knownKeys) {
        try {
            String asName = TableName.parse(text).text();
            return knownKeys.contains(asName) ? asName : KeyColumns.key(TablePattern.parse(text));
        } catch (IllegalArgumentException e) {
            throw HttpFailure.invalid("in 'key_columns': " + HttpFailure.shown(String.valueOf(e.getMessage())));
        }
    }
}
