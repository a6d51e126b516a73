package dev.penstock.broker.features.groups.api;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.penstock.broker.engine.delivery.ItemOutcome;
import dev.penstock.broker.engine.events.Offsets;
import dev.penstock.broker.features.groups.GroupDescription;
import dev.penstock.broker.features.sources.BackfillService;
import dev.penstock.broker.features.sources.FilterCheck;
import dev.penstock.broker.features.sources.warnings.GroupNeeds;
import dev.penstock.broker.features.sources.warnings.Warning;
import dev.penstock.broker.http.Durations;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.Response;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupName;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyColumns;
import dev.penstock.storage.model.Numbering;
import dev.penstock.storage.model.QueueConfig;
import dev.penstock.storage.model.StartPosition;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.OptionalLong;

/** Groups, and what became of receipts, as JSON. Stateless. */
public final class GroupResponses {

    private GroupResponses() {}

    public static Response json(int status, long logIndex, Json.Writer body) {
        return Response.of(status, Response.JSON, Json.bytes(body)).withLogIndex(logIndex);
    }

    static void writeDescribed(
            JsonGenerator out, GroupDescription described, BackfillService backfills, ActivityMember activity)
            throws IOException {
        GroupState group = described.group();
        out.writeStartObject();
        writeConfiguration(out, group, described.stream(), described.numbering());
        out.writeStringField("delivery", described.delivery().word());
        writeState(out, group);
        if (!described.attributes().isEmpty()) {
            out.writeObjectField("queue_attributes", described.attributes());
        }
        out.writeStringField("floor", Offsets.format(described.numbering().shown(described.lowWatermark())));
        out.writeStringField("scan", Offsets.format(described.numbering().shown(group.readPosition())));
        out.writeNumberField("backlog", described.backlog());
        out.writeNumberField("in_flight", group.leased());
        out.writeNumberField("delayed", group.delayed());
        out.writeNumberField("ready", group.ready());
        out.writeNumberField("parked", group.blocked());
        out.writeNumberField("dying", group.exhausted());
        out.writeNumberField("redriven", group.redriven());
        out.writeNumberField("dead_letters", group.deadLetters());
        OptionalLong oldest = described.oldestDeadLetterWallMillis();
        out.writeStringField(
                "oldest_dead_letter",
                oldest.isPresent() ? Instant.ofEpochMilli(oldest.getAsLong()).toString() : null);
        out.writeNumberField("lost_at_most", group.losses().atMost());
        long lostAt = group.losses().lastWallMillis();
        out.writeStringField(
                "last_lost_at",
                lostAt == 0 ? null : Instant.ofEpochMilli(lostAt).toString());
        GroupNeeds missing = backfills.missing(group, described.stream());
        // A column that is gone fails the filter too, though no event shows it.
        out.writeNumberField(
                "filter_failures",
                described.filterFailures() + missing.columns().size());
        out.writeFieldName("oldest_unsettled_age");
        out.writeNumber(Durations.seconds(described.oldestUnsettledMillis()));
        activity.write(out, group.name());
        writeMissing(out, missing);
        writeWarnings(out, backfills.filterCheck(), group, described.stream());
        out.writeEndObject();
    }

    static void writeMissing(JsonGenerator out, GroupNeeds missing) throws IOException {
        writeTexts(out, "unpublished_tables", missing.tables());
        writeTexts(out, "missing_columns", missing.columns());
    }

    public static void writeWarnings(JsonGenerator out, FilterCheck check, GroupState group, String stream)
            throws IOException {
        writeWarnings(out, check.warnings(group, stream));
    }

    public static void writeWarnings(JsonGenerator out, List<Warning> warnings) throws IOException {
        writeTexts(out, "warnings", Warning.texts(warnings));
        writeTexts(out, "needs_full_identity", Warning.tables(warnings));
    }

    static void writeState(JsonGenerator out, GroupState group) throws IOException {
        out.writeStringField("state", group.paused() ? "paused" : "active");
    }

    static void writeConfiguration(JsonGenerator out, GroupState group, String stream, Numbering numbering)
            throws IOException {
        GroupConfig config = group.config();
        out.writeStringField("name", group.name());
        out.writeStringField("stream", stream);
        out.writeStringField(
                "sqs_queue", GroupName.queueOf(group.name(), config.ordering() == GroupConfig.Ordering.KEY));
        writeStart(out, group.requestedStart(), numbering);
        out.writeStringField("start_offset", Offsets.format(numbering.shown(group.startOffset())));
        GroupMembers.write(out, config);
        out.writeStringField("ordering", word(config.ordering()));
        if (!config.keyColumns().isEmpty()) {
            out.writeObjectFieldStart("key_columns");
            for (var columns : config.keyColumns().entrySet()) {
                writeTexts(out, KeyColumns.shown(columns.getKey()), columns.getValue());
            }
            out.writeEndObject();
        }
        if (config.queue().isPresent()) {
            writeQueue(out, config, config.queue().get());
        }
        out.writeStringField(
                "created_at", Instant.ofEpochMilli(group.createdWallMillis()).toString());
    }

    public static String word(GroupConfig.Ordering ordering) {
        return ordering == GroupConfig.Ordering.KEY ? "key" : "none";
    }

    private static void writeQueue(JsonGenerator out, GroupConfig config, QueueConfig queue) throws IOException {
        out.writeObjectFieldStart("queue");
        out.writeStringField("delay", Durations.format(config.delayMillis()));
        out.writeNumberField("maximum_message_size", queue.maxMessageBytes());
        out.writeStringField("message_retention", Durations.format(queue.retentionMillis()));
        out.writeBooleanField("content_based_deduplication", queue.contentBasedDeduplication());
        out.writeEndObject();
    }

    private static void writeStart(JsonGenerator out, String what, String value) throws IOException {
        out.writeObjectFieldStart("start");
        out.writeStringField(what, value);
        out.writeEndObject();
    }

    private static void writeStart(JsonGenerator out, StartPosition start, Numbering numbering) throws IOException {
        if (start instanceof StartPosition.AtOffset at) {
            writeStart(out, "offset", Offsets.format(numbering.shown(at.offset())));
        } else if (start instanceof StartPosition.AtTime at) {
            writeStart(
                    out,
                    "time",
                    Instant.EPOCH.plus(at.micros(), ChronoUnit.MICROS).toString());
        } else if (start instanceof StartPosition.AtLsn at) {
            writeStart(out, "lsn", at.lsn().toString());
        } else {
            out.writeStringField("start", start instanceof StartPosition.Earliest ? "earliest" : "latest");
        }
    }

    public static void writeTexts(JsonGenerator out, String name, List<String> texts) throws IOException {
        if (!texts.isEmpty()) {
            out.writeArrayFieldStart(name);
            for (String text : texts) {
                out.writeString(text);
            }
            out.writeEndArray();
        }
    }

    static void writeOutcomes(JsonGenerator out, List<ItemOutcome> outcomes) throws IOException {
        out.writeStartArray();
        for (ItemOutcome outcome : outcomes) {
            out.writeStartObject();
            out.writeBooleanField("ok", outcome == ItemOutcome.OK);
            switch (outcome) {
                case OK -> {}
                case LEASE_LOST, PASSED_BY_SEEK, TOO_LONG -> out.writeStringField("error", "LEASE_LOST");
                case SETTLED -> out.writeStringField("error", "SETTLED");
                case INVALID -> out.writeStringField("error", "INVALID_RECEIPT");
            }
            out.writeEndObject();
        }
        out.writeEndArray();
    }
}
