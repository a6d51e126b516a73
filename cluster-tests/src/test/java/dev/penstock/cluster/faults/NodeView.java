package dev.penstock.cluster.faults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.PenstockException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What one node says is wrong with the cluster.
 *
 * @param alerts those of the severities warning and critical
 * @param failure why the node said nothing; empty if it responded
 */
record NodeView(List<Alert> alerts, Optional<String> failure) {
    private static final ObjectMapper JSON = new ObjectMapper();

    record Alert(String code, String subjectKind, String subject, String summary) {
        @Override
        public String toString() {
            return code + " " + subject + " (" + summary + ")";
        }
    }

    static NodeView ask(PenstockClient node) {
        try {
            List<Alert> alerts = new ArrayList<>();
            for (JsonNode alert : JSON.readTree(node.json("/v1/alerts")).required("alerts")) {
                if (!alert.required("severity").asText().equals("info")) {
                    alerts.add(new Alert(
                            alert.required("code").asText(),
                            alert.required("subject_kind").asText(),
                            alert.required("subject").asText(),
                            alert.required("summary").asText()));
                }
            }
            return new NodeView(alerts, Optional.empty());
        } catch (PenstockException | IOException e) {
            return new NodeView(List.of(), Optional.of(String.valueOf(e.getMessage())));
        }
    }

    boolean isContent() {
        return failure.isEmpty() && alerts.isEmpty();
    }

    @Override
    public String toString() {
        return failure.orElseGet(() -> alerts.isEmpty() ? "that all is well" : alerts.toString());
    }
}
