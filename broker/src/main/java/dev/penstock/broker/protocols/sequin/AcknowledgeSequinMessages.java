package dev.penstock.broker.protocols.sequin;

import dev.penstock.broker.engine.delivery.ReceiptResults;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.RouteHandler;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * {@code POST …/ack} and {@code …/nack}. Always a success, as with Sequin: its clients take anything else for a failure
 * of the whole batch. An id whose lease is lost has no effect, so that nobody acknowledges or releases another
 * consumer's message.
 */
final class AcknowledgeSequinMessages implements RouteHandler {

    private static final byte[] SUCCESS = "{\"success\":true}".getBytes(StandardCharsets.US_ASCII);

    private interface Operation {
        CompletableFuture<ReceiptResults> apply(String group, List<String> receipts);
    }

    private final Operation operation;

    private AcknowledgeSequinMessages(Operation operation) {
        this.operation = operation;
    }

    static RouteHandler ack(GroupService groups) {
        return new AcknowledgeSequinMessages(groups::ack);
    }

    static RouteHandler nack(GroupService groups) {
        return new AcknowledgeSequinMessages((group, receipts) -> groups.nack(group, receipts, 0));
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        String group = SequinParameters.group(exchange);
        List<String> receipts = SequinParameters.of(exchange).ackIds();
        return operation
                .apply(group, receipts)
                .thenApply(decided -> Response.of(200, Response.JSON, SUCCESS).withLogIndex(decided.logIndex()));
    }
}
