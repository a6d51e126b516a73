package dev.penstock.replicator.envelope;

import dev.penstock.storage.json.JsonString;
import dev.penstock.storage.json.JsonSyntax;
import dev.penstock.storage.json.MalformedJsonException;
import dev.penstock.storage.json.StrictJsonReader;
import java.util.Optional;

/**
 * A logical message, read back from its event.
 *
 * @param content is empty if it was too large for the event
 * @param encoding of content that is not text
 * @param ignoredDelay why the delay of the sender has no effect
 */
public record RenderedMessage(
        String prefix, Optional<JsonString> content, Optional<String> encoding, Optional<String> ignoredDelay) {

    /** @param event JSON that this program has rendered; nothing behind its record is read */
    public static RenderedMessage of(byte[] event) {
        try {
            StrictJsonReader json = new StrictJsonReader(event, 0, event.length);
            for (boolean more = json.begin('{', '}'); more; more = json.next('}')) {
                if (json.name().is("record")) {
                    return ofRecord(json);
                }
                JsonSyntax.skipValue(json);
            }
        } catch (MalformedJsonException e) {
            throw new IllegalStateException("expected the event of a message", e);
        }
        throw new IllegalStateException("expected the event of a message to have a record");
    }

    private static RenderedMessage ofRecord(StrictJsonReader json) {
        String prefix = "";
        Optional<JsonString> content = Optional.empty();
        Optional<String> encoding = Optional.empty();
        Optional<String> ignoredDelay = Optional.empty();
        for (boolean more = json.begin('{', '}'); more; more = json.next('}')) {
            JsonString name = json.name();
            if (name.is("prefix")) {
                prefix = json.string().text();
            } else if (name.is("content")) {
                content = Optional.of(json.string());
            } else if (name.is("encoding")) {
                encoding = Optional.of(json.string().text());
            } else if (name.is(QueueMessage.IGNORED_DELAY)) {
                ignoredDelay = Optional.of(json.string().text());
            } else {
                JsonSyntax.skipValue(json);
            }
        }
        return new RenderedMessage(prefix, content, encoding, ignoredDelay);
    }
}
