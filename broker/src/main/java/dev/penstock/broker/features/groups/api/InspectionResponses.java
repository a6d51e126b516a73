package dev.penstock.broker.features.groups.api;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.penstock.broker.engine.events.Offsets;
import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.broker.features.deadletters.DeadLetterService.Listed;
import dev.penstock.broker.features.deadletters.DeadLetterService.Page;
import dev.penstock.broker.features.groups.inspect.BlockedReason;
import dev.penstock.broker.features.groups.inspect.GroupInspection.BlockedKeyEvents;
import dev.penstock.broker.features.groups.inspect.GroupInspection.BlockedKeyPage;
import dev.penstock.broker.features.groups.inspect.GroupInspection.Messages;
import dev.penstock.broker.features.groups.inspect.GroupInspection.Place;
import dev.penstock.broker.features.groups.inspect.GroupInspection.Unsettled;
import dev.penstock.broker.features.streams.api.EventPreview;
import dev.penstock.broker.http.Durations;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.Response;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.UnsettledMessage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Messages in flight and blocked, as JSON. Stateless. */
public final class InspectionResponses {

    private static final byte[] CLOSE = {'}'};

    private InspectionResponses() {}

    static Response messages(Messages found, EventPreview preview) {
        List<byte[]> body = new ArrayList<>();
        body.add(ascii("{\"messages\":["));
        for (Unsettled message : found.messages()) {
            addItem(body, preview, message.event(), out -> {
                out.writeStartObject();
                writeUnsettled(out, message, found.wallMillis());
                out.writeEndObject();
            });
        }
        String next = found.next().isPresent() ? Offsets.format(found.next().getAsLong()) : null;
        return respond(body, next, found.logIndex());
    }

    static Response blocked(BlockedKeyPage found, EventPreview preview) {
        List<byte[]> body = new ArrayList<>();
        body.add(ascii("{\"parked\":["));
        for (BlockedKeyEvents waiting : found.keys()) {
            addItem(body, preview, waiting.first(), out -> writeWaiting(out, waiting, found.wallMillis()));
        }
        String next = found.next().map(InspectionResponses::text).orElse(null);
        return respond(body, next, found.logIndex());
    }

    /** @param member the name of the list */
    public static Response deadLetters(Page found, String member, EventPreview preview) {
        List<byte[]> body = new ArrayList<>();
        body.add(ascii("{\"" + member + "\":["));
        for (Listed deadLetter : found.deadLetters()) {
            addItem(body, preview, Optional.of(deadLetter.event()), out -> writeDeadLetter(out, deadLetter));
        }
        String next = found.next().isPresent() ? Offsets.format(found.next().getAsLong()) : null;
        return respond(body, next, found.logIndex());
    }

    public static Response deadLetter(Listed deadLetter, long logIndex, EventPreview preview) {
        List<byte[]> body = new ArrayList<>();
        addItem(body, preview, Optional.of(deadLetter.event()), out -> writeDeadLetter(out, deadLetter));
        return Response.of(200, Response.JSON, body).withLogIndex(logIndex);
    }

    private static void writeDeadLetter(JsonGenerator out, Listed listed) throws IOException {
        DeadLetter deadLetter = listed.deadLetter();
        RenderedEvent event = listed.event();
        out.writeStartObject();
        out.writeStringField("dead_letter", Offsets.format(deadLetter.number()));
        out.writeStringField("offset", Offsets.format(event.offset()));
        out.writeStringField("id", event.ulid());
        out.writeStringField("table", table(event).orElse(null));
        out.writeStringField("action", event.action().word());
        out.writeStringField("state", "dead");
        writeDeath(out, deadLetter);
        writeIfPresent(out, "last_error", listed.lastError());
        out.writeEndObject();
    }

    static void writeDeath(JsonGenerator out, DeadLetter deadLetter) throws IOException {
        out.writeStringField("reason", deadLetter.reason());
        out.writeNumberField("delivery_count", deadLetter.deliveries());
        writeTime(out, "first_delivered_at", deadLetter.firstDeliveredWallMillis());
        writeTime(out, "last_delivered_at", deadLetter.lastDeliveredWallMillis());
        writeTime(out, "died_at", deadLetter.deadLetteredWallMillis());
    }

    private static void writeTime(JsonGenerator out, String name, long wallMillis) throws IOException {
        out.writeStringField(name, Instant.ofEpochMilli(wallMillis).toString());
    }

    private static String text(Place place) {
        return Offsets.format(place.offset()) + "-" + hash(place.key());
    }

    private static String hash(long key) {
        String digits = Long.toHexString(key);
        return "0".repeat(16 - digits.length()) + digits;
    }

    private static void writeWaiting(JsonGenerator out, BlockedKeyEvents waiting, long wallMillis) throws IOException {
        out.writeStartObject();
        out.writeStringField("key_hash", hash(waiting.blocked().key()));
        out.writeStringField("table", waiting.table().orElse(null));
        out.writeStringField("offset", Offsets.format(waiting.blocked().offset()));
        out.writeStringField("id", waiting.first().map(RenderedEvent::ulid).orElse(null));
        out.writeStringField("why", word(waiting.why()));
        if (waiting.blockedBy().isPresent()) {
            out.writeObjectFieldStart("blocked_by");
            writeUnsettled(out, waiting.blockedBy().get(), wallMillis);
            out.writeEndObject();
        }
        out.writeEndObject();
    }

    static void writeUnsettled(JsonGenerator out, Unsettled unsettled, long wallMillis) throws IOException {
        UnsettledMessage message = unsettled.message();
        Optional<RenderedEvent> event = unsettled.event();
        boolean redriven = RedrivenOffset.isRedriven(message.offset());
        long offset = redriven ? event.map(RenderedEvent::offset).orElse(message.offset()) : unsettled.offset();
        out.writeStringField("offset", Offsets.format(offset));
        out.writeStringField("id", event.map(RenderedEvent::ulid).orElse(null));
        out.writeStringField("table", event.flatMap(InspectionResponses::table).orElse(null));
        out.writeStringField("action", event.map(found -> found.action().word()).orElse(null));
        writeDelivery(out, unsettled, wallMillis);
    }

    static void writeDelivery(JsonGenerator out, Unsettled unsettled, long wallMillis) throws IOException {
        UnsettledMessage message = unsettled.message();
        out.writeStringField("state", word(message.state()));
        out.writeNumberField("delivery_count", message.deliveries());
        if (message.firstDeliveredWallMillis() != 0) {
            writeTime(out, "first_delivered_at", message.firstDeliveredWallMillis());
            writeTime(out, "last_delivered_at", message.lastDeliveredWallMillis());
        }
        if (RedrivenOffset.isRedriven(message.offset())) {
            out.writeStringField("redriven_from", Offsets.format(RedrivenOffset.deadLetter(message.offset())));
        }
        if (unsettled.remainingMillis().isPresent()) {
            long remaining = unsettled.remainingMillis().getAsLong();
            out.writeStringField("ends_in", Durations.format(remaining));
            out.writeStringField(
                    "ends_at", Instant.ofEpochMilli(wallMillis + remaining).toString());
        }
        writeIfPresent(out, "last_error", unsettled.lastError());
    }

    static void writeIfPresent(JsonGenerator out, String name, Optional<String> text) throws IOException {
        if (text.isPresent()) {
            out.writeStringField(name, text.get());
        }
    }

    static Optional<String> table(RenderedEvent event) {
        return event.table().isEmpty() ? Optional.empty() : Optional.of(TableName.text(event.schema(), event.table()));
    }

    static String word(UnsettledMessage.State state) {
        return switch (state) {
            case LEASED -> "in_flight";
            case DELAYED -> "delayed";
            case READY -> "ready";
            case EXHAUSTED -> "dying";
        };
    }

    static String word(BlockedReason why) {
        return switch (why) {
            case KEY -> "key";
            case TRUNCATE -> "truncate";
            case TABLE -> "table";
            case OTHER_KEY -> "other_key";
            case NOTHING -> "nothing";
            case UNKNOWN -> "unknown";
        };
    }

    /** The event's bytes go out as they are, unless the preview cuts it. */
    private static void addItem(
            List<byte[]> body, EventPreview preview, Optional<RenderedEvent> event, Json.Writer item) {
        String text = (body.size() > 1 ? "," : "") + new String(Json.bytes(item), StandardCharsets.UTF_8);
        byte[] json = event.map(preview::ofMessage).orElse(new byte[0]);
        if (json.length == 0) {
            body.add(text.getBytes(StandardCharsets.UTF_8));
            return;
        }
        body.add((text.substring(0, text.length() - 1) + ",\"event\":").getBytes(StandardCharsets.UTF_8));
        body.add(json);
        body.add(CLOSE);
    }

    private static Response respond(List<byte[]> body, @Nullable String next, long logIndex) {
        body.add(ascii("],\"next\":" + (next == null ? "null" : "\"" + next + "\"") + "}"));
        return Response.of(200, Response.JSON, body).withLogIndex(logIndex);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
