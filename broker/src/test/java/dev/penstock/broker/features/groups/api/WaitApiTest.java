package dev.penstock.broker.features.groups.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.SourceCommits;
import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.settings.GroupEnd;
import dev.penstock.broker.engine.tasks.LeaderSteps;
import dev.penstock.broker.features.groups.ServedGroups;
import dev.penstock.broker.features.groups.waits.GroupWaits;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.TaggedFields;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Waits over the wire, on a log in memory. */
class WaitApiTest extends OnTestNode {

    private JsonNode post(int status, String path, String body) throws IOException {
        RawClient.RawResponse response = client.call("POST", path, TestNode.ADMIN, body.replace('\'', '"'));
        assertThat(response.status()).as(response.text()).isEqualTo(status);
        return Json.trustedObject(response.body());
    }

    private void create(String name, String settings) throws IOException {
        post(201, "/v1/groups", "{'name':'" + name + "'" + settings + "}");
    }

    /** Returns what a wait without any time finds. */
    private String check(String group) {
        return node.waits
                .await(group, 0)
                .thenApply(result -> result instanceof GroupWaits.TimedOut late ? late.reason() : "finished")
                .exceptionally(failure -> CommandExecutor.refusalOf(failure).code() + ": "
                        + failure.getCause().getMessage())
                .join();
    }

    private void finish(String group, int count) {
        node.groups
                .service
                .ack(group, ServedGroups.receipts(node.groups.receive(group, count)))
                .join();
    }

    @Test
    void shouldNameTheFirstUnfinishedEventUntilAllAreAcknowledged() throws IOException {
        create("x", "");
        create("y", ",'delay':'1h'");
        assertThat(check("x")).isEqualTo("finished");
        node.groups.insert(2);
        assertThat(check("x")).endsWith("0000 has not been received by any consumer");
        String first = node.groups.receive("x", 1).deliveries().get(0).receipt();
        finish("x", 1);
        assertThat(check("x")).endsWith("0000 is in flight");

        CompletableFuture<GroupWaits.Result> wait = node.waits.await("x", 60_000);
        node.groups.service.ack("x", List.of(first)).join();

        assertThat(wait.join()).isEqualTo(new GroupWaits.Finished(2, false));
        post(200, "/v1/groups/y/pause", "{}");
        assertThat(check("y")).contains("is paused", "delays each event");
    }

    @Test
    void shouldNeedNoConsumerForEventsThatTheFilterLeavesOut() throws IOException {
        create("x", ",'filter':{'tables':['public.orders'],'where':'record.id > 100'}");
        for (int i = 0; i < 20; i++) {
            node.groups.insert(1);
            node.groups.events.insert(Events.CUSTOMERS, 1);
        }

        assertThat(post(200, "/v1/groups/x/wait", "").get("offset").asInt()).isEqualTo(40);
    }

    @Test
    void shouldNotSayThatAGroupHasFinishedTheEventsAfterItsEnd() throws IOException {
        node.groups.insert(2);
        create("x", "");
        TaggedFields end = new GroupEnd(2, new StartPosition.Latest()).stored();
        node.groups.service.seek("x", new StartPosition.Earliest(), end, false).join();
        finish("x", 2);
        assertThat(check("x")).isEqualTo("finished");

        node.groups.insert(3);
        // The leader does the same from time to time for a group that is polled.
        post(200, "/v1/groups/x/seek", "{'to':'latest'}");

        assertThat(Json.trustedObject(client.call("GET", "/v1/groups/x", TestNode.ADMIN, "")
                                .body())
                        .get("floor")
                        .asInt())
                .isEqualTo(2);
        assertThat(check("x")).startsWith("WAIT_FAILED").contains("x --at 0000000000000002 --no-end");
        JsonNode planned = post(200, "/v1/groups/x/seek", "{'to':{'offset':'2'},'until':null,'dry_run':true}");
        assertThat(List.of("/from", "/matching/again", "/matching/events"))
                .map(member -> planned.at(member).asInt())
                .containsExactly(2, 0, 3);
        post(200, "/v1/groups/x/seek", "{'to':{'offset':'2'},'until':null}");
        finish("x", 3);
        assertThat(check("x")).isEqualTo("finished");
    }

    @Test
    void shouldKeepItsGoalWhenItIsContinued() throws IOException {
        create("x", "");
        node.groups.insert(1);
        JsonNode late = post(409, "/v1/groups/x/wait", "{'timeout':0}");
        assertThat(late.get("code").asText()).isEqualTo("WAIT_TIMEOUT");
        String again = "{'cursor':" + late.get("cursor") + "}";

        node.groups.insert(1);
        finish("x", 1);

        assertThat(post(200, "/v1/groups/x/wait", again).get("offset").asInt()).isEqualTo(1);
        node.groups.service.delete("x").join();
        create("x", "");
        post(404, "/v1/groups/x/wait", again);
    }

    @Test
    void shouldWaitForTheSourceButNotForLaterCommits() throws IOException {
        create("x", "");
        node.commits.end = new SourceCommits.End(new Lsn(0x1200), true);
        node.commits.stored = Lsn.ZERO;
        assertThat(check("x")).contains("LSN 0/1200");
        node.groups.insert(2);
        finish("x", 1);
        node.commits.stored = new Lsn(0x2000);

        assertThat(post(200, "/v1/groups/x/wait", "{}").get("warnings").toString())
                .contains("standby");
        finish("x", 1);
        assertThat(post(200, "/v1/groups/x/wait", "{'lsn':'0/1280'}"))
                .hasToString("{\"group\":\"x\",\"offset\":\"0000000000000002\",\"warnings\":[]}");
        node.commits.stored = Lsn.ZERO;
        node.commits.removed = true;
        assertThat(check("x")).isEqualTo("finished");
    }

    @Test
    void shouldFailOnADeadLetterUntilItIsDealtWith() throws IOException {
        create("x", ",'max_deliveries':1");
        create("graves", ",'filter':{'tables':['public.none']}");
        create("y", ",'max_deliveries':1,'dead_letter_group':'graves'");
        node.groups.insert(1);
        node.groups.fail("x", 1);
        node.groups.fail("y", 1);
        LeaderSteps.makeDeadLetters(node.stored);

        assertThat(check("x")).startsWith("WAIT_FAILED: group 'x' has a dead letter at offset 0000000000000000");
        assertThat(check("y")).startsWith("WAIT_FAILED").contains("'graves'");
        post(200, "/v1/groups/x/redrive", "{}");
        assertThat(check("x")).contains("was a dead letter");
        finish("x", 1);
        finish("graves", 1);
        assertThat(List.of(check("x"), check("y"))).containsOnly("finished");
    }

    @Test
    void shouldWaitOnlyForTheBackfillsOfItsTables() throws IOException {
        create("x", ",'filter':{'tables':['public.items']}");
        create("y", ",'filter':{'tables':['audit.log']}");
        post(201, "/v1/sources/main/backfills", "{'table':'public.items','accept':['shared_backfill']}");

        assertThat(check("x")).startsWith("backfill 1 of public.items is running");
        assertThat(check("y")).isEqualTo("finished");
    }

    @Test
    void shouldGiveWayToTheNextLeader() throws IOException {
        create("x", "");
        node.stored.lead(false);

        assertThat(check("x")).startsWith("NO_LEADER");
    }

    @Test
    void shouldRefuseBadRequestsAndOtherKeys() throws IOException {
        create("x", "");
        for (String body : List.of("{'timeout':'2h'}", "{'timeout':-1}", "{'lsn':'7'}", "{'cursor':'1-2'}", "[")) {
            post(400, "/v1/groups/x/wait", body);
        }
        assertThat(client.call("POST", "/v1/groups/x/wait", "Bearer CONSUMES-X." + TestNode.SECRET, "")
                        .status())
                .isEqualTo(200);
        assertThat(client.call("POST", "/v1/groups/x/wait", "Bearer OTHERS." + TestNode.SECRET, "")
                        .status())
                .isEqualTo(403);
    }

    @Test
    void shouldTellTheOutcomeByTheExitCode(@TempDir Path home) throws IOException {
        create("x", ",'max_deliveries':1");
        String[] command = {
            "wait",
            "--group",
            "x",
            "--timeout",
            "0s",
            "--url",
            node.uri().toString(),
            "--token",
            "ADMIN." + TestNode.SECRET
        };
        assertThat(CliRun.of(home, command))
                .isEqualTo(new CliRun(0, "x has finished all events before offset 0000000000000000\n", ""));
        node.groups.insert(1);
        assertThat(CliRun.of(home, command).exitCode()).isEqualTo(6);
        node.groups.fail("x", 1);
        LeaderSteps.makeDeadLetters(node.stored);
        assertThat(CliRun.of(home, command).exitCode()).isEqualTo(4);
    }
}
