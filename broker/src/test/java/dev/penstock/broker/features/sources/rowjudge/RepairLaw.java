package dev.penstock.broker.features.sources.rowjudge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.client.Event;
import dev.penstock.client.ExactlyOnce;
import dev.penstock.client.Message;
import dev.penstock.client.MessageHandler;
import dev.penstock.client.Replays;
import dev.penstock.testkit.Seed;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A consumer whose handler has rejected events for a while ends equal to the query after a repair. The handler keeps the rows of one table and
 * sends a mail for each event, in one of the two ways that the manual advises.
 */
final class RepairLaw {
    private static final Pattern COMMAND = Pattern.compile("`penstock ([^`]*)`");

    final String group;

    /** The ids of the events for which it has sent a mail, once for each mail. */
    final List<String> mails = new ArrayList<>();

    private final Api api;
    private final boolean appends;
    private final MessageHandler handler;
    private final Map<Object, JsonNode> rows = new LinkedHashMap<>();
    private Set<String> rejected = Set.of();
    private int settled;

    /** It skips only the mail of a known id, and writes the row at each delivery. An appended row has the id of its event as its key. */
    RepairLaw(Api api, String group, boolean appends) {
        this.api = api;
        this.group = group;
        this.appends = appends;
        Set<String> known = new HashSet<>();
        this.handler = message -> {
            write(message.event(), message.event().id(), List.of("id"));
            if (known.add(message.event().id())) {
                mails.add(message.event().id());
            }
        };
    }

    /** It leaves all repetitions to the client, and like the client it finds a row without a key by all its values. */
    RepairLaw(Api api, String group, boolean appends, ExactlyOnce once) {
        this.api = api;
        this.group = group;
        this.appends = appends;
        this.handler = once.handler((message, _) -> {
            write(message.event(), new Object(), message.event().key().isObject() ? List.of("id") : List.of("id", "n"));
            mails.add(message.event().id());
        });
    }

    private void write(Event event, Object keyIfAppended, List<String> columns) {
        if (event.action().equals("truncate")) {
            rows.clear();
        } else if (appends) {
            rows.put(keyIfAppended, event.row());
        } else {
            ObjectNode old = event.row().deepCopy();
            event.changes().forEachEntry(old::set);
            rows.remove(old.retain(columns));
            if (!event.action().equals("delete")) {
                rows.put(event.row().<ObjectNode>deepCopy().retain(columns), event.row());
            }
        }
    }

    /** Handles this many messages, and rejects those with these ids. */
    void handle(int messages, Set<String> faulty) {
        int end = settled + messages;
        rejected = faulty;
        handleUntil(() -> settled >= end);
        rejected = Set.of();
    }

    /** Begins a replay, and handles its messages. */
    void replay(Map<String, ?> request) throws IOException {
        api.post("groups/" + group + "/replays", request);
        handleUntil(() -> api.get("groups/" + group + "/replays")
                .at("/replays/0/state")
                .asText()
                .equals("done"));
    }

    /** Handles one message, and leaves the others. */
    void handleOne() {
        int end = settled + 1;
        handleUntil(1, () -> settled >= end);
    }

    /** Handles all that the group and its replay have. */
    void drain() {
        handleUntil(() -> !isReplaying() && isIdle());
    }

    private boolean isIdle() throws IOException {
        JsonNode counts = api.get("groups/" + group);
        return Stream.of("backlog", "ready", "delayed", "in_flight")
                .allMatch(name -> counts.required(name).asLong() == 0);
    }

    private boolean isReplaying() {
        return api.cluster().client().replays(group).list().stream().anyMatch(Replays.Replay::active);
    }

    /** Runs the first command that a response names, if there is one, as a person who pastes it. */
    void follow(JsonNode advice, Path home) {
        Matcher command = COMMAND.matcher(advice.toString());
        if (command.find()) {
            Map<String, String> variables = Map.of(
                    "PENSTOCK_URL",
                    api.cluster().uri(0, "").toString(),
                    "PENSTOCK_TOKEN",
                    api.cluster().token());
            // The handler runs on this thread, so the command must not wait for it.
            CliRun run =
                    CliRun.of(new CliEnvironment(variables, home), (command.group(1) + " --no-wait").split(" ", -1));
            assertThat(run.exitCode()).as("%s: %s", command.group(), run).isZero();
        }
        drain();
    }

    private void handleUntil(Callable<Boolean> isDone) {
        handleUntil(100, isDone);
    }

    private void handleUntil(int max, Callable<Boolean> isDone) {
        Api.awaiting("the messages of " + group)
                .pollInterval(Duration.ofMillis(1))
                .until(() -> {
                    JsonNode received = api.post(
                            "groups/" + group + "/receive",
                            Map.of("max", max, "visibility_timeout", "10m", "wait", "0s"));
                    for (JsonNode message : received.path("messages")) {
                        settle(message);
                    }
                    return isDone.call();
                });
    }

    private void settle(JsonNode message) throws Exception {
        Event event = new Event((ObjectNode) message.path("event"));
        String receipt = message.path("receipt").asText();
        boolean fails = rejected.contains(event.id());
        if (!fails) {
            handler.handle(new Message(
                    receipt,
                    1,
                    Instant.EPOCH,
                    null,
                    event,
                    message.path("replay").asBoolean()));
        }
        api.post("groups/" + group + (fails ? "/reject" : "/ack"), Map.of("receipts", List.of(receipt)));
        settled++;
    }

    void requireRows(List<JsonNode> expected) {
        assertThat(rows.values().stream().map(RepairLaw::text))
                .as("the rows of %s, with the seed %d", group, Seed.VALUE)
                .containsExactlyInAnyOrderElementsOf(
                        expected.stream().map(RepairLaw::text).toList());
    }

    private static String text(JsonNode row) {
        return row.path("id") + ":" + row.path("n");
    }
}
