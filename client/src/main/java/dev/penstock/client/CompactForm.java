package dev.penstock.client;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Reads messages and writes receipts in the form of docs/reference/api-groups.md#the-compact-form. Stateless. */
final class CompactForm extends JsonDeserializer<List<Message>> {

    @Override
    public List<Message> deserialize(JsonParser parser, DeserializationContext context) throws IOException {
        JsonDeserializer<Object> whole = context.findRootValueDeserializer(context.constructType(Message.class));
        JsonDeserializer<Object> tree = context.findRootValueDeserializer(context.constructType(JsonNode.class));
        List<Message> messages = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            messages.add(
                    parser.hasToken(JsonToken.START_ARRAY) && !messages.isEmpty()
                            ? after(messages.get(messages.size() - 1), (JsonNode) tree.deserialize(parser, context))
                            : (Message) whole.deserialize(parser, context));
        }
        return messages;
    }

    private static Message after(Message before, JsonNode own) {
        Event last = before.event();
        ObjectNode metadata = last.json().objectNode().setAll((ObjectNode) last.metadata());
        metadata.set("key", own.get(4));
        // Parsed JSON has the smallest type of node that fits, and nodes of two types are not equal.
        long ordinal = last.commitOrdinal() + 1;
        metadata.set(
                "commit_ordinal",
                ordinal == (int) ordinal ? metadata.numberNode((int) ordinal) : metadata.numberNode(ordinal));
        String offset = Long.toString(Long.parseLong(last.offset()) + 1);
        ObjectNode event = metadata.objectNode();
        event.set("id", own.get(0));
        event.put("offset", "0".repeat(Math.max(0, last.offset().length() - offset.length())) + offset);
        event.set("action", last.json().get("action"));
        event.set("record", own.get(1));
        event.set("changes", own.get(2));
        event.set("unchanged", own.get(3));
        event.set("metadata", metadata);
        return new Message(
                nextReceipt(before.receipt()),
                before.deliveryCount(),
                before.firstDeliveredAt(),
                null,
                new Event(event));
    }

    /** Returns the receipt of the next message in the same run, which is empty if this one belongs to no run. */
    private static String nextReceipt(String receipt) {
        int place = receipt.indexOf('.') + 1;
        return place == 0
                ? ""
                : receipt.substring(0, place) + (Integer.parseInt(receipt, place, receipt.length(), 10) + 1);
    }

    /** Joins consecutive receipts of a run. */
    static List<String> ranges(List<String> receipts) {
        List<String> ranges = new ArrayList<>();
        int from = 0;
        for (int i = 0; i < receipts.size(); i++) {
            String last = receipts.get(i);
            if (i + 1 == receipts.size() || !receipts.get(i + 1).equals(nextReceipt(last))) {
                ranges.add(i == from ? last : receipts.get(from) + "-" + last.substring(last.indexOf('.') + 1));
                from = i + 1;
            }
        }
        return ranges;
    }
}
