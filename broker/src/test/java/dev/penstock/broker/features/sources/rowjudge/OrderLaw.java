package dev.penstock.broker.features.sources.rowjudge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.testkit.Seed;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A consumer with several workers that keeps rows ends equal to the query. Its workers take all messages that the group lets them hold at
 * once, and finish a drawn half of them, the newest first. It finds a row by {@code metadata.key}, and without one by the given columns.
 */
final class OrderLaw {

    private final Api api;
    private final String path;
    private final List<String> columns;
    private final Dice dice;

    /** A table without a key can have a row several times. */
    private final Map<JsonNode, Deque<JsonNode>> kept = new HashMap<>();

    private final Deque<JsonNode> held = new ArrayDeque<>();
    private int mostHeld;

    OrderLaw(Api api, String group, List<String> columns, Dice dice) {
        this.api = api;
        this.path = "groups/" + group;
        this.columns = columns;
        this.dice = dice;
    }

    int mostHeld() {
        return mostHeld;
    }

    /** Works until the group has given it this many more events. */
    void handle(int events) {
        AtomicInteger left = new AtomicInteger(events);
        Api.awaiting(events + " messages of " + path)
                .pollInterval(Duration.ofMillis(1))
                .until(() -> left.addAndGet(-step()) <= 0);
    }

    /** Returns how many messages it has finished. */
    int step() throws IOException {
        JsonNode received;
        do {
            // A longer response could have several events of a row, which one worker would handle in their order.
            received = api.post(path + "/receive", Map.of("max", 1, "visibility_timeout", "10m", "wait", "0s"))
                    .path("messages");
            received.forEach(held::addFirst);
        } while (!received.isEmpty());
        mostHeld = Math.max(mostHeld, held.size());

        List<JsonNode> finished =
                held.stream().filter(_ -> held.size() == 1 || dice.oneIn(2)).toList();
        held.removeAll(finished);
        finished.forEach(message -> apply(message.path("event")));
        if (!finished.isEmpty()) {
            api.post(
                    path + "/ack",
                    Map.of(
                            "receipts",
                            finished.stream()
                                    .map(one -> one.path("receipt").asText())
                                    .toList()));
        }
        return finished.size();
    }

    private void apply(JsonNode event) {
        String action = event.path("action").asText();
        JsonNode record = event.path("record");
        JsonNode key = event.at("/metadata/key").isObject() ? event.at("/metadata/key") : only(record, columns);
        if (action.equals("update") || action.equals("delete")) {
            ObjectNode former = key.deepCopy();
            event.path("changes").forEachEntry((column, old) -> {
                if (former.has(column)) {
                    former.set(column, old);
                }
            });
            kept.getOrDefault(former, new ArrayDeque<>()).poll();
        }
        if (!action.equals("delete")) {
            kept.computeIfAbsent(key, _ -> new ArrayDeque<>()).add(record);
        }
    }

    void forgetRows() {
        kept.clear();
    }

    void requireRows(List<JsonNode> rows, List<String> compared) {
        assertThat(kept.values().stream().flatMap(Deque::stream).map(row -> only(row, compared)))
                .as("the rows of %s, with the seed %d", path, Seed.VALUE)
                .containsExactlyInAnyOrderElementsOf(
                        rows.stream().map(row -> only(row, compared)).toList());
    }

    private static JsonNode only(JsonNode row, List<String> names) {
        return row.<ObjectNode>deepCopy().retain(names);
    }
}
