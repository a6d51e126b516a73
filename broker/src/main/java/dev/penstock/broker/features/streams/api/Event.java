package dev.penstock.broker.features.streams.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codec;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Schemas;
import dev.penstock.broker.http.bind.Words;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.Lsn;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Describes an event to clients. The engine's {@code EventRenderer} writes it without creating this record. */
@Doc("A change of a row, or another entry of a stream.")
public record Event(
        @Doc("A ULID. As a UUID it is the MessageId in SQS.")
        String id,

        @As(Codecs.Offset.class) long offset,
        Action action,

        @Doc(
                "The published columns of the row. A delete has only those of the replica identity, and a truncate has null. A message has `prefix`, `content` and `transactional`, and `malformed_envelope` or `ignored_delay` if its options have no effect. A gap has `from_lsn`, `to_lsn` and `reason`, and `incomplete` with `first_offset` and `last_offset` if it cuts off a transaction. The action `schema` has `version`, `columns`, `key`, `replica_identity` and `changes`.")
        @Nullable
        ObjectNode record,

        @Doc("The old values of changed columns, where they are known.")
        ObjectNode changes,

        @Doc("The TOAST columns that did not change. The record has the exact value of such a column, or lacks it.")
        List<String> unchanged,

        EventMetadata metadata,
        Optional<PreviewCut> cut,

        @Doc("Only in a search, if its expression has failed on the event.")
        Optional<String> filterError,

        Optional<TransformError> error) {

    record EventMetadata(
            String stream,
            String database,
            @Nullable String schema,
            @Nullable String table,

            @Doc(
                    "The primary key of the new row, or of a deleted row. Unless the replica identity is the default, its columns come from the catalog, so an older change can have those of a newer primary key.")
            @Nullable
            ObjectNode key,

            Lsn commitLsn,
            long commitOrdinal,
            Instant commitTimestamp,
            @Nullable Long xid,

            @Doc("The columns whose value is the text of Postgres, because it could not be read as its type.")
            Optional<List<String>> unparsed,

            @Doc("The changed columns whose old value is not in `changes`, because the event would exceed 16 MiB.")
            Optional<List<String>> changesOmitted,

            @Doc(
                    "The changed columns whose old value is not in `changes`, because the reader's filter did not select the old row.")
            Optional<List<String>> changesWithheld,

            @Doc("The values that the event lacks, because it would exceed 16 MiB with them.")
            Optional<OmittedValues> omitted,

            @Doc("The columns of `unchanged` whose values the source could not read from the table.")
            Optional<List<String>> unread,

            @Doc("The later change of the row because of which the event lacks the values of `unread`.")
            Optional<SupersedingChange> supersededBy,

            @Doc(
                    "Whether Postgres has sent the whole old row of an update, or only its replica identity. Only an update of a partition that is published under the name of its root has it, and only if the partition or the root has REPLICA IDENTITY FULL.")
            @Words({"full", "key"})
            Optional<String> oldRow,

            @Doc("What the application has said about the transaction.")
            Optional<ObjectNode> context,

            @Doc("Why the context of the transaction could not be used.")
            Optional<String> contextError) {}

    @Doc("An update, a delete or a truncate, which can be in the same transaction.")
    record SupersedingChange(Action action, Lsn commitLsn) {}

    @Doc("For each column, the size of its value in bytes of Postgres' text.")
    record OmittedValues(Map<String, Long> record, Map<String, Long> changes) {}

    @Doc("Only in a preview that differs from the event. Each value that was cut is a string that ends in `…`.")
    record PreviewCut(@Doc("The size of the whole event.") int bytes, List<String> columns) {}

    @Doc(
            "Only if a reader's filter or transform has failed on the event. The action is then `error`, and the record is null.")
    record TransformError(
            @Words({"TRANSFORM_FAILED", "FILTER_FAILED"}) String code, String detail) {}

    /** The codec of an event in whose place a transform may put any JSON value. It also stands for a whole body. */
    @As(OrMessage.class)
    public static final class OrMessage implements Codec<JsonSlice> {
        @Override
        public ObjectNode schema(Schemas schemas) {
            return schemas.orTransformed("EventOrMessage", Event.class);
        }
    }
}
