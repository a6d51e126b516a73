package dev.penstock.broker.features.sources.rowjudge;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The source of one story, and the events of rows that were read from its stream. It names no tables. One thread. */
final class Source {
    private static final String MARKER = "judge";

    final String name;
    final List<JsonNode> events = new ArrayList<>();
    private final Api api;
    private String next = "earliest";

    Source(Api api, String name) {
        this.api = api;
        this.name = name;
    }

    void add(Database database) throws IOException {
        api.post("sources", Map.of("name", name, "url", database.url()));
        Api.awaiting("a source that is streaming")
                .until(
                        () -> api.get("sources/" + name),
                        source -> source.path("state").asText().equals("streaming"));
    }

    void post(String route, Map<String, ?> body) throws IOException {
        api.post("sources/" + name + "/" + route, body);
    }

    /** For a request that may be refused. */
    Api.Response ask(String route, Map<String, ?> body) throws IOException {
        return api.send("POST", "sources/" + name + "/" + route, body);
    }

    /** Returns the offset after the last stored event. */
    long end() throws IOException {
        return Long.parseLong(api.get("streams/" + name).path("latest").asText());
    }

    /** Commits a logical message, and reads the stream up to it. */
    void catchUp(Database database) throws SQLException {
        database.execute("select pg_logical_emit_message(true, '" + MARKER + "', '')");
        Api.awaiting("the last commit in the stream").until(this::readsMarker);
    }

    private boolean readsMarker() throws IOException {
        JsonNode page = api.get("streams/" + name + "/events?limit=1000&wait=5s&at=" + next);
        next = page.path("next").asText();
        boolean hasMarker = false;
        for (JsonNode event : page.path("events")) {
            switch (event.path("action").asText()) {
                case "message" ->
                    hasMarker |= event.at("/record/prefix").asText().equals(MARKER);
                case "schema" -> {}
                default -> events.add(event);
            }
        }
        return hasMarker;
    }

    /** The stream cannot be deleted while its groups are still being deleted. */
    void delete() throws IOException {
        api.send("DELETE", "sources/" + name, Map.of());
        Api.awaiting("the deletion of the stream " + name)
                .until(
                        () -> api.send("DELETE", "streams/" + name, Map.of()),
                        response -> response.isSuccess() || response.status() == 404);
    }
}
