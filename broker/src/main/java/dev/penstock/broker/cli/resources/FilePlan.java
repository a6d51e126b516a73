package dev.penstock.broker.cli.resources;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.OldValuesOption;
import dev.penstock.broker.cli.common.Session;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.PenstockException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The plan of a resource file that has no problems, or only such that old values end.
 *
 * @param response the changes, as they are after the steps
 * @param steps what gives the file's consumers the old values that they need; usually nothing
 * @param refusal the message about the file without these steps
 */
record FilePlan(ObjectNode response, List<OldValuesOption.Step> steps, String refusal) {

    /** Fails with all problems of the file. Those that need no cluster are reported even without one. */
    static FilePlan of(Session session, ResourceFile file, boolean prune, List<String> accept) {
        ObjectNode plan;
        try {
            PenstockClient client = session.client();
            // This fails within seconds if there is no node or no leader, whereas a plan would wait for a minute.
            client.json("/v1/groups?limit=1");
            plan = client.resources().accepting(accept).plan(file.document(), prune);
        } catch (PenstockException | CommandFailed noPlan) {
            file.requireValid();
            throw noPlan;
        }
        try {
            file.requireValid(plan);
            return new FilePlan(plan, List.of(), "");
        } catch (CommandFailed refusal) {
            Map<String, List<String>> tables = lackingOldValues(plan);
            if (tables.isEmpty()) {
                throw refusal;
            }
            ObjectNode afterwards =
                    session.client().resources().accepting(accept).planWithOldValues(file.document(), prune);
            file.requireValid(afterwards);
            return new FilePlan(
                    afterwards,
                    OldValuesOption.steps(session, tables, () -> refusal),
                    String.valueOf(refusal.getMessage()));
        }
    }

    /** Returns the tables by their source. */
    private static Map<String, List<String>> lackingOldValues(ObjectNode plan) {
        Map<String, List<String>> tables = new TreeMap<>();
        for (JsonNode problem : plan.path("problems")) {
            String source = problem.path("stream").asText();
            List<String> all = Stream.concat(
                            tables.getOrDefault(source, List.of()).stream(),
                            problem.findValues("needs_full_identity").stream()
                                    .flatMap(JsonNode::valueStream)
                                    .map(JsonNode::asText))
                    .distinct()
                    .toList();
            if (!source.isEmpty() && !all.isEmpty()) {
                tables.put(source, all);
            }
        }
        return tables;
    }

    boolean replaces() {
        return response.path("changes")
                .valueStream()
                .anyMatch(change -> change.path("action").asText().equals("replace"));
    }
}
