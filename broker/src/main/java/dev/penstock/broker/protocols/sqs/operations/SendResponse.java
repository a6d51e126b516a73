package dev.penstock.broker.protocols.sqs.operations;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.io.SerializedString;
import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.protocols.sqs.MessageAttributes;
import dev.penstock.broker.protocols.sqs.send.SendService.Sent;
import dev.penstock.storage.codec.Digests;
import java.io.IOException;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * The response for one sent message.
 *
 * @param id of the message that consumers receive
 * @param offset of that message in the log; empty if it was not there in time
 */
record SendResponse(SentMessage message, String id, boolean fifo, OptionalLong offset) {

    private static final int SEQUENCE_DIGITS = 20;
    private static final SerializedString MESSAGE_ID = new SerializedString("MessageId");
    private static final SerializedString MD5_OF_BODY = new SerializedString("MD5OfMessageBody");

    /**
     * @param ownId with which the message went out
     * @param i its place among those that were sent with it
     */
    static SendResponse of(SentMessage message, UUID ownId, boolean fifo, Sent sent, int i) {
        RenderedEvent original = sent.originals().get(i);
        if (original != null) {
            return new SendResponse(message, ReceivedMessage.idOf(original), fifo, OptionalLong.of(original.offset()));
        }
        OptionalLong offset =
                i < sent.offsets().size() ? OptionalLong.of(sent.offsets().get(i)) : OptionalLong.empty();
        return new SendResponse(message, ownId.toString(), fifo, offset);
    }

    /** The members, into an object that is open. */
    void write(JsonGenerator out) throws IOException {
        Json.writePlain(out, MESSAGE_ID, id);
        Json.writePlain(out, MD5_OF_BODY, Digests.md5Hex(message.body()));
        if (!message.attributes().isEmpty()) {
            out.writeStringField("MD5OfMessageAttributes", MessageAttributes.md5(message.attributes()));
        }
        if (!message.system().isEmpty()) {
            out.writeStringField("MD5OfMessageSystemAttributes", MessageAttributes.md5(message.system()));
        }
        if (fifo && offset.isPresent()) {
            out.writeStringField("SequenceNumber", sequenceNumber(offset.getAsLong()));
        }
    }

    /** Rising, and of one width: clients compare it as text. */
    static String sequenceNumber(long offset) {
        String digits = Long.toString(offset);
        return "0".repeat(SEQUENCE_DIGITS - digits.length()) + digits;
    }
}
