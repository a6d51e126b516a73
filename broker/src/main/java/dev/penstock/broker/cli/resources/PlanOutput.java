package dev.penstock.broker.cli.resources;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.cli.common.Failures;
import dev.penstock.broker.cli.common.Lines;
import dev.penstock.broker.cli.common.Session;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints the plan of a file. Values from references are not shown, because a URL can be a secret too. */
record PlanOutput(Session session, ResourceFile file) {

    private static final Map<String, String> SIGNS =
            Map.of("create", "+", "update", "~", "replace", "!", "delete", "-");

    /** @param outcome what has become of the changes, such as {@code planned} */
    void print(ObjectNode response, String outcome) {
        ObjectNode plan = withoutReferencedValues(response);
        plan.path("warnings").forEach(warning -> Failures.print(session.err(), "warning: " + file.locate(warning), ""));
        if (session.isJson()) {
            session.out().println(plan);
            return;
        }
        plan.path("changes").forEach(this::printChange);
        plan.path("unlisted")
                .forEach(resource -> line("  ", resource.asText() + " is not in the file; --prune deletes it"));
        int count = plan.path("changes").size();
        line("", count == 0 ? "No changes." : count + (count == 1 ? " change " : " changes ") + outcome + ".");
    }

    private ObjectNode withoutReferencedValues(ObjectNode response) {
        ObjectNode plan = response.deepCopy();
        for (JsonNode change : plan.path("changes")) {
            for (JsonNode member : change.path("members")) {
                if (file.referenceAt(change.path("key").asText() + "."
                                + member.path("name").asText())
                        .isPresent()) {
                    Stream.of("secret", "from", "to")
                            .filter(member::has)
                            .forEach(name -> ((ObjectNode) member).put(name, true));
                }
            }
        }
        return plan;
    }

    private void printChange(JsonNode change) {
        String action = change.path("action").asText();
        line(
                SIGNS.getOrDefault(action, "?") + " ",
                action + " " + change.path("kind").asText() + " "
                        + change.path("name").asText());
        for (JsonNode member : change.path("members")) {
            line(
                    "    ",
                    member.path("name").asText() + ": "
                            + (action.equals("create") ? "" : value(member, "from") + " -> ") + value(member, "to"));
        }
        change.path("effects").forEach(effect -> line("    ", effect.asText()));
    }

    private static String value(JsonNode member, String side) {
        JsonNode value = member.path(side);
        if (value.isMissingNode() || (value.isObject() && value.isEmpty())) {
            return "(none)";
        }
        if (member.path("secret").asBoolean()) {
            return value.propertyStream().map(part -> part.getKey() + " ").collect(Collectors.joining()) + "(hidden)";
        }
        return value.asText().isEmpty() ? value.toString() : value.asText();
    }

    private void line(String start, String text) {
        Lines.wrapped(start, text.replaceAll("\\p{Cc}", " "), start.length() + 2)
                .forEach(session.out()::println);
    }
}
