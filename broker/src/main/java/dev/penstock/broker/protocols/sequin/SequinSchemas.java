package dev.penstock.broker.protocols.sequin;

import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codec;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Range;
import dev.penstock.broker.http.bind.Schemas;
import dev.penstock.storage.model.Action;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Describes Sequin's JSON. The handlers read and write it themselves, because it has Sequin's rules and error messages. */
final class SequinSchemas {

    static final String BATCH =
            "The most messages, from 1 (the default) to 1000. A response has at most 4 MiB of events, or a single larger one.";
    static final String OLD_BATCH = "The old name of `max_batch_size`. If both are given, this one is used.";
    static final String WAIT =
            "The longest wait for a message, from 0 (the default) to 5 minutes, in milliseconds or as `500ms`, `60s`, `5m`.";

    private SequinSchemas() {}

    record ReceiveQuery(
            @Doc(BATCH) Optional<Integer> maxBatchSize,
            @Doc(OLD_BATCH) Optional<Integer> batchSize,
            @Doc(WAIT) Optional<String> waitFor) {}

    record SequinReceiveRequest(
            @Doc(BATCH) @As(TextOrNumber.class) Optional<String> maxBatchSize,
            @Doc(OLD_BATCH) @As(TextOrNumber.class) Optional<String> batchSize,
            @Doc(WAIT) @As(TextOrNumber.class) Optional<String> waitFor) {}

    record SequinAckIds(@Range(min = 1, max = 10_000) List<String> ackIds) {}

    record SequinSettled(boolean success) {}

    record SequinProblem(String summary) {}

    record SequinReceived(List<SequinDelivery> data) {}

    record SequinDelivery(
            @Doc("The receipt of this lease.") String ackId,
            @As(MessageOrTransformed.class) JsonNode data) {}

    @JsonTypeName("SequinMessage")
    record Message(
            @Nullable ObjectNode record,
            @Doc("The old values of an update.") @Nullable ObjectNode changes,
            Action action,
            SequinMetadata metadata) {}

    record SequinMetadata(
            @Nullable String tableSchema,
            @Nullable String tableName,
            Instant commitTimestamp,
            long commitLsn,
            long commitIdx,
            String databaseName,
            List<String> recordPks,

            @Doc("Base64 of `commit_lsn:commit_idx`, or of the event's id where that pair may not be unique.")
            String idempotencyKey,

            @Doc("The context of the transaction.") @Nullable
            ObjectNode transactionAnnotations,

            @Doc("Always null.") @Nullable ObjectNode enrichment,
            SequinConsumer consumer,
            SequinDatabase database,
            SequinExtras penstock) {}

    @Doc("Its id, like that of the database, is made from the name and never changes.")
    record SequinConsumer(String id, String name, ObjectNode annotations) {}

    record SequinDatabase(
            String id,
            String name,
            ObjectNode annotations,
            String database,
            @Nullable String hostname) {}

    @Doc("The members that Sequin does not have.")
    record SequinExtras(
            String id,
            @As(Codecs.Offset.class) long offset,
            @Nullable Long xid,
            List<String> unchanged,
            int deliveryCount,

            @Doc("True if a replay has sent the message, and otherwise not present.")
            Optional<Boolean> replay,

            @Doc("It is never present, because an event on which the filter fails becomes a dead letter.")
            Optional<String> filterError) {}

    static final class MessageOrTransformed implements Codec<JsonNode> {
        @Override
        public ObjectNode schema(Schemas schemas) {
            return schemas.orTransformed("SequinData", Message.class);
        }
    }

    static final class TextOrNumber implements Codec<String> {
        @Override
        public ObjectNode schema(Schemas schemas) {
            return schemas.textOr("integer", "SequinNumber", "A number, or a string.");
        }
    }
}
