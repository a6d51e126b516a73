package dev.penstock.broker.features.sources.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.TestNode;
import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.command.BackfillCommand;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.SourcePosition;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which groups get the rows of a backfill. The test stores their chunks as the replicator does. */
class ExclusiveBackfillApiTest extends OnTestNode {
    private static final String BACKFILLS = "/v1/sources/main/backfills";
    private static final String FOR_MINE = "{'table':'orders','group':'mine'}";

    private SourcePosition last = SourcePosition.ORIGIN;
    private long lsn = 0x1000;

    private JsonNode call(int status, String method, String path, String body) throws IOException {
        var response = client.call(
                method, path, TestNode.ADMIN, body.replace('\'', '"').replace('`', '\''));
        assertThat(response.status()).as(response.text()).isEqualTo(status);
        return Json.trustedObject(response.body());
    }

    private JsonNode post(int status, String path, String body) throws IOException {
        return call(status, "POST", path, body);
    }

    private List<String> received(String group) throws IOException {
        return post(200, "/v1/groups/" + group + "/receive", "{'max':10}").findValuesAsText("note");
    }

    private byte[] row(Action action, String note, int groupId) {
        EventBatch.Builder batch = new EventBatch.Builder("main", "shop", last);
        lsn += 0x100;
        last = new SourcePosition(1, new Lsn(lsn), 0);
        batch.add(new ChangeEvent.Builder(last, action, Events.ORDERS)
                .keyHash(1)
                .key("{\"id\":1}".getBytes(UTF_8))
                .record(("{\"id\":1,\"note\":\"" + note + "\"}").getBytes(UTF_8))
                .build());
        batch.endTransaction(new Lsn(lsn + 8));
        batch.forGroup(groupId);
        return BatchCodec.encode(batch.build());
    }

    private void change(String note) {
        node.stored.append(new Command.Append(1, row(Action.UPDATE, note, 0))).join();
    }

    private void copy(long id, boolean isLast) {
        BackfillState backfill;
        try (MachineView view = node.stored.openView()) {
            backfill = view.backfill(1, id).orElseThrow();
        }
        byte[] rows = row(Action.READ, "copied", backfill.groupId());
        node.stored
                .append(new BackfillCommand.BackfillChunk(1, id, backfill.chunks(), new byte[] {1}, 1, 2, isLast, rows))
                .join();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ",'ordering':'key'", ",'mode':'rows'"})
    void shouldGiveTheRowsToNoOtherGroupAndLetThemSupersedeNothingThere(String settings) throws IOException {
        post(201, "/v1/groups", "{'name':'mine','filter':{'actions':['read']}" + settings + "}");
        post(201, "/v1/groups", "{'name':'other'" + settings + "}");
        change("changed");
        JsonNode started = post(201, BACKFILLS, FOR_MINE);

        copy(1, true);

        assertThat(started.get("group").asText()).isEqualTo("mine");
        assertThat(started.get("recipients")).hasToString("{\"groups\":[\"mine\"],\"webhooks\":[]}");
        assertThat(call(200, "GET", "/v1/groups/other", "").get("backlog").asInt())
                .isEqualTo(1);
        for (int round = 0; round < 2; round++) {
            assertThat(received("mine")).containsExactly("copied");
            assertThat(received("other")).containsExactly("changed");
            post(200, "/v1/groups/mine/seek", "{'to':'earliest'}");
            post(200, "/v1/groups/other/seek", "{'to':'earliest'}");
        }
    }

    @Test
    void shouldShowTheRowsInPlainReadsButNotInLiveStreams() throws IOException {
        post(201, "/v1/groups", "{'name':'mine'}");
        post(201, BACKFILLS, FOR_MINE);
        copy(1, true);
        change("changed");
        node.readsStored = true;
        // The offsets of requests are checked against the fake log.
        node.log.append(2);

        assertThat(call(200, "GET", "/v1/streams/main/events", "").findValuesAsText("note"))
                .containsExactly("copied", "changed");
        for (String query : List.of("?offset=-1", "?offset=-1&tables=public.orders")) {
            assertThat(client.call("GET", "/v1/streams/main" + query, TestNode.ADMIN, "")
                            .text())
                    .contains("changed")
                    .doesNotContain("copied");
        }
    }

    @Test
    void shouldEndWithItsGroupAndGiveNothingToANewOneOfThatName() throws IOException {
        post(201, "/v1/groups", "{'name':'mine'}");
        post(201, BACKFILLS, FOR_MINE);
        copy(1, false);
        assertThat(client.call("DELETE", "/v1/groups/mine", TestNode.ADMIN, "").status())
                .isEqualTo(204);
        post(201, "/v1/groups", "{'name':'mine','start':'earliest'}");

        copy(1, false);
        change("changed");

        assertThat(received("mine")).containsExactly("changed");
        JsonNode ended = call(200, "GET", BACKFILLS + "/1", "");
        assertThat(ended.get("state").asText()).isEqualTo("canceled");
        assertThat(ended.get("group").isNull()).isTrue();
    }

    @Test
    void shouldRunBesideOtherBackfillsOfItsTableAndStartOnce() throws IOException {
        String group = "{'name':'mine','exclusive_backfill':true,'filter':{'tables':['public.orders']}}";
        post(201, "/v1/groups", "{'name':'other'}");

        JsonNode created = post(201, "/v1/groups", group);
        post(201, BACKFILLS, "{'table':'orders','group':'other','where':'id > 5'}");
        post(201, BACKFILLS, "{'table':'orders','accept':['shared_backfill']}");
        post(200, BACKFILLS, FOR_MINE);
        post(409, BACKFILLS, "{'table':'orders','group':'other'}");
        copy(1, true);

        assertThat(created.get("backfill_recipients")).hasToString("{\"groups\":[],\"webhooks\":[]}");
        assertThat(post(200, "/v1/groups", group).get("backfills")).hasToString("[1]");
        assertThat(call(200, "GET", BACKFILLS, "").findValuesAsText("state"))
                .containsExactly("done", "running", "running");
    }

    private List<String> states() throws IOException {
        return call(200, "GET", BACKFILLS, "").findValuesAsText("state");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                FOR_MINE,
                "{'table':'orders','accept':['shared_backfill']}",
                "{'table':'orders','rows_per_second':5,'accept':['shared_backfill']}"
            })
    void shouldBeginAgainForAFilterThatHasPassedOverRows(String request) throws IOException {
        post(201, "/v1/groups", "{'name':'mine','filter':{'where':'record.note == `changed`'}}");
        post(201, BACKFILLS, request);
        copy(1, false);
        change("changed");
        assertThat(received("mine")).containsExactly("changed");
        call(200, "PATCH", "/v1/groups/mine", "{'max_deliveries':7}");
        post(200, BACKFILLS, request);

        call(200, "PATCH", "/v1/groups/mine", "{'filter':{'where':'record.id > 0'}}");
        post(409, BACKFILLS, request.replace("}", ",'where':'id > 5'}"));
        assertThat(states()).containsExactly("running");
        post(201, BACKFILLS, request);

        assertThat(states()).containsExactly("canceled", "running");
    }

    @Test
    void shouldBeginAgainOnlyForANewGroupThatLacksRowsAndKeepOthersWaiting() throws IOException {
        String request = "{'table':'orders','accept':['shared_backfill']}";
        post(201, "/v1/groups", "{'name':'old','filter':{'where':'record.id > 1'}}");
        post(201, BACKFILLS, request);
        copy(1, false);
        JsonNode cursor = post(409, "/v1/groups/old/wait", "{'timeout':0}").get("cursor");
        post(201, "/v1/groups", "{'name':'early','start':'earliest'}");
        post(201, "/v1/groups", "{'name':'audit','start':'latest','filter':{'tables':['audit.*']}}");
        post(200, BACKFILLS, request);

        post(201, "/v1/groups", "{'name':'late','start':'latest'}");
        node.stored.advanceOnly(1);
        post(201, BACKFILLS, request);
        copy(2, false);
        post(200, BACKFILLS, request);

        assertThat(states()).containsExactly("canceled", "running");
        assertThat(received("late")).containsExactly("copied");
        assertThat(post(409, "/v1/groups/old/wait", "{'timeout':'1s','cursor':" + cursor + "}")
                        .toString())
                .contains("backfill 2 of public.orders is running");
    }

    @Test
    void shouldBeginAgainAfterASeekPastRowsThatRetentionHasDeleted() throws IOException {
        post(201, "/v1/groups", "{'name':'mine'}");
        node.stored.advanceOnly(1);
        post(201, BACKFILLS, FOR_MINE);
        copy(1, false);
        post(200, "/v1/groups/mine/seek", "{'to':'latest'}");
        copy(1, false);
        node.stored
                .submit(List.of(
                        new RetentionCommand.SetRetention(1, new Retention(0, 1, 0)), new RetentionCommand.Trim(1, 1)))
                .join();

        post(201, BACKFILLS, FOR_MINE);

        assertThat(states()).containsExactly("canceled", "running");
    }

    @Test
    void shouldGoOnForANewFilterThatStillGetsTheFirstRows() throws IOException {
        post(201, "/v1/groups", "{'name':'mine','filter':{'where':'record.id > 1'}}");
        post(201, BACKFILLS, FOR_MINE);
        copy(1, false);
        assertThat(received("mine")).isEmpty();

        call(200, "PATCH", "/v1/groups/mine", "{'filter':{'where':'record.id > 0'}}");
        post(200, BACKFILLS, FOR_MINE);

        assertThat(received("mine")).containsExactly("copied");
    }

    @Test
    void shouldCopyOnlyWhatTheGroupCanGet() throws IOException {
        post(404, BACKFILLS, FOR_MINE);
        post(201, "/v1/groups", "{'name':'mine','filter':{'tables':['audit.*']}}");

        post(400, BACKFILLS, FOR_MINE);

        assertThat(post(201, BACKFILLS, "{'table':'*.*','group':'mine'}")
                        .get("backfills")
                        .findValuesAsText("table"))
                .containsExactly("audit.log");
    }

    @Test
    void shouldPaceOnlyABackfillThatAsksForItAndHasAGroup() throws IOException {
        post(400, BACKFILLS, "{'table':'orders','paced':true}");
        post(201, "/v1/groups", "{'name':'mine','paced_backfill':true,'filter':{'tables':['public.orders']}}");

        assertThat(call(200, "GET", BACKFILLS + "/1", "").get("reason").asText())
                .startsWith("waits for the consumers of its group");
        assertThat(post(200, BACKFILLS, FOR_MINE).has("paced")).isFalse();
        assertThat(post(200, BACKFILLS, "{'table':'orders','group':'mine','paced':true}")
                        .get("paced")
                        .asBoolean())
                .isTrue();
    }
}
