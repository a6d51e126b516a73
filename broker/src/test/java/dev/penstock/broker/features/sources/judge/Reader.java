package dev.penstock.broker.features.sources.judge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.features.sources.judge.Wish.Kind;
import dev.penstock.testkit.TestEndpoint;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;

/** A group, webhook or mirror of a trial, and what it has got. Documents and timers are read by a group. */
final class Reader implements AutoCloseable {
    final Wish wish;
    final String name;
    private final Api api;
    private final String stream;
    private final TestEndpoint endpoint = new TestEndpoint();
    private final List<JsonNode> received = new CopyOnWriteArrayList<>();
    private final FutureTask<Boolean> consumer = new FutureTask<>(this::consume);
    private volatile boolean isClosed;
    private String lastWait = "{}";

    Reader(Api api, String stream, String name, Wish wish) throws IOException {
        this.api = api;
        this.stream = stream;
        this.name = name;
        this.wish = wish;
    }

    private String table() {
        return switch (wish.kind()) {
            case DOCUMENTS -> "documents." + name;
            case TIMER -> "timers." + name;
            case GROUP, WEBHOOK, MIRROR -> "app.orders";
        };
    }

    void create(Shop shop) throws IOException {
        String named = "{'name':'%s','stream':'%s',".formatted(name, stream);
        // The verdict knows which deletes and updates a condition cannot select.
        String reading = named
                + (wish.condition().filter.isEmpty() ? "" : "'accept':['missing_old_values','missed_events'],")
                + "'mode':'%s','ordering':'%s','filter':{'tables':['%s'],'actions':['%s']%s},"
                        .formatted(
                                wish.mode(),
                                wish.isOrdered() ? "key" : "none",
                                table(),
                                String.join("','", wish.actions()),
                                wish.condition().filter.isEmpty() ? "" : ",'where':'" + wish.condition().filter + "'");
        switch (wish.kind()) {
            case MIRROR ->
                api.post(
                        "sinks",
                        named
                                + "'type':'postgres','database':'%s','mirror':true,'create_tables':true,'target_schema':'app','filter':{'tables':['app.orders']}}"
                                        .formatted(shop.url("copy")));
            case WEBHOOK -> api.post("webhooks", reading + "'batch_size':100,'url':'" + endpoint.url("/") + "'}");
            case GROUP, DOCUMENTS, TIMER -> {
                api.post("groups", reading + "'visibility_timeout':'10s'}");
                new Thread(consumer, name).start();
            }
        }
        if (wish.kind() == Kind.DOCUMENTS) {
            api.post("documents", named + "'root':'app.orders','with':['public.kinds']}");
        } else if (wish.kind() == Kind.TIMER) {
            // The response waits for the timer's start, and so for the pending transactions.
            new Thread(() ->
                            api.send("POST", "timers", named + "'table':'app.orders','due':'due','fire_overdue':true}"))
                    .start();
            await().atMost(Api.TIMEOUT)
                    .until(() -> api.send("GET", "timers/" + name, "").statusCode() == 200);
        }
    }

    /** Creates a group that selects everything, and that no request names. */
    void createAsBystander(String start) throws IOException {
        api.post(
                "groups",
                "{'name':'%s','stream':'%s','start':'%s','visibility_timeout':'10s','filter':{'tables':['app.orders']}}"
                        .formatted(name, stream, start));
        new Thread(consumer, name).start();
    }

    /** A mirror and a timer read the existing rows by themselves. */
    void askForExistingRows() throws IOException {
        if (wish.kind() != Kind.MIRROR && wish.kind() != Kind.TIMER) {
            api.post(
                    "sources/" + stream + "/backfills",
                    "{'table':'%s'%s%s}"
                            .formatted(
                                    table(),
                                    wish.kind() == Kind.DOCUMENTS ? "" : ",'where':'" + Shop.BARRIER + "'",
                                    wish.audience() == Wish.Audience.SHARED
                                            ? ",'accept':['shared_backfill']"
                                            : ",'group':'" + name + "','paced':"
                                                    + (wish.audience() == Wish.Audience.PACED)));
        }
    }

    private boolean consume() throws IOException {
        String path = "groups/" + name;
        while (!isClosed) {
            JsonNode messages =
                    api.post(path + "/receive", "{'max':200,'wait':'2s'}").path("messages");
            if (!messages.isEmpty()) {
                received.addAll(messages.findValues("event"));
                api.post(path + "/ack", "{'receipts':" + messages.findValues("receipt") + "}");
            }
        }
        return true;
    }

    /** Makes the next call of {@link #isDone} ask about all commits until then. */
    void beginWait() {
        lastWait = "{}";
    }

    /** Returns whether Penstock says that the reader has everything. */
    boolean isDone() throws Exception {
        if (consumer.isDone()) {
            consumer.get();
        }
        JsonNode cursor = Api.JSON.readTree(lastWait).findPath("cursor");
        HttpResponse<String> response = api.send(
                "POST",
                "groups/" + name + "/wait",
                "{'timeout':'500ms'" + (cursor.isTextual() ? ",'cursor':" + cursor : "") + "}");
        lastWait = response.body();
        if (response.statusCode() != 200) {
            assertThat(lastWait).contains("WAIT_TIMEOUT");
        }
        return response.statusCode() == 200;
    }

    /** Returns what an operator can see of its read. A mirror also waits for the backfills of all groups. */
    String status() throws IOException {
        String backfills = "sources/" + stream + "/backfills";
        String failure = wish.kind() == Kind.MIRROR
                ? api.get("sinks/" + name).path("failure").toString()
                : "";
        return lastWait
                + failure
                + api.get(
                        switch (wish.kind()) {
                            case GROUP, WEBHOOK -> backfills;
                            case MIRROR ->
                                lastWait.contains("backfill") ? backfills : "sinks/" + name + "/verification";
                            case DOCUMENTS -> "documents/" + name;
                            case TIMER -> "timers/" + name;
                        });
    }

    /** Returns the events in the order of their arrival. */
    List<JsonNode> events() throws IOException {
        List<JsonNode> all = new ArrayList<>(received);
        for (TestEndpoint.Request request : endpoint.requests()) {
            Api.JSON.readTree(request.body()).forEach(all::add);
        }
        return all;
    }

    @Override
    public void close() {
        isClosed = true;
        endpoint.close();
    }
}
