package dev.penstock.broker.features.sources.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.engine.settings.RemovalField;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.TestNode;
import dev.penstock.replicator.gaps.AcceptedGap;
import dev.penstock.storage.command.BackfillCommand;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupParts;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.Webhook;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Who gets the rows of a backfill, and backfills of patterns. The source publishes audit.log and public.items. */
class BackfillRecipientsApiTest extends OnTestNode {
    private static final String BACKFILLS = "/v1/sources/main/backfills";
    private static final String RESYNC = "/v1/sources/main/resync";
    private static final String PREVIEW = "/v1/backfills/preview";
    private static final String ITEMS = "'filter':{'tables':['public.items']}";
    private static final String OF_ITEMS = "{\"groups\":[\"all\",\"by-value\"],\"webhooks\":[\"items-hook\"]}";

    private static final String FOR_ALL = ",'accept':['shared_backfill']}";
    private static final String NOBODY = "{\"groups\":[],\"webhooks\":[]}";

    private JsonNode post(int status, String path, String body) throws IOException {
        var response = client.call("POST", path, TestNode.ADMIN, body.replace('\'', '"'));
        assertThat(response.status()).as(response.text()).isEqualTo(status);
        return Json.trustedObject(response.body());
    }

    private JsonNode backfills() throws IOException {
        return Json.trustedObject(
                        client.call("GET", BACKFILLS, TestNode.ADMIN, "").body())
                .get("backfills");
    }

    /** The node's routes for webhooks have a log of their own, which its backfills do not see. */
    private void createWebhook(String name, String table) {
        GroupConfig config = new GroupConfig.Builder()
                .filter(new EventFilter(List.of(table), List.of(), ""))
                .build();
        Webhook webhook = new Webhook.Builder()
                .url("http://127.0.0.1:1/")
                .secret(new byte[] {1})
                .build();
        node.stored
                .append(new GroupCommand.CreateWebhook(
                        new GroupCommand.CreateGroup(name, 1, new StartPosition.Latest(), config), webhook))
                .join();
    }

    @BeforeEach
    void createConsumers() throws IOException {
        post(201, "/v1/groups", "{'name':'by-value','filter':{'tables':['*.item*'],'where':'record.id > 1'}}");
        post(201, "/v1/groups", "{'name':'all'}");
        post(201, "/v1/groups", "{'name':'inserts','filter':{'actions':['insert']}}");
        post(201, "/v1/groups", "{'name':'log','filter':{'where':'metadata.table == \\'log\\''}}");
        createWebhook("items-hook", "public.items");
        createWebhook("log-hook", "audit.*");
        assertThat(client.sqs("CreateQueue", TestNode.ADMIN, "{\"QueueName\":\"jobs\"}")
                        .status())
                .isEqualTo(200);
    }

    @Test
    void shouldNameThemWithoutStartingAnything() throws IOException {
        assertThat(post(200, PREVIEW, "{'table':'items'}"))
                .hasToString("{\"tables\":[\"public.items\"],\"recipients\":" + OF_ITEMS + "}");
        assertThat(post(200, PREVIEW, "{'name':'all','filter':{'tables':['audit.*']}}")
                        .get("recipients"))
                .hasToString(NOBODY);
        post(404, PREVIEW, "{'stream':'none','table':'items'}");
        post(400, PREVIEW, "{'table':'items'," + ITEMS + "}");
        assertThat(backfills()).isEmpty();
    }

    /** Stores what the creation of a sink that keeps rows stores for its group. */
    private void createCopy(String name, String table) {
        GroupConfig config = new GroupConfig.Builder()
                .filter(new EventFilter(List.of(table), List.of(), ""))
                .build();
        node.stored
                .append(new GroupCommand.CreateGroupWithParts(
                        new GroupCommand.CreateGroup(
                                name,
                                1,
                                new StartPosition.Latest(),
                                RemovalField.of(config).keepingRows(true).addedTo(config)),
                        new TreeMap<>(),
                        GroupParts.NONE))
                .join();
    }

    private void haveAGap(List<String> tables) {
        node.gap = Optional.of(CompletableFuture.completedFuture(new AcceptedGap(2, new Lsn(1), true, tables)));
    }

    private List<String> running() throws IOException {
        return backfills()
                .valueStream()
                .filter(one -> one.get("state").asText().equals("running"))
                .map(one ->
                        one.get("table").asText() + " for " + one.path("group").asText("everybody"))
                .toList();
    }

    @Test
    void shouldRefuseABackfillThatReachesNobodyWithTheCommandForEach() throws IOException {
        JsonNode refusal = post(400, BACKFILLS, "{'table':'items','where':'id > 5','rows_per_second':7}");

        assertThat(refusal.get("detail").asText())
                .contains(
                        "`penstock backfill start public.items --source main --where 'id > 5' --rate 7 --group items-hook`",
                        "--group all`")
                .doesNotContain("shared_backfill", "inserts", "log-hook");
        assertThat(backfills()).isEmpty();
    }

    @Test
    void shouldGiveABackfillThatNamesNobodyToTheCopiesAlone() throws IOException {
        createCopy("index", "public.items");
        createCopy("replica", "*.*");

        JsonNode started = post(201, BACKFILLS, "{'table':'*.*'}");
        post(200, BACKFILLS, "{'table':'*.*'}");

        assertThat(started.get("recipients")).hasToString("{\"groups\":[\"index\",\"replica\"],\"webhooks\":[]}");
        assertThat(running())
                .containsExactly("public.items for index", "audit.log for replica", "public.items for replica");
    }

    @Test
    void shouldStartForNoCopyIfOneOfThemIsRefused() throws IOException {
        createCopy("index", "public.items");
        createCopy("replica", "public.items");
        post(201, BACKFILLS, "{'table':'items','group':'replica','where':'id > 5'}");

        post(409, BACKFILLS, "{'table':'items'}");

        assertThat(running()).containsExactly("public.items for replica");
    }

    @Test
    void shouldRefuseAResyncThatReachesNobodyBeforeTheGapIsAccepted() throws IOException {
        assertThat(post(400, RESYNC, "").get("detail").asText())
                .startsWith("Run `penstock sources accept-gap main --yes`")
                .contains("all, by-value, items-hook, log, log-hook")
                .doesNotContain("inserts", "jobs", "shared_backfill");
        post(400, RESYNC, "{'groups':['inserts']}");
        post(400, RESYNC, "{'groups':['jobs']}");
        post(404, RESYNC, "{'groups':['all','none']}");
    }

    @Test
    void shouldResyncTheCopiesAndTheNamedConsumersAndSayWhichTheyAre() throws IOException {
        createCopy("index", "public.items");
        createCopy("elsewhere", "public.other");
        post(201, BACKFILLS, "{'table':'items','group':'index','where':'id > 5'}");
        haveAGap(List.of("audit.log", "public.items"));

        JsonNode gap = post(200, RESYNC, "{'groups':['log-hook']}");

        assertThat(gap.get("recipients")).hasToString("{\"groups\":[\"index\"],\"webhooks\":[\"log-hook\"]}");
        assertThat(gap.get("backfills")).hasToString("[2,3]");
        assertThat(running()).containsExactly("public.items for index", "audit.log for log-hook");
    }

    @Test
    void shouldResyncNoCopyIfNotAllFit() throws IOException {
        createCopy("index", "*.*");
        createCopy("replica", "*.*");
        haveAGap(IntStream.range(0, 501).mapToObj(i -> "public.t" + i).toList());

        post(409, RESYNC, "");

        assertThat(backfills()).isEmpty();
    }

    @Test
    void shouldResyncEverybodyIfTheRequestSaysSo() throws IOException {
        haveAGap(List.of("public.items"));

        assertThat(post(200, RESYNC, "{'accept':['shared_backfill']}").get("recipients"))
                .hasToString(OF_ITEMS);
        assertThat(running()).containsExactly("public.items for everybody");
    }

    @Test
    void shouldNameThemWhenABackfillStarts() throws IOException {
        assertThat(post(201, BACKFILLS, "{'table':'items'" + FOR_ALL).get("recipients"))
                .hasToString(OF_ITEMS);
    }

    @Test
    void shouldGiveTheRowsOfANewGroupToNobodyElse() throws IOException {
        String group = "{'name':'new','backfill':true," + ITEMS + "}";

        assertThat(post(201, "/v1/groups", group).get("backfill_recipients")).hasToString(NOBODY);
        post(200, "/v1/groups", group);

        assertThat(backfills().findValuesAsText("group")).containsExactly("new");
    }

    /** An earlier release has answered the first request with a backfill for all groups. */
    @Test
    void shouldNotSendTheRowsAgainIfTheCreationIsRepeatedAfterABackfillForAll() throws IOException {
        post(201, "/v1/groups", "{'name':'old'," + ITEMS + "}");
        node.stored
                .append(new BackfillCommand.BackfillTables(1, List.of("public.items"), Long.MAX_VALUE))
                .join();

        assertThat(post(200, "/v1/groups", "{'name':'old','backfill':true," + ITEMS + "}")
                        .get("backfills"))
                .hasToString("[1]");
        assertThat(backfills()).hasSize(1);
    }

    @Test
    void shouldStartEachTableOfAPatternAndLetARunningOneGoOn() throws IOException {
        post(201, BACKFILLS, "{'table':'items'" + FOR_ALL);
        node.stored
                .append(new BackfillCommand.BackfillChunk(1, 1, 0, new byte[] {1}, 200, 1_000, false, new byte[0]))
                .join();

        JsonNode started = post(201, BACKFILLS, "{'table':'*.*'" + FOR_ALL);

        assertThat(started.get("backfills").findValuesAsText("id")).containsExactly("2", "1");
        assertThat(started.at("/recipients/webhooks")).hasToString("[\"items-hook\",\"log-hook\"]");
        post(200, BACKFILLS, "{'table':'*.*'" + FOR_ALL);
        assertThat(backfills().findValuesAsText("state")).containsExactly("running", "running");
    }

    @Test
    void shouldGiveEachTableOfAPatternTheConditionAndTheRate() throws IOException {
        post(201, BACKFILLS, "{'table':'*.*','where':'id > 5','rows_per_second':7" + FOR_ALL);

        assertThat(backfills().findValuesAsText("where")).containsExactly("id > 5", "id > 5");
        assertThat(backfills().findValuesAsText("rows_per_second")).containsExactly("7", "7");
    }

    @Test
    void shouldStartNoTableOfAPatternThatIsRefused() throws IOException {
        post(201, BACKFILLS, "{'table':'items','where':'id > 5'" + FOR_ALL);

        post(409, BACKFILLS, "{'table':'*.*'" + FOR_ALL);
        post(404, "/v1/sources/none/backfills", "{'table':'*.*'}");
        assertThat(post(400, BACKFILLS, "{'table':'tenant_*.orders'}").toString())
                .contains("tenant_*.orders");
        assertThat(backfills()).hasSize(1);
    }
}
