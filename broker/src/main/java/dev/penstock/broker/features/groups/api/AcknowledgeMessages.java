package dev.penstock.broker.features.groups.api;

import dev.penstock.broker.engine.delivery.ExtensionRule;
import dev.penstock.broker.engine.delivery.ReceiptResults;
import dev.penstock.broker.engine.delivery.ReceiveRequest;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.JsonMembers;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.RouteHandler;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** {@code POST /v1/groups/{group}/ack}, {@code …/nack}, {@code …/release} and {@code …/extend}: one result per receipt, in order. */
public final class AcknowledgeMessages implements RouteHandler {

    /** Limit of one request. A receive returns a tenth of it at most. */
    static final int MAX_RECEIPTS = 10_000;

    private interface Operation {
        CompletableFuture<ReceiptResults> apply(String group, List<String> receipts, long millis, String error);
    }

    private record Time(String member, boolean required) {}

    private final Operation operation;
    private final Time time;
    private final boolean takesError;

    private AcknowledgeMessages(Operation operation, Time time, boolean takesError) {
        this.takesError = takesError;
        this.operation = operation;
        this.time = time;
    }

    public static RouteHandler ack(GroupService groups) {
        return new AcknowledgeMessages(
                (group, receipts, millis, error) -> groups.ack(group, receipts), new Time("", false), false);
    }

    public static RouteHandler nack(GroupService groups) {
        return new AcknowledgeMessages(groups::nack, new Time("delay", false), true);
    }

    public static RouteHandler release(GroupService groups) {
        return new AcknowledgeMessages(
                (group, receipts, millis, error) -> groups.release(group, receipts), new Time("", false), false);
    }

    public static RouteHandler extend(GroupService groups) {
        return new AcknowledgeMessages(
                (group, receipts, millis, error) -> groups.extend(group, receipts, millis, ExtensionRule.GROUP),
                new Time("visibility_timeout", true),
                false);
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        exchange.request().onlyQuery();
        String group = GroupNames.ofGroup(exchange);
        JsonMembers members = JsonMembers.ofBody(exchange.request());
        List<String> receipts = members.texts("receipts", MAX_RECEIPTS);
        OptionalLong millis = time.member().isEmpty()
                ? OptionalLong.empty()
                : members.durationMillis(time.member(), ReceiveRequest.MAX_VISIBILITY_MILLIS);
        String error = takesError ? members.text("error").orElse("") : "";
        members.end();
        if (receipts.isEmpty()) {
            throw HttpFailure.invalid("expected at least one receipt in 'receipts'");
        }
        if (time.required() && millis.isEmpty()) {
            throw HttpFailure.invalid("the member '" + time.member() + "' is missing");
        }
        return operation
                .apply(group, receipts, millis.orElse(0), error)
                .thenApplyAsync(
                        decided -> GroupResponses.json(200, decided.logIndex(), out -> {
                            out.writeStartObject();
                            out.writeFieldName("results");
                            GroupResponses.writeOutcomes(out, decided.results());
                            out.writeEndObject();
                        }),
                        exchange.executor());
    }
}
