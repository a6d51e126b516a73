package dev.penstock.broker.node.api;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.node.api.ApiDocument.Operation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** A line of {@code api-examples.txt}: a request, and the status that it gets. */
public record Example(Operation operation, String name, int status, String target, String body) {

    /** The types of responses that do not end. */
    static final Set<String> LIVE = Set.of("text/event-stream", "application/x-ndjson");

    public static List<Example> all(ApiDocument document) throws IOException {
        Map<String, Operation> byId =
                document.operations().stream().collect(Collectors.toMap(Operation::id, one -> one));
        return Files.readAllLines(Path.of("src/test/resources/api-examples.txt")).stream()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(line -> (line + " ").split(" ", 5))
                .map(words -> new Example(
                        Objects.requireNonNull(byId.get(words[0]), "no operation has the id " + words[0]),
                        words[1],
                        Integer.parseInt(words[2]),
                        words[3],
                        words[4].strip()))
                .toList();
    }

    /** Returns the same request without a key, and with a stranger's, as far as the operation refuses these. */
    List<Example> denied() {
        JsonNode security = operation.node().get("security");
        List<Example> denied = new ArrayList<>();
        if (!security.isEmpty()) {
            denied.add(new Example(operation, "no_key", 401, target, body));
            if (!security.toString().contains("\"send\"")) {
                denied.add(new Example(operation, "no_scope", 403, target, body));
            }
        }
        return denied;
    }

    @Override
    public String toString() {
        return operation + " " + name + " -> " + status;
    }
}
