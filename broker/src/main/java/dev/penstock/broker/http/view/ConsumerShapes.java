package dev.penstock.broker.http.view;

import static dev.penstock.broker.http.view.Shape.SCALAR;
import static dev.penstock.broker.http.view.Shape.WITHHELD;
import static dev.penstock.broker.http.view.Shape.withhold;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.engine.settings.GroupSettings;
import dev.penstock.broker.engine.settings.Setting;
import dev.penstock.broker.engine.settings.ValueType.Argument;
import dev.penstock.storage.model.ForeignText;
import java.net.URI;
import java.util.Set;
import java.util.stream.Collectors;

/** The safe members of groups, webhooks, sinks and their messages. An expression is not safe, because it can have values of rows. */
final class ConsumerShapes {

    private static final Shape TRANSFORM = Shape.of("format allow_unknown context")
            .with("include exclude mask", Shape.mapOf(SCALAR))
            .with("rename", Shape.mapOf(Shape.mapOf(SCALAR)))
            .without("body");

    private static final Shape CONSUMER = Shape.of(
                    "name stream state ordering backlog in_flight delayed dead_letters backfills needs_full_identity")
            .with("backfill_recipients", ClusterShapes.RECIPIENTS);

    static final Shape GROUP = CONSUMER.with("""
                    sqs_queue delivery start_offset visibility_timeout delay max_deliveries dead_letter_group mode retention
                    created_at unpublished_tables missing_columns warnings floor scan ready parked dying redriven
                    oldest_dead_letter lost_at_most last_lost_at filter_failures oldest_unsettled_age""", SCALAR)
            .with(settingsWithoutText(), SCALAR)
            .with("start", Shape.of("offset time lsn"))
            .with("filter", Shape.of("tables actions").without("where"))
            .with("transform", TRANSFORM)
            .with("key_columns queue_attributes", Shape.mapOf(SCALAR))
            .with("queue", Shape.of("delay maximum_message_size message_retention content_based_deduplication"))
            .with("activity", Shape.of("""
                    since delivered acknowledged redelivered dead acknowledged_per_second last_receive_at waiting_receives"""))
            .edited(ConsumerShapes::withholdAroundExpressions);

    static final Shape WEBHOOK = CONSUMER.with(
                    "url method format envelope timeout batch_size concurrency headers proxy reason failing_since paused_until",
                    SCALAR)
            .with("client_certificate", Shape.of("subject expires_at"))
            .with("transform", TRANSFORM)
            .without("path event_headers warnings secret")
            .edited(ConsumerShapes::withholdAroundExpressions)
            .edited(ConsumerShapes::keepOriginOfUrl);

    static final Shape ATTEMPT = Shape.of("at events delivery_count failed status took")
            .withPartOf("failure", ForeignText::beforeQuote)
            .without("headers body")
            .edited(ConsumerShapes::withholdFailureOfBody);

    static final Shape SINK = CONSUMER.with("type destination failing_since paused_until", SCALAR)
            .with("gap", Shape.of("offset at"))
            .withPartOf("reason failure", ForeignText::knownWords)
            .without("settings transform warnings");

    private static final Shape DELIVERY = Shape.of("""
            state delivery_count first_delivered_at last_delivered_at redriven_from ends_in ends_at dead_letter died_at""");

    static final Shape MESSAGE = DELIVERY.with("offset id table action", SCALAR).without("event reason last_error");

    static final Shape MESSAGES = Shape.of("next")
            .with("messages dead_letters", MESSAGE)
            .with(
                    "parked",
                    Shape.of("table offset id why").with("blocked_by", MESSAGE).without("key_hash event"))
            .edited(ConsumerShapes::withholdKeyInNext);

    private static final Shape VERDICT = DELIVERY.with("group why doubt", SCALAR)
            .with("blocked_by", MESSAGE)
            .with("mismatch", Shape.of("kind detail").without("condition"))
            .without("reason last_error filter_error");

    static final Shape TRACE = Shape.of("id stream offset table action committed_at appended_at log_index next")
            .with("position", Shape.of("epoch commit_lsn commit_ordinal"))
            .with("batch", Shape.of("offset events"))
            .with("counts", Shape.mapOf(SCALAR))
            .with("groups", VERDICT);

    static final Shape MOVE_TASK = Shape.of("""
            TaskHandle Status SourceArn DestinationArn MaxNumberOfMessagesPerSecond ApproximateNumberOfMessagesMoved
            ApproximateNumberOfMessagesToMove FailureReason StartedTimestamp""");

    private ConsumerShapes() {}

    /** A further setting is safe by its type if that has no room for a text. */
    private static String settingsWithoutText() {
        Set<Argument> safe = Set.of(Argument.FLAG, Argument.INTEGER, Argument.DURATION, Argument.WORD);
        return GroupSettings.FURTHER.stream()
                .filter(setting -> safe.contains(setting.type().argument()))
                .map(Setting::name)
                .collect(Collectors.joining(" "));
    }

    /** Warnings quote expressions, and a transform without its body would look like another transform. */
    private static void withholdAroundExpressions(ObjectNode consumer) {
        if (consumer.path("filter") instanceof ObjectNode filter
                && filter.remove(WITHHELD) instanceof ArrayNode names) {
            consumer.withArrayProperty(WITHHELD).addAll(names);
            withhold(consumer, "warnings");
        }
        if (consumer.path("transform").has(WITHHELD)) {
            withhold(consumer, "transform");
            withhold(consumer, "warnings");
        }
    }

    /** The path and query of an endpoint are often its credential. */
    private static void keepOriginOfUrl(ObjectNode webhook) {
        URI url = URI.create(webhook.path("url").asText());
        withhold(webhook, "url");
        webhook.put("url", url.getScheme() + "://" + url.getRawAuthority());
    }

    /** The failure of an attempt that has a status is about the response's body, and may quote it. */
    private static void withholdFailureOfBody(ObjectNode attempt) {
        if (attempt.hasNonNull("status")) {
            withhold(attempt, "failure");
        }
    }

    /** The position after a page of parked keys is the hash of a key, from which a short key can be guessed. */
    private static void withholdKeyInNext(ObjectNode page) {
        if (page.has("parked")) {
            withhold(page, "next");
            page.putNull("next");
        }
    }
}
