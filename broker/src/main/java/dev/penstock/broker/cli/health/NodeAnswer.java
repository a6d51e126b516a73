package dev.penstock.broker.cli.health;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.client.Alert;
import dev.penstock.client.ClusterInfo;
import dev.penstock.client.PenstockClient;
import java.util.List;
import java.util.Objects;

/**
 * What the node at one URL says of the cluster.
 *
 * @param json its response to {@code GET /v1/cluster}, with the member {@code alerts}
 */
record NodeAnswer(String url, String json, ClusterInfo cluster, List<Alert> alerts) {

    /** The text, the JSON and the exit code come from the same response, so it is parsed here and not by the client. */
    static final JsonMapper JSON = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    NodeAnswer {
        alerts = List.copyOf(alerts);
    }

    /** Throws {@link PenstockException} or {@link CommandFailed} if there is no usable answer. */
    static NodeAnswer ask(String url, PenstockClient client) {
        String json = client.json("/v1/cluster");
        try {
            ClusterInfo cluster = JSON.readValue(json, ClusterInfo.class);
            JsonNode alerts = JSON.readTree(client.json("/v1/alerts")).path("alerts");
            return new NodeAnswer(
                    url,
                    JSON.readValue(json, ObjectNode.class).set("alerts", alerts).toString(),
                    cluster,
                    JSON.treeToValue(alerts, new TypeReference<List<Alert>>() {}));
        } catch (JsonProcessingException e) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    "what answers at " + url + " is not a Penstock node",
                    "check --url or PENSTOCK_URL");
        }
    }

    record WorkerLag(String kind, String name, double lagSeconds) {}

    /** Returns the figures of the workers, the highest first. */
    List<WorkerLag> workers() throws JsonProcessingException {
        return JSON.treeToValue(JSON.readTree(json).path("workers"), new TypeReference<List<WorkerLag>>() {});
    }

    String name() {
        return cluster.node();
    }

    boolean hasLeader() {
        return cluster.leader() != null;
    }

    long nodesUp() {
        return cluster.nodes().stream()
                .filter(node -> !node.role().equals("down"))
                .count();
    }

    int majority() {
        return cluster.nodes().size() / 2 + 1;
    }

    /** Nodes without a leader may have different terms, and still say the same. */
    boolean agreesWith(NodeAnswer other) {
        return cluster.clusterId().equals(other.cluster.clusterId())
                && Objects.equals(cluster.leader(), other.cluster.leader())
                && (!hasLeader() || cluster.term() == other.cluster.term());
    }
}
