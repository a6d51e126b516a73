package dev.penstock.broker.protocols.sqs.operations;

import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.broker.http.Json;
import dev.penstock.storage.codec.Digests;
import dev.penstock.storage.json.JsonOutput;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.KeyColumns;
import dev.penstock.storage.model.TableName;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The group in which SQS orders a message: the row's key or the columns chosen for that, as {@code schema.table:value,…}, or a
 * hash of that where SQS' rules on characters or length forbid it. It is made of the transformed event, so a hidden
 * column is no part of it. Stateless.
 */
final class MessageGroupId {

    private static final int MAX_CHARACTERS = 128;
    private static final String PUNCTUATION = "!\"#$%&'()*+,-./:;<=>?@[\\]^_`{|}~";

    /** A longer value counts by its hash. It is more than an entry of a B-tree index holds. */
    private static final int MAX_VALUE_BYTES = 8 << 10;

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
        JsonSlice json = JsonSlice.of(event.json());
        Map<String, JsonSlice> columns =
                (chosen == null ? json.member("metadata").member("key") : json.member("record")).members();
        if (chosen != null) {
            columns.keySet().retainAll(chosen);
        }
        id.append(columns.values().stream().map(MessageGroupId::text).collect(Collectors.joining(",")));
        String plain = id.toString();
        return isAllowed(plain) ? plain : hash(plain);
    }

    /** A value that is no string is written without white space, and with its numbers in one form. */
    private static String text(JsonSlice value) {
        if (value.length() > MAX_VALUE_BYTES) {
            MessageDigest digest = Digests.sha256();
            digest.update(value.bytes(), value.from(), value.length());
            return HexFormat.of().formatHex(digest.digest());
        }
        return value.isString()
                ? value.text()
                : Json.trustedObject(
                                JsonOutput.object().put("value", value).finish().bytes())
                        .path("value")
                        .toString();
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
