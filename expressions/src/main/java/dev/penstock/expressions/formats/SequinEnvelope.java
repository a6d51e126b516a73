package dev.penstock.expressions.formats;

import dev.penstock.storage.json.JsonOutput;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.json.Omissions;
import dev.penstock.storage.json.WithheldChanges;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.Lsn;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * An event as Sequin's message. Record and changes are copied as they are stored, so that no number loses a digit.
 * Members that Sequin does not have are in {@code metadata.penstock}. Stateless.
 */
public final class SequinEnvelope {

    /** Events that LSN and ordinal identify. Logical messages and rows of backfills share theirs with other events. */
    private static final Set<Action> KNOWN_BY_POSITION =
            EnumSet.of(Action.INSERT, Action.UPDATE, Action.DELETE, Action.TRUNCATE);

    private static final int FIRST_EPOCH = 1;
    private static final byte[] START = utf8("{\"record\":");
    private static final JsonSlice NO_ANNOTATIONS = JsonOutput.object().finish();

    private SequinEnvelope() {}

    /**
     * @param hostOf returns the host of a stream's database
     * @param ofDelivery adds members to {@code metadata.penstock}
     */
    public static byte[] of(
            byte[] json,
            MessageContext context,
            Function<String, Optional<String>> hostOf,
            Consumer<JsonOutput> ofDelivery) {
        NativeEvent event = new NativeEvent(json);
        String lsn = lsn(event.metadata("commit_lsn"));
        JsonOutput ours = ours(event);
        ofDelivery.accept(ours);
        JsonOutput database = named("source", event.name("stream"))
                .put("database", event.metadata("database"))
                .put(
                        "hostname",
                        hostOf.apply(event.name("stream"))
                                .map(JsonOutput::quoted)
                                .orElse(JsonSlice.NULL));
        JsonOutput metadata = JsonOutput.object()
                .put("table_schema", event.metadata("schema"))
                .put("table_name", event.metadata("table"))
                .put("commit_timestamp", event.metadata("commit_timestamp"))
                .put("commit_lsn", JsonSlice.of(utf8(lsn)))
                .put("commit_idx", event.metadata("commit_ordinal"))
                .put("database_name", event.metadata("database"))
                .put("record_pks", keyValues(event))
                .put("idempotency_key", idempotencyKey(event, lsn, context.epoch()))
                .put("transaction_annotations", event.metadata("context"))
                .put("enrichment", JsonSlice.NULL)
                .put(
                        "consumer",
                        context.group().isEmpty()
                                ? JsonSlice.NULL
                                : named("group", context.group()).finish())
                .put("database", database.finish())
                .put("penstock", ours.finish());
        return JsonOutput.object()
                .put("record", event.member("record"))
                .put("changes", event.action() == Action.UPDATE ? event.member("changes") : JsonSlice.NULL)
                .put("action", event.member("action"))
                .put("metadata", metadata.finish())
                .finish()
                .bytes();
    }

    /** Returns whether a message is Sequin's message of the event with this id. */
    public static boolean isOf(String id, byte[] message) {
        return Arrays.equals(message, 0, Math.min(message.length, START.length), START, 0, START.length)
                && JsonSlice.of(message)
                        .member("metadata")
                        .member("penstock")
                        .member("id")
                        .isWrittenLike(JsonOutput.quoted(id));
    }

    /** Returns the LSN as a JSON number. The test event of a webhook has none. */
    private static String lsn(JsonSlice text) {
        return text.isNull()
                ? "0"
                : Long.toUnsignedString(Lsn.parse(text.text()).value());
    }

    /** Sequin has the values as texts, in the order of the table's columns. The event has them in the order of the key. */
    private static JsonSlice keyValues(NativeEvent event) {
        Map<String, JsonSlice> key = event.metadata("key").members();
        Set<String> columns =
                key.size() < 2 ? Set.of() : event.member("record").members().keySet();
        Set<String> order = columns.containsAll(key.keySet()) ? columns : key.keySet();
        return JsonOutput.array(order.stream()
                .filter(key::containsKey)
                .map(column -> key.getOrDefault(column, JsonSlice.NULL))
                .map(value -> value.isString() ? value : JsonOutput.quoted(value.text()))
                .toList());
    }

    private static JsonOutput ours(NativeEvent event) {
        JsonOutput ours = JsonOutput.object()
                .put("id", event.member("id"))
                .put("offset", event.member("offset"))
                .put("xid", event.metadata("xid"))
                .put("unchanged", event.member("unchanged"));
        for (String rare :
                List.of("unparsed", "changes_omitted", WithheldChanges.MEMBER, Omissions.MEMBER, "context_error")) {
            if (!event.metadata(rare).isNull()) {
                ours.put(rare, event.metadata(rare));
            }
        }
        return ours;
    }

    /** It is Sequin's own key if no other event can have the position, and otherwise the event's id. */
    private static String idempotencyKey(NativeEvent event, String lsn, int epoch) {
        String key = KNOWN_BY_POSITION.contains(event.action()) && epoch == FIRST_EPOCH
                ? lsn + ":" + event.metadata("commit_ordinal").text()
                : event.member("id").text();
        return Base64.getEncoder().encodeToString(utf8(key));
    }

    /** Groups and sources have only names, but Sequin's clients may expect a UUID that stays the same. */
    private static JsonOutput named(String kind, String name) {
        return JsonOutput.object()
                .put(
                        "id",
                        UUID.nameUUIDFromBytes(utf8("penstock:" + kind + ":" + name))
                                .toString())
                .put("name", name)
                .put("annotations", NO_ANNOTATIONS);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
