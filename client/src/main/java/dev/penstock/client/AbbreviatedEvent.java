package dev.penstock.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;

/**
 * An event that came as an array of the {@link CompactForm}. Of its envelope, only what is asked for is built. Immutable.
 *
 * @param whole the last event that came as an object, without its values
 * @param commit the last array since then that has named a transaction; a missing node if there was none
 */
record AbbreviatedEvent(JsonNode whole, JsonNode commit, JsonNode own, long offset, long ordinal) {
    private static final JsonNodeFactory NODES = new TreeFactory();

    /** Returns the predecessor of the first array. It has copies, because a handler may change its event before the next one is read. */
    static AbbreviatedEvent of(Event event) {
        ObjectNode whole = NODES.objectNode().setAll(event.json());
        whole.putNull("record")
                .putNull("changes")
                .set("metadata", event.metadata().deepCopy());
        return new AbbreviatedEvent(
                whole, NODES.missingNode(), NODES.missingNode(), Long.parseLong(event.offset()), event.commitOrdinal());
    }

    AbbreviatedEvent next(JsonNode array) {
        return array.has(6)
                ? new AbbreviatedEvent(
                        whole, array, array, offset + 1, array.get(6).asLong())
                : new AbbreviatedEvent(whole, commit, array, offset + 1, ordinal + 1);
    }

    Event event() {
        JsonNode metadata = new ObjectNode(NODES, new LazyMembers(whole.path("metadata"), this::ofMetadata));
        return new Event(new ObjectNode(
                NODES, new LazyMembers(whole, name -> name.equals("metadata") ? metadata : member(name))));
    }

    private @Nullable JsonNode member(String name) {
        return switch (name) {
            case "id" -> own.get(0);
            case "record" -> own.get(1);
            case "changes" -> own.get(2);
            case "unchanged" -> own.get(3);
            case "action" -> commit.get(5);
            case "offset" -> {
                String digits = Long.toString(offset);
                yield NODES.textNode("0"
                                .repeat(Math.max(0, whole.path(name).asText().length() - digits.length()))
                        + digits);
            }
            default -> null;
        };
    }

    private @Nullable JsonNode ofMetadata(String name) {
        return switch (name) {
            case "key" -> own.get(4);
            // Parsed JSON has the smallest type of node that fits, and nodes of two types are not equal.
            case "commit_ordinal" ->
                ordinal == (int) ordinal ? NODES.numberNode((int) ordinal) : NODES.numberNode(ordinal);
            case "commit_lsn" -> commit.get(7);
            case "commit_timestamp" -> commit.get(8);
            case "xid" -> commit.get(9);
            default -> null;
        };
    }
}
