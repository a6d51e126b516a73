package dev.penstock.sinks.types.queues;

import dev.penstock.base.ports.Risk;
import dev.penstock.expressions.settings.AcceptedRisks;
import dev.penstock.sinks.InvalidEventException;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.TraceHeaders;
import dev.penstock.sinks.types.settings.SinkFields;
import dev.penstock.sinks.types.spi.SinkConfig;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.TableName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Makes the messages of one sink. Pure.
 *
 * @param acceptsDisorder whether the sink has accepted the risk of a destination that does not keep its order
 */
public record QueueMessages(
        String sink,
        Routing routing,
        Map<String, List<String>> keyColumns,
        boolean isOrdered,
        boolean acceptsDisorder,
        boolean isStrict) {

    public static final String ACTION = "penstock-action";

    /** The body of what a test publishes where a server has no other way to tell whether it would take a message. */
    public static final String TEST_BODY = "{\"action\":\"test\"}";

    public static QueueMessages of(SinkConfig config, Routing routing) {
        return new QueueMessages(
                config.name(),
                routing,
                config.group().keyColumns(),
                config.group().ordering() == GroupConfig.Ordering.KEY,
                AcceptedRisks.of(config.group()).contains(Risk.UNORDERED_DESTINATION),
                SinkFields.isStrict(config.group()));
    }

    /** Returns why a FIFO queue may deliver the event out of its order. For a strict sink it throws {@link SinkFailure} instead. */
    Optional<String> disorderOf(SinkEvent event) {
        if (!isOrdered || acceptsDisorder || !MessageOrder.crossesGroups(event, keyColumns)) {
            return Optional.empty();
        }
        String cause = TableName.text(event.schema(), event.table())
                + " had a truncate or a change of a key, which consumers of a FIFO queue can get out of order; ";
        String accept = ", or add unordered_destination to the sink's setting accept";
        if (isStrict) {
            throw new SinkFailure(Outcome.needsRepair(Failure.of(cause
                    + "let them empty the queue, make this change in what they have stored, and run penstock sinks skip"
                    + accept)));
        }
        return Optional.of(cause + "check what they have stored" + accept);
    }

    /** The function throws {@link InvalidEventException}. */
    Function<SinkEvent, QueueMessage> in(SinkBatch batch) {
        // A server that compares ids must swallow neither a replay nor what another sink sends.
        String suffix = "-" + Names.digest(sink + "/" + batch.origin().group() + "/" + batch.generation());
        return event -> new QueueMessage(
                event,
                event.id() + suffix,
                routing.route().apply(event),
                headers(event),
                MessageOrder.of(event, keyColumns));
    }

    /** There must never be more than ten, because SNS discards such a message on its way to a queue. */
    public static Map<String, String> headers(SinkEvent event) {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("penstock-id", event.id());
        headers.put("penstock-offset", Long.toString(event.offset()));
        headers.put(ACTION, event.action().word());
        if (!event.table().isEmpty()) {
            headers.put("penstock-table", Names.ofTable(event.schema(), event.table()));
        }
        headers.putAll(TraceHeaders.of(event.json()));
        return headers;
    }
}
