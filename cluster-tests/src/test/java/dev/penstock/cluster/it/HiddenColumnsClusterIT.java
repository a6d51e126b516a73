package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.client.Alert;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.GroupUpdate;
import dev.penstock.client.Message;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.Transform;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** What groups, dead letters and tokens show after a migration, and the alerts with their fixes. */
@Tag("slow")
@OnSharedCluster(SampleTables.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HiddenColumnsClusterIT {

    private final HttpClient http = HttpClient.newHttpClient();
    private TestPostgres postgres;
    private TestCluster cluster;
    private PenstockClient client;
    private String schema;
    private int schemas;

    @BeforeEach
    void haveUsers(TestCluster shared) throws SQLException {
        cluster = shared;
        postgres = shared.postgres();
        client = cluster.client(0);
        schema = "hidden" + ++schemas;
        MigratedSchema.publish(postgres, schema);
        sql("create table users (id int primary key, name text, pw text)");
    }

    private void sql(String statements) throws SQLException {
        postgres.execute("set search_path = " + schema, statements);
    }

    private GroupSpec group() {
        return GroupSpec.named(schema)
                .on(TestCluster.STREAM)
                .ofTables(List.of(schema + ".*"))
                .inAnyOrder();
    }

    private Transform hiding() {
        return Transform.none().exclude(schema + ".users", "pw");
    }

    private Message next(String group) {
        return await().atMost(MigratedSchema.TIMEOUT)
                .until(
                        () -> client.receive(group, ReceiveOptions.upTo(1).visibleAfter(Duration.ofHours(1)))
                                .messages(),
                        found -> !found.isEmpty())
                .get(0);
    }

    private List<Alert> awaitAlerts(String... codes) {
        return await().atMost(MigratedSchema.TIMEOUT)
                .until(
                        () -> client.alerts().list().stream()
                                .filter(alert -> alert.subject().equals(schema))
                                .toList(),
                        alerts -> alerts.stream().map(Alert::code).toList().equals(List.of(codes)));
    }

    @Test
    void shouldHideARenamedColumnInSchemaEventsAndDeadLetters() throws SQLException {
        client.createGroup(GroupSpec.named("morgue").on(TestCluster.STREAM).ofActions(List.of("message")));
        client.createGroup(group().inAnyOrder()
                .ofActions(List.of("insert", "schema"))
                .transformedBy(hiding())
                .atMostDelivered(1)
                .deadLettersTo("morgue"));
        sql("insert into users values (1, 'ann', 's3cret')");
        next(schema);

        sql(
                "alter table users rename pw to digest; alter table users add age int; insert into users values (2, 'bob', 's3cret')");

        assertThat(next(schema).toJson()).contains("column_added", "\"age\"").doesNotContain("\"pw\"", "digest");
        Message row = next(schema);
        assertThat(row.toJson()).contains("bob").doesNotContain("s3cret");
        client.nack(schema, List.of(row.receipt()), Duration.ZERO);
        assertThat(next("morgue").toJson()).contains("bob").doesNotContain("s3cret");
    }

    @Test
    void shouldWithholdTheColumnOfACopyUntilARuleDecides() throws SQLException {
        client.createGroup(group().transformedBy(hiding()));

        sql(
                "create table users_new (id int primary key, name text, city text); insert into users_new values (1, 'ann', 'Bergen')");

        assertThat(next(schema).toJson()).contains("ann").doesNotContain("Bergen");
        assertThat(awaitAlerts("values_withheld").get(0).fix()).contains("--exclude " + schema + ".users_new=city");
        client.updateGroup(
                schema, GroupUpdate.none().transformedBy(hiding().include(schema + ".users_new", "id", "city")));
        awaitAlerts();
        sql("insert into users_new values (2, 'bob', 'Tartu')");
        assertThat(next(schema).toJson()).contains("Tartu");
    }

    @Test
    void shouldUncoverNothingThroughTwinsRowValuesAndWorkTables() throws SQLException {
        MigratedSchema.publish(postgres, "repack");
        client.createGroup(GroupSpec.named(schema).on(TestCluster.STREAM).transformedBy(hiding()));
        client.createGroup(GroupSpec.named("repack")
                .on(TestCluster.STREAM)
                .ofTables(List.of("repack.*"))
                .transformedBy(hiding()));

        sql(
                "alter table users add _pgroll_new_pw text; create table repack.log_1 (note text, \"row\" users, rows users[])");
        sql(
                "insert into repack.log_1 select 'logged', u, array[u] from (select cast((1, 'ann', 's3cret', null) as users) as u) one");
        sql("insert into users values (2, 'bob', 's3cret', 's3cret')");

        assertThat(next(schema).toJson()).contains("bob").doesNotContain("s3cret");
        assertThat(next("repack").toJson()).contains("logged").doesNotContain("s3cret");
        assertThat(awaitAlerts("values_withheld").get(0).fix()).contains("_pgroll_new_pw");
    }

    @Test
    void shouldFollowARenameInABodyAndAlertWhileItsColumnHasGone() throws SQLException {
        client.createGroup(group().transformedBy(hiding().body("record.name")));

        sql("alter table users rename name to login; alter table users rename pw to pw2");
        sql("insert into users (id, login) values (77, 'Ada')");
        assertThat(next(schema).toJson()).contains("\"Ada\"");

        sql("alter table users drop login");

        assertThat(awaitAlerts("names_unpublished").get(0).summary()).contains(schema + ".users.");
        client.updateGroup(schema, GroupUpdate.none().transformedBy(hiding().body("record.id")));
        awaitAlerts();
    }

    @Test
    void shouldGrantNoMoreWithATokenThanBeforeTheMigration() throws Exception {

        String token = client.streamTokens()
                .create(
                        TestCluster.STREAM,
                        group().accepting("missing_old_values")
                                .matching("record.name == null || record.name != 'root'"),
                        hiding(),
                        Duration.ofHours(1))
                .token();

        sql("alter table users rename pw to digest; alter table users rename to people;"
                + " alter table people rename name to login; insert into people values (1, 'root', 's3cret');"
                + " alter table people rename login to name; insert into people values (2, 'visitor', 's3cret')");

        String query = "token=" + token;
        assertThat(await().atMost(MigratedSchema.TIMEOUT).until(() -> read(query), page -> page.contains("visitor")))
                .doesNotContain("s3cret", "root");
        assertThat(read(query + "&where=" + URLEncoder.encode("record.digest == 's3cret'", StandardCharsets.UTF_8)))
                .isEqualTo("[]");
    }

    private String read(String query) throws Exception {
        URI uri = URI.create(cluster.uri(0, "/v1/streams/").toString() + TestCluster.STREAM + "?" + query);
        HttpResponse<String> response =
                http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }
}
