package dev.penstock.broker.protocols.sqs.operations;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.features.groups.GroupDescription;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.protocols.sqs.SqsFailure;
import dev.penstock.broker.protocols.sqs.SqsFailure.SqsError;
import dev.penstock.broker.protocols.sqs.SqsInput;
import dev.penstock.broker.protocols.sqs.SqsResponses;
import dev.penstock.broker.protocols.sqs.attributes.VerbatimAttributes;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupParts;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/**
 * AddPermission and RemovePermission: statements of the attribute Policy, which like all of it grant nothing here. Of two
 * changes at once one may be lost.
 */
final class QueuePermissions {

    private static final String POLICY = "Policy";
    private static final String STATEMENT = "Statement";
    private static final String SID = "Sid";
    private static final String LABEL = "Label";

    private static final int MAX_ACTIONS = 7;
    private static final Pattern ACCOUNT = Pattern.compile("[0-9]{12}");

    /** What an owner can permit others. */
    private static final Set<String> ACTIONS = Set.of(
            "*",
            "ChangeMessageVisibility",
            "DeleteMessage",
            "GetQueueAttributes",
            "GetQueueUrl",
            "ListDeadLetterSourceQueues",
            "PurgeQueue",
            "ReceiveMessage",
            "SendMessage");

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final Queues queues;
    private final GroupService groups;

    QueuePermissions(Queues queues, GroupService groups) {
        this.queues = queues;
        this.groups = groups;
    }

    CompletableFuture<Response> add(Exchange exchange) {
        SqsInput input = SqsInput.of(exchange);
        return change(exchange, input, (arn, policy) -> add(input, arn, policy.withArray(STATEMENT)));
    }

    CompletableFuture<Response> remove(Exchange exchange) {
        SqsInput input = SqsInput.of(exchange);
        return change(exchange, input, (arn, policy) -> remove(input, policy.withArray(STATEMENT)));
    }

    /** @param change of the policy of the queue with that ARN */
    private CompletableFuture<Response> change(
            Exchange exchange, SqsInput input, BiConsumer<String, ObjectNode> change) {
        return queues.ofUrl(input)
                .thenCompose(queue -> queues.describe(queue).thenCompose(described -> {
                    String arn = queues.arn(queue.name());
                    ObjectNode policy = policyOf(described, arn);
                    change.accept(arn, policy);
                    Map<String, String> wanted = new TreeMap<>(Map.of(POLICY, text(policy)));
                    GroupParts parts = GroupParts.ofAttributes(
                            VerbatimAttributes.takeFrom(wanted, queue.fifo(), described.attributes()));
                    return groups.update(queue.group().name(), new GroupChange.Builder().build(), group -> parts);
                }))
                .thenApply(updated -> SqsResponses.done(exchange, updated.logIndex()));
    }

    /** The queue's policy, with its statements in a list; a new one if it has none. */
    private static ObjectNode policyOf(GroupDescription described, String arn) {
        String stored = described.attributes().getOrDefault(POLICY, "");
        if (stored.isEmpty()) {
            return NODES.objectNode().put("Version", "2008-10-17").put("Id", arn + "/SQSDefaultPolicy");
        }
        ObjectNode policy = Json.object(stored.getBytes(StandardCharsets.UTF_8));
        if (policy.get(STATEMENT) instanceof ObjectNode only) {
            policy.putArray(STATEMENT).add(only);
        }
        return policy;
    }

    private static void add(SqsInput input, String arn, ArrayNode statements) {
        String label = input.requiredText(LABEL);
        ArrayNode accounts = accounts(input.texts("AWSAccountIds"));
        ArrayNode actions = actions(input.texts("Actions"));
        for (JsonNode statement : statements) {
            if (statement.path(SID).asText().equals(label)) {
                throw SqsFailure.invalidValue(label, LABEL, "Already exists.");
            }
        }
        ObjectNode added = statements.addObject().put(SID, label).put("Effect", "Allow");
        added.putObject("Principal").set("AWS", oneOrAll(accounts));
        added.set("Action", oneOrAll(actions));
        added.put("Resource", arn);
    }

    private static JsonNode oneOrAll(ArrayNode values) {
        return values.size() == 1 ? values.get(0) : values;
    }

    private static ArrayNode accounts(List<String> ids) {
        if (ids.isEmpty() || !ids.stream().allMatch(id -> ACCOUNT.matcher(id).matches())) {
            throw SqsFailure.invalidValue(ids.toString(), "PrincipalId", "Unable to verify.");
        }
        ArrayNode accounts = NODES.arrayNode();
        ids.forEach(id -> accounts.add("arn:aws:iam::" + id + ":root"));
        return accounts;
    }

    private static ArrayNode actions(List<String> names) {
        if (names.isEmpty()) {
            throw SqsFailure.missing("Actions");
        }
        if (names.size() > MAX_ACTIONS) {
            throw new SqsFailure(
                    SqsError.OVER_LIMIT, names.size() + " Actions were found, maximum allowed is " + MAX_ACTIONS + ".");
        }
        ArrayNode actions = NODES.arrayNode();
        for (String name : names) {
            if (!ACTIONS.contains(name)) {
                throw SqsFailure.invalidValue(
                        "SQS:" + name, "ActionName", "Only the queue owner is allowed to invoke this action.");
            }
            actions.add("SQS:" + name);
        }
        return actions;
    }

    private static void remove(SqsInput input, ArrayNode statements) {
        String label = input.requiredText(LABEL);
        int before = statements.size();
        statements.removeIf(statement -> statement.path(SID).asText().equals(label));
        if (statements.size() == before) {
            throw SqsFailure.invalidValue(label, LABEL, "can't find label.");
        }
    }

    /** Without its last statement the policy goes too. */
    private static String text(ObjectNode policy) {
        return policy.withArray(STATEMENT).isEmpty()
                ? ""
                : new String(Json.bytes(out -> out.writeTree(policy)), StandardCharsets.UTF_8);
    }
}
