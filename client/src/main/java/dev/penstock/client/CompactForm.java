package dev.penstock.client;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads messages and writes receipts in the form of docs/internals/compact-form.md. Stateless. */
final class CompactForm extends JsonDeserializer<List<Message>> {

    @Override
    public List<Message> deserialize(JsonParser parser, DeserializationContext context) throws IOException {
        JsonDeserializer<Object> whole = context.findRootValueDeserializer(context.constructType(Message.class));
        JsonDeserializer<Object> tree = context.findRootValueDeserializer(context.constructType(JsonNode.class));
        List<Message> messages = new ArrayList<>();
        parser.nextToken();
        while (!parser.hasToken(JsonToken.END_ARRAY)) {
            Message first = (Message) whole.deserialize(parser, context);
            messages.add(first);
            if (parser.nextToken() != JsonToken.START_ARRAY) {
                continue;
            }
            AbbreviatedEvent event = AbbreviatedEvent.of(first.event());
            String run = runOf(first.receipt());
            int place = placeOf(first.receipt(), run);
            do {
                event = event.next((JsonNode) tree.deserialize(parser, context));
                place++;
                messages.add(new Message(
                        run + place,
                        first.deliveryCount(),
                        first.firstDeliveredAt(),
                        null,
                        event.event(),
                        first.replay()));
            } while (parser.nextToken() == JsonToken.START_ARRAY);
        }
        return messages;
    }

    /** Returns the receipt without its place, or an empty text if it belongs to no run. */
    private static String runOf(String receipt) {
        return receipt.substring(0, receipt.indexOf('.') + 1);
    }

    private static int placeOf(String receipt, String run) {
        return Integer.parseInt(receipt, run.length(), receipt.length(), 10);
    }

    /** Joins the receipts of each run, in whatever order their handlers have ended. */
    static List<String> ranges(List<String> receipts) {
        List<String> ranges = new ArrayList<>();
        Map<String, BitSet> placesOfRun = new LinkedHashMap<>();
        String run = "";
        for (String receipt : receipts) {
            run = !run.isEmpty() && receipt.startsWith(run) ? run : runOf(receipt);
            if (run.isEmpty()) {
                ranges.add(receipt);
            } else {
                placesOfRun.computeIfAbsent(run, first -> new BitSet()).set(placeOf(receipt, run));
            }
        }
        placesOfRun.forEach((prefix, places) -> {
            for (int first = places.nextSetBit(0); first >= 0; ) {
                int last = places.nextClearBit(first) - 1;
                ranges.add(first == last ? prefix + first : prefix + first + "-" + last);
                first = places.nextSetBit(last + 1);
            }
        });
        return ranges;
    }
}
