package dev.penstock.broker.features.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.broker.cli.CliRun;
import dev.penstock.client.Event;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.Message;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.TableVersions;
import dev.penstock.storage.model.TableName;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands {@code tables} and {@code types} against real nodes and a real Postgres. */
@Tag("slow")
@OnSharedCluster
class TablesIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String TOKEN = InProcessCluster.TOKEN;

    private static InProcessCluster cluster;
    private static int follower;
    private static PenstockClient client;

    @TempDir
    Path home;

    @BeforeAll
    static void start(InProcessCluster shared) throws Exception {
        cluster = shared;
        follower = cluster.follower();
        client = cluster.client(follower);
    }

    private CliRun run(String... arguments) {
        Stream<String> connection = Stream.of("--url", cluster.uri(follower, "").toString(), "--token", TOKEN);
        return CliRun.of(home, Stream.concat(Stream.of(arguments), connection).toArray(String[]::new));
    }

    private String output(String... arguments) {
        CliRun run = run(arguments);
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out();
    }

    private static void publish(String table, String columns) throws Exception {
        cluster.postgres()
                .execute("create table " + table + " (" + columns + "); alter publication penstock add table " + table);
    }

    private static List<Event> events(String table, int count) {
        return await().atMost(TIMEOUT)
                .until(
                        () -> client.events("main", null, 1_000, Duration.ZERO).events().stream()
                                .filter(event -> event.table().equals(table))
                                .toList(),
                        events -> events.size() == count);
    }

    private URLClassLoader compileRecords() throws IOException {
        Path file = Files.writeString(home.resolve("Tables.java"), output("types", "--java", "--package", "my.shop"));
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        errors,
                        errors,
                        "-proc:none",
                        "-encoding",
                        "US-ASCII",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "-d",
                        home.toString(),
                        file.toString());
        assertThat(status).as(errors.toString(StandardCharsets.UTF_8)).isZero();
        return new URLClassLoader(new URL[] {home.toUri().toURL()}, getClass().getClassLoader());
    }

    private static Class<? extends Record> record(ClassLoader loader, String name) throws ClassNotFoundException {
        return loader.loadClass("my.shop.Tables$" + name).asSubclass(Record.class);
    }

    @Test
    void shouldGiveAMigrationOnlyToThoseWhoAskAndAfterTheRowsOfTheOldName() throws Exception {
        publish("carts", "id int primary key");
        client.createGroup(
                GroupSpec.named("plain").on("main").inAnyOrder().ofTables(List.of("public.carts", "public.baskets")));
        client.createGroup(GroupSpec.named("asking")
                .on("main")
                .inOrder()
                .atMostDelivered(1)
                .visibleAfter(TIMEOUT)
                .ofTables(List.of("public.carts"))
                .ofActions(List.of("insert", "schema"))
                .matching("record.id > 0"));

        cluster.postgres()
                .execute(
                        "insert into carts values (1); alter table carts rename to baskets; insert into baskets values (2)");

        Event row = events("baskets", 1).get(0);
        assertThat(row.metadata().path("commit_ordinal").asInt()).isEqualTo(1);
        assertThat(client.json("/v1/streams/main/events/" + row.id() + "/transaction"))
                .contains("\"events\":2");
        assertThat(receive("plain"))
                .extracting(message -> message.event().action())
                .containsExactly("insert", "insert");
        List<Message> first = receive("asking");
        assertThat(first).extracting(message -> message.event().action()).containsExactly("insert");
        client.ack("asking", List.of(first.get(0).receipt()));
        Message rename = receive("asking").get(0);
        assertThat(rename.event().row().path("changes").toString())
                .isEqualTo(
                        "[{\"kind\":\"table_renamed\",\"column\":null,\"from\":\"public.carts\",\"to\":\"public.baskets\"}]");
        assertThat(client.search("main").event(rename.event().id()).action()).isEqualTo("schema");

        client.nack("asking", List.of(rename.receipt()), Duration.ZERO);
        await().atMost(TIMEOUT)
                .until(() -> client.json("/v1/groups/asking/dead-letters?events=true")
                        .contains("table_renamed"));
        assertThat(cluster.send(follower, "POST", "/v1/groups/asking/redrive", "{}")
                        .statusCode())
                .isEqualTo(200);
        assertThat(receive("asking").get(0).event().row())
                .isEqualTo(rename.event().row());
    }

    private static List<Message> receive(String group) {
        return client.receive(group, ReceiveOptions.upTo(10).waiting(Duration.ofSeconds(20)))
                .messages();
    }

    @Test
    void shouldShowTheDropOfAShortLivedTableAndTellItFromItsSuccessor() throws Exception {
        cluster.postgres().execute("""
        create table coupons (id int primary key, code text); alter publication penstock add table coupons;
        insert into coupons values (1, 'a'); drop table coupons""");
        events("coupons", 1);

        await().atMost(TIMEOUT).until(() -> output("tables", "coupons").contains("The table was dropped."));
        publish("coupons", "id int primary key, code text");
        cluster.postgres().execute("insert into coupons values (2, 'b')");
        events("coupons", 2);

        assertThat(output("tables", "coupons"))
                .contains("An earlier table with this name was dropped.")
                .doesNotContain("The table was dropped.");
    }

    @Test
    void shouldNameAPartitionWhenAskedForItsParent() throws Exception {
        cluster.postgres()
                .execute(
                        "create table visits (id int primary key) partition by range (id)",
                        "create table visits_rest partition of visits default",
                        "alter publication penstock add table visits_rest",
                        "insert into visits values (1)");
        events("visits_rest", 1);

        assertThat(run("tables", "visits").err()).contains("partitions", "public.visits_rest");
    }

    @Test
    void shouldWriteRecordsThatTakeEveryEventOfTheirTable() throws Exception {
        cluster.postgres()
                .execute(
                        "create type mood as enum ('ok'); create type spot as (x int, at date); create domain price as numeric(7,2)");
        publish("order_lines", """
                shop text, id bigint, total price not null, made_at timestamptz, u uuid, f real, mood mood, spot spot, grid int[][],
                doc jsonb, raw bytea, span interval, note text, primary key (shop, id) include (f)""");
        cluster.postgres()
                .execute(
                        "alter table order_lines alter note set storage external",
                        """
                insert into order_lines values ('a', 9007199254740993, 19.9, '2026-01-02 03:04:05+00', gen_random_uuid(), 0.1, 'ok',
                    '(1,2026-01-02)', '{{1,2},{3,NULL}}', '{"a":1}', '\\xff', '1 day', repeat('x', 9000))""",
                        // The row is gone before the source can read its large value.
                        "update order_lines set total = 1; delete from order_lines",
                        "insert into order_lines values ('b', 2, 0)");
        List<Event> events = events("order_lines", 4);

        try (URLClassLoader loader = compileRecords()) {
            Class<? extends Record> line = record(loader, "OrderLines");
            assertThat(events.get(0).row(line).toString())
                    .contains(
                            "id=9007199254740993, total=19.90, madeAt=Optional[2026-01-02T03:04:05Z]",
                            "Spot[x=Optional[1], at=Optional[2026-01-02]]",
                            "[[1, 2], [3, null]]");
            assertThat(events.get(1).row(line).toString()).contains("note=Column[isPresent=false");
            assertThat(events.get(2).key(record(loader, "OrderLines$Key")).toString())
                    .isEqualTo("Key[shop=a, id=9007199254740993]");
            assertThat(events.get(3).row(line).toString()).contains("madeAt=Optional.empty");
        }
    }

    @Test
    void shouldWriteRecordsForAnyNamesAndAnyNumberOfColumns() throws Exception {
        List<String> names =
                List.of("class", "to_string", "a_b", "aB", "1st", "line_2", "\u540d", "x\"\\u000a\n*/", "TABLE");
        publish(
                "list",
                names.stream()
                        .map(name -> TableName.quoted(name) + " int not null")
                        .collect(Collectors.joining(", ")));
        publish(
                "tables",
                IntStream.range(0, 300)
                        .mapToObj(i -> "c" + i + " bigint not null default " + i)
                        .collect(Collectors.joining(", ")));
        publish("\"Tables\"", "id int primary key");
        cluster.postgres()
                .execute("insert into list values (1, 2, 3, 4, 5, 6, 7, 8, 9)", "insert into tables default values");

        try (URLClassLoader loader = compileRecords()) {
            assertThat(events("list", 1).get(0).row(record(loader, "ListRow")).toString())
                    .isEqualTo(
                            "ListRow[classValue=1, toStringValue=2, aB=3, aB2=4, column1st=5, line2=6, column=7, xU000a=8, table=9]");
            assertThat(events("tables", 1)
                            .get(0)
                            .row(record(loader, "TablesRow2Part3"))
                            .toString())
                    .endsWith("c299=299]");
        }
    }

    @Test
    void shouldWriteTypeScriptWithTheNumbersOfTheSourceBeforeATableHasEvents() throws Exception {
        publish("fresh", "id bigint primary key");

        assertThat(output("types", "--typescript")).containsIgnoringWhitespaces("'public.fresh': { id: number; };");
        assertThat(List.of(
                        run("types"),
                        run("types", "--java", "--package", "my.class"),
                        run("types", "--java", "--stream", "none")))
                .map(CliRun::exitCode)
                .containsExactly(2, 2, 3);
    }

    @Test
    void shouldShowTheMigrationsOfATableUnderItsOldNameToo() throws Exception {
        publish("people", "id int primary key, mail text, score numeric(5,2)");
        cluster.postgres().execute("insert into people values (1)");
        events("people", 1);
        cluster.postgres().execute("""
        alter table people rename mail to email;
        alter table people alter score type numeric(9,2), add plan text default 'a default';
        alter table people rename to "our/people";
        insert into "our/people" values (2)""");
        events("our/people", 1);

        TableVersions.History history = client.tables("main").history("people");

        assertThat(history.table().columns())
                .map(column -> column.name() + " " + column.type())
                .containsExactly("id integer", "email text", "score numeric(9,2)", "plan text");
        assertThat(history.toString()).contains("column_renamed").doesNotContain("a default");
        assertThat(output("tables", "our/people"))
                .contains(
                        "The column mail was renamed to email.",
                        "from numeric(5,2) to numeric(9,2).",
                        "Its columns are id, mail, score.");
        assertThat(output("tables"))
                .contains("public.our/people", "id, email, score, plan")
                .doesNotContain("public.people");
        assertThat(run("tables", "nobody").exitCode()).isEqualTo(3);
    }

    @Test
    void shouldShowADoubt() throws Exception {
        publish("logins", "id int primary key, pw text");
        cluster.postgres().execute("insert into logins values (1)");
        events("logins", 1);

        // When the source reads the second row, the catalog cannot say any more which of two dropped columns was called
        // hash.
        cluster.postgres().execute("""
        alter table logins rename pw to hash; insert into logins values (2);
        alter table logins drop hash, add other text; alter table logins drop other; insert into logins values (3)""");
        events("logins", 3);

        assertThat(client.tables("main").history("logins").toString()).contains("\"may_be\":[\"pw\"]");
        assertThat(output("tables", "logins")).contains("whether hash is a new column or another name for pw");
    }

    @Test
    void shouldReadAllPagesOfALongHistory() throws Exception {
        publish("growing", "id int primary key");
        cluster.postgres().execute("""
        do $$ begin for i in 1..120 loop
            execute format('alter table growing add c%s int; insert into growing values (%s)', i, i);
        end loop; end $$""");
        events("growing", 120);

        assertThat(client.tables("main").history("growing").versions().stream()
                        .map(version -> version.columns().size())
                        .distinct()
                        .limit(120))
                .isEqualTo(IntStream.range(0, 120).mapToObj(i -> 121 - i).toList());
    }
}
