package dev.penstock.broker.features.sources.warnings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.client.PenstockClient;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What cannot work is refused, through a follower and against the catalog of a real Postgres. */
@Tag("slow")
@OnSharedCluster
class RefusedReadersIT {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String BODY = "'transform':{'body':'{`order`: record.id}'}";

    private static TestCluster cluster;
    private static PenstockClient client;
    private static int follower;

    @BeforeAll
    static void start(TestCluster shared) throws Exception {
        cluster = shared;
        follower = cluster.follower();
        client = cluster.client(follower);
        cluster.postgres()
                .execute(
                        "create type mood as enum ('sad', 'glad')",
                        "create table typed (id int primary key, amount numeric(9,2), at timestamptz, ok bool, m mood, u uuid, span interval, tags text[], note text)",
                        "alter publication penstock add table typed");
    }

    /** In the body ' stands for a double quote and ` for a single one. */
    private static JsonNode send(int status, String method, String path, String body) throws Exception {
        HttpResponse<String> response = cluster.send(follower, method, path, json(body));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        return JSON.readTree(response.body());
    }

    private static String json(String text) {
        return text.replace('\'', '"').replace('`', '\'');
    }

    private static ObjectNode file(String groups) throws Exception {
        return (ObjectNode) JSON.readTree(json("{'groups':[" + groups + "]}"));
    }

    private static String ofTenant(String table) throws Exception {
        cluster.postgres()
                .execute(
                        "create table " + table + " (id int primary key, tenant int, status text)",
                        "alter publication penstock add table " + table);
        return "'filter':{'tables':['public." + table + "'],'where':'record.tenant == 7'}";
    }

    @Test
    void shouldRefuseEveryKindOfReaderUntilItsSqlHasRun() throws Exception {
        String filter = ofTenant("sales");
        String live = "/v1/streams/main?tables=public.sales&where="
                + URLEncoder.encode("record.tenant == 7", StandardCharsets.UTF_8);

        JsonNode risk = send(400, "POST", "/v1/groups", "{'name':'sales'," + filter + "}")
                .at("/risks/0");

        assertThat(risk.path("risk").asText()).isEqualTo("missing_old_values");
        assertThat(risk.path("fix").asText()).endsWith("the actions insert,update");
        assertThat(List.of(
                        send(400, "POST", "/v1/webhooks", "{'name':'hook','url':'http://127.0.0.1:1/'," + filter + "}"),
                        send(400, "POST", "/v1/streams/main/tokens", "{" + filter + "}"),
                        send(400, "GET", live, ""),
                        client.resources()
                                .plan(file("{'name':'sales'," + filter + "}"), false)
                                .at("/problems/0")))
                .allSatisfy(refusal -> assertThat(refusal.at("/risks/0")).isEqualTo(risk));
        send(200, "GET", live + "&accept=missing_old_values", "");
        send(201, "POST", "/v1/streams/main/tokens", "{'accept':['missing_old_values']," + filter + "}");

        cluster.postgres().execute(risk.path("sql").asText());
        send(201, "POST", "/v1/groups", "{'name':'sales'," + filter + "}");
        cluster.postgres().execute("insert into sales values (1, 7, 'new')", "delete from sales");
        assertThat(actions("sales", 2)).containsExactly("insert", "delete");
    }

    @Test
    void shouldNotDecideOnTheDeletesOfATableThatIsYoungerThanItsReaders() throws Exception {
        String filter =
                "'filter':{'tables':['public.younger'],'where':'record.owner == null or record.owner == `Bob`'}";
        send(201, "POST", "/v1/groups", "{'name':'younger'," + filter + "}");
        String strict = send(201, "POST", "/v1/streams/main/tokens", "{" + filter + "}")
                .path("token")
                .asText();
        String accepting = send(
                        201, "POST", "/v1/streams/main/tokens", "{'accept':['missing_old_values']," + filter + "}")
                .path("token")
                .asText();

        cluster.postgres()
                .execute(
                        "create extension if not exists citext",
                        "create table younger (id int primary key, owner citext)",
                        "alter publication penstock add table younger",
                        "insert into younger values (1, 'bob')",
                        "delete from younger",
                        "insert into younger values (2, 'BOB')");

        assertThat(actions("younger", 2)).containsExactly("insert", "insert");
        await().atMost(TestCluster.TIMEOUT)
                .untilAsserted(() -> assertThat(cluster.get(follower, "/v1/alerts"))
                        .contains(
                                "reads the column owner of public.younger, whose old values",
                                "sources replica-identity --table public.younger"));
        String stream = "/v1/streams/main?offset=-1&tables=public.younger&";
        String where = "where=" + URLEncoder.encode("record.owner == null", StandardCharsets.UTF_8);
        assertThat(streamed(stream + "token=" + strict)).containsExactly("insert", "insert");
        assertThat(streamed(stream + "token=" + accepting)).containsExactly("insert", "delete", "insert");
        assertThat(streamed(stream + "token=" + accepting + "&" + where)).containsExactly("error");
        assertThat(streamed(stream + "accept=missing_old_values&" + where)).containsExactly("delete");
        assertThat(send(400, "GET", stream + where, "").at("/risks/0/risk").asText())
                .isEqualTo("missing_old_values");
    }

    private static List<String> streamed(String path) throws Exception {
        HttpResponse<String> response = path.contains("token=")
                ? HttpClient.newHttpClient()
                        .send(
                                HttpRequest.newBuilder(URI.create(cluster.urls().get(follower) + path))
                                        .build(),
                                HttpResponse.BodyHandlers.ofString())
                : cluster.send(follower, "GET", path, "");
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JSON.readTree(response.body())
                .valueStream()
                .map(event -> event.path("action").asText())
                .toList();
    }

    @Test
    void shouldJudgeByTheStoredTablesWhileTheSourceIsPaused() throws Exception {
        String lacking = ofTenant("paused");
        String whole = ofTenant("whole");
        cluster.postgres().execute("alter table whole replica identity full");
        send(201, "POST", "/v1/groups", "{'name':'before'," + whole + "}");

        send(200, "POST", "/v1/sources/main/pause", "{}");
        try {
            await().atMost(TestCluster.TIMEOUT)
                    .untilAsserted(() -> assertThat(send(400, "POST", "/v1/groups", "{'name':'paused'," + lacking + "}")
                                    .at("/risks/0/cause")
                                    .asText())
                            .contains("cannot decide the deletes", "last seen"));
            send(400, "POST", "/v1/streams/main/tokens", "{" + lacking + "}");
            send(201, "POST", "/v1/groups", "{'name':'whole'," + whole + "}");
        } finally {
            send(200, "POST", "/v1/sources/main/resume", "{}");
            // This waits until the source is read again.
            cluster.leader();
        }
    }

    @Test
    void shouldRefuseASinkThatOrdersByTheTextOfAKeyWithSeveralSpellings() throws Exception {
        cluster.postgres()
                .execute(
                        "create collation nocase (provider = icu, locale = 'und-u-ks-level2', deterministic = false)",
                        "create table logins (name text collate nocase primary key)",
                        "alter publication penstock add table logins");
        String sink = "{'name':'logins','type':'kafka','brokers':['127.0.0.1:1'],'filter':{'tables':['public.logins']}";

        JsonNode risk = send(400, "POST", "/v1/sinks", sink + "}").at("/risks/0");

        assertThat(risk.path("risk").asText()).isEqualTo("key_spelling");
        assertThat(risk.path("cause").asText()).contains("public.logins.name");
        send(201, "POST", "/v1/groups", "{'name':'ordered','filter':{'tables':['public.logins']}}");
        send(201, "POST", "/v1/sinks", sink + ",'accept':['key_spelling']}");
    }

    @Test
    void shouldKeepAndExportAConsumerToWhichAMigrationBringsARisk() throws Exception {
        String group = "{'name':'kept'," + ofTenant("kept") + "}";
        cluster.postgres().execute("alter table kept replica identity full");
        send(201, "POST", "/v1/groups", group);

        cluster.postgres().execute("alter table kept replica identity default");

        send(200, "POST", "/v1/groups", group);
        send(200, "POST", "/v1/groups", group.replace("{'name'", "{'accept':['missing_old_values'],'name'"));
        assertThat(client.resources().plan(file(group), false).path("changes")).isEmpty();
        send(200, "PATCH", "/v1/groups/kept", "{'filter':{'tables':['public.kept'],'where':'record.tenant == 8'}}");
        send(400, "PATCH", "/v1/groups/kept", "{'filter':{'tables':['public.kept'],'where':'has(changes.status)'}}");
        await().atMost(TestCluster.TIMEOUT)
                .untilAsserted(() -> assertThat(client.alerts().list())
                        .anyMatch(alert -> alert.code().equals("risk_not_accepted")
                                && alert.subject().equals("kept")));
        ObjectNode exported = (ObjectNode) client.resources()
                .export()
                .path("groups")
                .valueStream()
                .filter(one -> one.path("name").asText().equals("kept"))
                .findFirst()
                .orElseThrow();
        ObjectNode file = file("");
        file.withArrayProperty("groups").add(exported);
        assertThat(exported.path("accept")).hasToString("[\"missing_old_values\"]");
        assertThat(client.resources().plan(file, false).path("changes")).isEmpty();
        client.deleteGroup("kept");
        assertThat(client.resources().apply(file, false, false).path("changes")).hasSize(1);
    }

    @Test
    void shouldGiveABodyNoDeletesUnlessTheyAreNamed() throws Exception {
        ofTenant("bills");
        String group = "{'name':'bills','filter':{'tables':['public.bills']}," + BODY + "}";
        client.resources().apply(file(group), false, false);
        send(201, "POST", "/v1/groups", "{'name':'later','filter':{'tables':['public.bills']}}");
        send(201, "POST", "/v1/groups", "{'name':'named','filter':{'actions':['delete']}," + BODY + "}");

        JsonNode changed = send(200, "PATCH", "/v1/groups/later", "{" + BODY + "}");
        cluster.postgres()
                .execute(
                        "insert into bills values (1)",
                        "delete from bills",
                        "truncate bills",
                        "insert into bills values (2)");

        assertThat(changed.at("/filter/actions")).hasToString(json("['insert','update','read']"));
        assertThat(send(200, "GET", "/v1/groups/named", "").at("/filter/actions"))
                .hasToString(json("['delete']"));
        assertThat(received("bills", 2))
                .map(message -> message.at("/event/order").asInt())
                .containsExactly(1, 2);
        send(200, "POST", "/v1/groups", group);
        assertThat(client.resources().plan(file(group), false).path("changes")).isEmpty();
    }

    @Test
    void shouldNotExcludeAColumnThatAConsumerReads() throws Exception {
        send(
                201,
                "POST",
                "/v1/groups",
                "{'name':'reads','accept':['missing_old_values','unknown_names']," + ofTenant("people") + "}");

        JsonNode refusal =
                send(400, "POST", "/v1/sources/main/exclude-columns", "{'table':'public.people','columns':['tenant']}");

        assertThat(refusal.at("/risks/0/cause").asText()).contains("reads reads public.people.tenant");
        assertThat(refusal.path("detail").asText())
                .startsWith("Change the consumer reads first")
                .doesNotContain("--accept");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            record.amount > `1,000`         | expected a number
            record.amount == `19.9`         | without quotes
            record.id in [`1`, `two`]       | expected a number
            record.at > `yesterday`         | expected a time
            record.ok == 1                  | expected true or false
            record.m == `gald`              | did you mean 'glad'?
            record.m > `sad`                | ordered as text
            record.u == `42`                | expected a uuid
            record.span > `2 days`          | ordered as text
            record.tags == `new`            | no single value
            record.span == `24:00:00`       | write string(record.span)
            """)
    void shouldRefuseALiteralThatIsNoValueOfItsColumn(String where, String cause) throws Exception {
        JsonNode refusal = send(400, "POST", "/v1/groups", typed("misfit", where));

        assertThat(refusal.path("detail").asText()).contains(cause);
    }

    @Test
    void shouldTakeLiteralsThatFitAndALabelThatWasJustAdded() throws Exception {
        send(
                201,
                "POST",
                "/v1/groups",
                typed(
                        "fit",
                        "record.amount > `9` and record.id == `4` and record.at < `2027-01-01` and record.note > `a` and record.ok == `on`"));

        cluster.postgres().execute("alter type mood add value 'calm'");

        send(201, "POST", "/v1/groups", typed("calm", "record.m == `calm`"));
    }

    private static String typed(String name, String where) {
        return "{'name':'" + name + "','filter':{'tables':['public.typed'],'actions':['insert'],'where':'" + where
                + "'}}";
    }

    private static List<String> actions(String group, int count) throws Exception {
        return received(group, count).stream()
                .map(message -> message.at("/event/action").asText())
                .toList();
    }

    private static List<JsonNode> received(String group, int count) throws Exception {
        List<JsonNode> all = new ArrayList<>();
        while (all.size() < count) {
            JsonNode messages = send(200, "POST", "/v1/groups/" + group + "/receive", "{'max':1,'wait':'20s'}")
                    .path("messages");
            assertThat(messages).hasSize(1);
            all.add(messages.get(0));
            send(
                    200,
                    "POST",
                    "/v1/groups/" + group + "/ack",
                    "{'receipts':['" + messages.at("/0/receipt").asText() + "']}");
        }
        return all;
    }
}
