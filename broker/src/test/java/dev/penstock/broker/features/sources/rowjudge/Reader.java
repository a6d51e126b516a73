package dev.penstock.broker.features.sources.rowjudge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A group that was created, and what it has got. One thread. */
final class Reader {
    final Wish wish;

    /** In the order of their arrival. */
    final List<JsonNode> messages = new ArrayList<>();

    final List<JsonNode> deadLetters = new ArrayList<>();
    /** Its dead letters, as the key of its consumer has got them. */
    final List<JsonNode> listedByConsumer = new ArrayList<>();

    private final Api api;
    private final String consumerKey;
    private final String path;
    private final long startOffset;
    private final long lastChangeBefore;
    private final Map<String, Object> wait = new HashMap<>(Map.of("timeout", "250ms"));

    Reader(Api api, String consumerKey, Wish wish, JsonNode group, long lastChangeBefore) {
        this.api = api;
        this.consumerKey = consumerKey;
        this.wish = wish;
        this.path = "groups/" + group.path("name").asText();
        this.startOffset = Long.parseLong(group.path("start_offset").asText());
        this.lastChangeBefore = lastChangeBefore;
    }

    /** A reader of the latest offset also gets the earlier changes that the source had not stored yet. */
    boolean beginsBefore(Change change, long offset) {
        return wish.isFromEarliest() || change.number() > lastChangeBefore || offset >= startOffset;
    }

    /** Takes and acknowledges messages until a response has none. */
    void receive() throws IOException {
        List<String> receipts = List.of();
        do {
            JsonNode received = api.post(
                            path + "/receive", Map.of("max", 1000, "visibility_timeout", "10m", "acks", receipts))
                    .path("messages");
            received.forEach(message -> messages.add(message.path("event")));
            receipts = received.valueStream()
                    .map(message -> message.path("receipt").asText())
                    .toList();
        } while (!receipts.isEmpty());
    }

    /** Goes on until Penstock says that the group has finished all commits. */
    void finish() {
        Api.awaiting("the last message of " + wish).until(this::tryToFinish, Api.Response::isSuccess);
    }

    private Api.Response tryToFinish() throws IOException {
        receive();
        takeDeadLetters();
        Api.Response response = api.send("POST", path + "/wait", wait);
        if (response.body().hasNonNull("cursor")) {
            wait.put("cursor", response.body().path("cursor").asText());
        }
        return response;
    }

    /** A wait fails for as long as the group has a dead letter. */
    private void takeDeadLetters() throws IOException {
        JsonNode listed = api.get(path + "/dead-letters?events=true&limit=100").path("dead_letters");
        if (!listed.isEmpty()) {
            listed.forEach(deadLetters::add);
            for (String list : List.of("/dead-letters?", "/messages?state=dead&")) {
                String page = api.getAs(Optional.of(consumerKey), path + list + "events=true&limit=100")
                        .body();
                Api.JSON
                        .readTree(page)
                        .valueStream()
                        .flatMap(JsonNode::valueStream)
                        .forEach(listedByConsumer::add);
            }
            JsonNode deleted = api.delete(path + "/dead-letters?max=" + listed.size());
            assertThat(deleted.path("dropped").asInt()).isEqualTo(listed.size());
        }
    }

    void delete() throws IOException {
        api.delete(path);
    }

    @Override
    public String toString() {
        return wish + ", created after change " + lastChangeBefore;
    }
}
