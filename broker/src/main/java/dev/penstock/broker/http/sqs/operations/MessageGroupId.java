package dev.penstock.broker.http.sqs.operations;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.events.RenderedEvent;
import dev.penstock.broker.http.Json;
import dev.penstock.storage.codec.Digests;
import dev.penstock.storage.model.KeyColumns;
import dev.penstock.storage.model.TableName;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The group in which SQS orders a message: the row's key or the columns chosen for that, as {@code schema.table:value,…}, or a
 * hash of that where SQS' rules on characters or length forbid it. It is made of the transformed event, so a hidden
 * column is no part of it. Stateless.
 */
final class MessageGroupId {

    private static final int MAX_CHARACTERS = 128;
    private static final String PUNCTUATION = "!\"#$%&'()*+,-./:;<=>?@[\\]^_`{|}~";

    private MessageGroupId() {}

    /** @param keyColumns as in the group's configuration */
    static String of(RenderedEvent event, Map<String, List<String>> keyColumns) {
        StringBuilder id = new StringBuilder(event.schema())
                .append('.')
                .append(event.table())
                .append(':');
        List<String> chosen = KeyColumns.of(keyColumns, new TableName(event.schema(), event.table()))
                .map(columns -> columns.stream()
                        .flatMap(column -> event.shownName(column).stream())
                        .toList())
                .orElse(null);
        Optional<JsonNode> row =
                chosen == null ? Json.valueAt(event.json(), "metadata", "key") : Json.valueAt(event.json(), "record");
        if (row.orElse(null) instanceof ObjectNode columns) {
            String comma = "";
            for (JsonNode value : chosen == null ? columns : columns.retain(chosen)) {
                id.append(comma).append(value.isTextual() ? value.textValue() : value.toString());
                comma = ",";
            }
        }
        String plain = id.toString();
        return isAllowed(plain) ? plain : hash(plain);
    }

    private static boolean isAllowed(String text) {
        return text.length() <= MAX_CHARACTERS
                && text.chars()
                        .allMatch(c -> (c >= 'a' && c <= 'z')
                                || (c >= 'A' && c <= 'Z')
                                || (c >= '0' && c <= '9')
                                || PUNCTUATION.indexOf(c) >= 0);
    }

    private static String hash(String text) {
        return HexFormat.of().formatHex(Digests.sha256().digest(text.getBytes(StandardCharsets.UTF_8)));
    }
}
