package dev.penstock.broker.features.documents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.client.Documents;
import dev.penstock.client.Documents.Tree;
import dev.penstock.client.PenstockClient;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Definitions of documents and their readers, against real nodes and a real Postgres. */
@Tag("slow")
@OnSharedCluster
class DocumentsIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String TOKEN = InProcessCluster.TOKEN;
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String SCHEMA = """
            create schema billing;
            create schema documents;
            create table documents.scans (id int primary key);
            create table staff (id int primary key, boss_id int references staff);
            create table addresses (id int primary key, city text);
            create table customers (id int primary key, email text, home_id int references addresses, work_id int references addresses);
            create table products (id int primary key, name text unique);
            create table orders (id int primary key, customer_id int references customers, gift text, staff int references staff);
            create table items (id int primary key, order_id int references orders, product_id int references products);
            create table billing."a.b; --" (id int primary key, "it's" int references orders);
            create table payments (id int primary key, order_id int) partition by range (id);
            create table payments_1 partition of payments (foreign key (order_id) references orders) for values from (0) to (10);
            create table payments_2 partition of payments (foreign key (order_id) references orders) default;
            alter publication penstock add table documents.scans, staff, addresses, customers, products, orders, items, billing."a.b; --", payments;
            grant usage on schema billing to public;
            grant select on all tables in schema public, billing to public;
            insert into staff values (1, null), (2, 1);
            insert into addresses values (1, 'Graz'), (2, 'Linz');
            insert into customers values (1, 'ada@example.com', 1, 2);
            insert into products values (1, 'pen'), (2, 'ink');
            insert into orders values (1, 1, 'ink', 2), (2, null, null, null);
            insert into items values (2, 1, 2), (1, 1, 1);
            insert into billing."a.b; --" values (5, 1);
            insert into payments values (3, 1), (13, 1)
            """;

    private static InProcessCluster cluster;
    private static int follower;
    private static PenstockClient client;

    @TempDir
    static Path home;

    @BeforeAll
    static void start(InProcessCluster shared) throws Exception {
        cluster = shared;
        follower = cluster.follower();
        client = cluster.client(follower);
        cluster.postgres().execute(SCHEMA);
        output("documents add order_docs --root public.orders --with customers --with items.products");
        awaitLive("order_docs");
        cluster.postgres().execute("insert into documents.scans values (1)");
        await().atMost(TIMEOUT)
                .until(() -> cluster.get(follower, "/v1/streams/main/events?tables=documents.scans")
                        .contains("insert"));
    }

    private static CliRun run(String command) {
        return CliRun.of(home, (command + " --url " + cluster.uri(follower, "") + " --token " + TOKEN).split(" ", -1));
    }

    private static String output(String command) {
        CliRun run = run(command);
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out();
    }

    private static void awaitLive(String name) {
        await().atMost(TIMEOUT)
                .until(
                        () -> client.documents().describe(name),
                        one -> one.state().equals("live"));
    }

    private static JsonNode post(String path, String body) throws Exception {
        return JSON.readTree(
                cluster.send(follower, "POST", path, body.replace('\'', '"')).body());
    }

    private static Documents.Preview preview(String root, String... with) {
        return client.documents().preview(null, Tree.of(root, with), List.of());
    }

    private static String follow(String token, String query) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        cluster.uri(follower, "/v1/streams/main?offset=-1&token=" + token + query))
                .build();
        HttpResponse<String> response = HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    @Test
    void shouldDeliverDocumentsToAGroupThatNamesThem() throws Exception {
        assertThat(run("groups create search --table documents.order_docs --at earliest")
                        .err())
                .doesNotContain("warning");

        List<JsonNode> records =
                post("/v1/groups/search/receive", "{'max':10,'wait':'20s'}").findValues("record");

        assertThat(records).hasSize(2);
        assertThat(records.get(0).at("/customers/email").asText()).isEqualTo("ada@example.com");
        assertThat(records.get(0).path("items").findValuesAsText("name")).containsExactly("pen", "ink");
        assertThat(output("history order_docs 1 --json")).contains("ada@example.com");
        assertThat(output("tables")).contains("documents.order_docs");
        assertThat(output("types --typescript"))
                .contains("'documents.order_docs': {", "products: {id: number; name: string | null} | null}[];");
    }

    @ParameterizedTest
    @CsvSource({"plain, ''", "of-schema, ' --table documents.*'", "of-all, ' --table *.*'"})
    void shouldGiveOtherGroupsOnlyTheRealTables(String group, String filter) throws Exception {
        output("groups create " + group + " --at earliest" + filter);

        assertThat(post("/v1/groups/" + group + "/receive", "{'max':1000,'wait':'20s'}")
                        .findValuesAsText("table"))
                .contains("scans")
                .doesNotContain("order_docs");
    }

    @Test
    void shouldNotEndAWaitBeforeTheDocumentsOfARewrite() throws Exception {
        cluster.postgres().execute("""
            create table labels (id int primary key, name text); insert into labels values (1, 'a');
            grant select on labels to public; alter publication penstock add table labels""");
        output("documents add labels --root public.labels");
        awaitLive("labels");
        output("groups create printer --table documents.labels --at latest");

        cluster.postgres().execute("alter table labels alter name type text using upper(name)");

        assertThat(post("/v1/groups/printer/wait", "{'timeout':'1s'}").toString())
                .contains("WAIT_TIMEOUT");
        output("groups delete printer --yes");
        output("documents rm labels --yes");
    }

    @Test
    void shouldKeepDocumentsFromReadsThatDoNotNameThem() throws Exception {
        String events = "/v1/streams/main/events";
        String offset = JSON.readTree(cluster.get(follower, events + "?tables=documents.order_docs"))
                .requiredAt("/events/0/offset")
                .asText();
        String hiding = URLEncoder.encode("{\"exclude\":{\"public.customers\":[\"email\"]}}", StandardCharsets.UTF_8);

        for (String query : List.of("", "?order=desc", "?tables=documents.*", "?actions=read,insert")) {
            assertThat(cluster.get(follower, events + query)).contains("scans").doesNotContain("order_docs");
        }
        assertThat(cluster.get(follower, "/v1/streams/main?offset=-1"))
                .contains("scans")
                .doesNotContain("order_docs");
        assertThat(cluster.get(follower, events + "/" + offset + "/transaction"))
                .contains("\"events\":[]");
        assertThat(cluster.get(follower, events + "/" + offset)).contains("ada@example.com");
        assertThat(cluster.send(follower, "GET", events + "/" + offset + "?transform=" + hiding, "")
                        .statusCode())
                .isEqualTo(403);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'tables':['*.*']}                  | &tables=documents.order_docs | false
            {'tables':['documents.*']}          | &tables=documents.order_docs | false
            {'tables':['documents.order_docs']} | ``                           | true
            {'tables':['documents.order_docs']} | &actions=read                | true
            """)
    void shouldLetOnlyTheTokenNameTheDocumentsOfItsHolder(String granted, String asked, boolean gets) throws Exception {
        String token = post("/v1/streams/main/tokens", "{'start':'earliest','filter':" + granted + "}")
                .required("token")
                .asText();

        assertThat(follow(token, asked).contains("ada@example.com")).isEqualTo(gets);
    }

    @Test
    void shouldShowANewTokenNothingThatADocumentHadBefore() throws Exception {
        cluster.postgres()
                .execute(
                        "create table memos (id int primary key, body text)",
                        "grant select on memos to public",
                        "alter publication penstock add table memos",
                        "insert into memos values (1, 'former one'), (2, 'former two')");
        output("documents add memo_docs --root public.memos");
        awaitLive("memo_docs");
        String token = post("/v1/streams/main/tokens", "{'filter':{'tables':['documents.memo_docs']}}")
                .required("token")
                .asText();

        // An event has the time at which it was built, so a reader cannot tell these from changes just before the
        // token.
        cluster.postgres().execute("update memos set body = 'new' where id = 1", "delete from memos where id = 2");

        String seen = await().atMost(TIMEOUT)
                .until(() -> follow(token, ""), text -> text.contains("delete") && text.contains("update"));
        assertThat(seen).doesNotContain("former").contains("\"changes_withheld\":[\"body\"]");
        assertThat(JSON.readTree(follow(token, "&where=record.body%3D%3D%27other%27"))
                        .findValues("record"))
                .as("a page's own condition gets each delete, because it cannot decide")
                .containsExactly(JSON.readTree("{\"id\":2}"));
    }

    @Test
    void shouldRefuseARuleThatDoesNotReachIntoTheDocuments() {
        String create =
                "groups create hiding --table documents.order_docs --transform {\"exclude\":{\"public.customers\":[\"email\"]";

        assertThat(run(create + "}}").err())
                .containsIgnoringWhitespaces("hides public.customers.email, but not within documents.order_docs");
        output(create + ",\"documents.order_docs\":[\"customers\"]}}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            customers.addresses on work_id as work (city)                  | /customers/work | {"city":"Linz"}
            public.items.products (name) & items (id)                      | /items/1        | {"id":2,"products":{"name":"ink"}}
            products on gift = name (id)                                   | /products       | {"id":2}
            payments (id)                                                  | /payments       | [{"id":3},{"id":13}]
            billing."a.b; --" as "x'y" (it's)                              | /x'y            | [{"it's":1}]
            clerk.staff on boss_id = id as boss (id) & staff as clerk      | /clerk/boss     | {"id":1}
            """)
    void shouldResolveJoins(String with, String member, String json) {
        Documents.Preview preview = preview("orders", with.split(" & ", -1));

        assertThat(preview.document()).as(preview.findings().toString()).isNotNull();
        assertThat(preview.document().at(member)).hasToString(json);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            customers.orders           | is a cycle
            items.products.items       | is a cycle
            customers.addresses        | 'customers.addresses on home_id = id' or 'customers.addresses on work_id = id'
            staff                      | has a column staff
            items & customers as items | two tables would have the name 'items'
            products                   | did you mean 'items.products'?
            custmers                   | did you mean customers?
            customers (emial)          | did you mean email?
            notes                      | name the columns
            products on name = gift    | write 'products on gift = name'
            products on gift = id      | operator does not exist
            """)
    void shouldRefuseATreeWithTheReason(String with, String reason) {
        assertThatThrownBy(() ->
                        client.documents().add("refused", null, Tree.of("orders", with.split(" & ", -1)), null))
                .hasMessageContaining(reason);
    }

    @Test
    void shouldRefuseADeepTreeAndNamesThatAreTaken() {
        String[] bosses = IntStream.range(0, 6)
                .mapToObj(level -> "boss.".repeat(level) + "staff on boss_id = id as boss")
                .toArray(String[]::new);

        assertThat(preview("staff", Arrays.copyOf(bosses, 5)).document()).isNotNull();
        assertThatThrownBy(() -> preview("staff", bosses)).hasMessageContaining("at most 5 levels");
        assertThat(run("documents add scans --root orders").err()).contains("has a table documents.scans");
        assertThat(run("documents add order_docs --root orders").exitCode()).isEqualTo(ExitCode.CONFLICT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "customers", "staff"})
    void shouldAcceptAllTablesThatItOffers(String root) {
        String[] offered = preview(root).tables().stream()
                .filter(table -> !table.joined())
                .map(Documents.Table::entry)
                .toArray(String[]::new);

        assertThat(offered).hasSizeGreaterThan(2);
        assertThat(preview(root, offered).tables())
                .filteredOn(Documents.Table::joined)
                .extracting(Documents.Table::entry)
                .contains(offered);
    }

    @Test
    void shouldGiveTheSqlThatEndsEachFinding() throws Exception {
        cluster.postgres().execute("""
                create schema fleet;
                create table fleet.cars (id int primary key);
                create table fleet.trips (id int primary key, car_id int not null references fleet.cars);
                create table fleet.stops (trip_id int references fleet.trips);
                alter table fleet.cars enable row level security;
                alter publication penstock add table fleet.trips (id)""");

        List<Documents.Finding> findings = preview("fleet.cars", "trips.stops").findings();

        assertThat(findings)
                .extracting(Documents.Finding::check)
                .containsOnly("publication", "privilege", "row_security", "index", "replica_identity");
        assertThat(run("documents add cars --root fleet.cars").err())
                .containsIgnoringWhitespaces("ADD TABLE \"fleet\".\"cars\"");
        cluster.postgres()
                .execute(findings.stream()
                        .flatMap(finding -> finding.sql().stream())
                        .toArray(String[]::new));
        // The wider identity of trips would have stopped its updates while the column list lacked car_id.
        List<Documents.Finding> next = preview("fleet.cars", "trips.stops").findings();
        assertThat(next).extracting(Documents.Finding::check).containsExactly("replica_identity");
        cluster.postgres().execute(next.getFirst().sql().toArray(String[]::new));
        assertThat(preview("fleet.cars", "trips.stops").findings()).isEmpty();
    }

    @Test
    void shouldApplyAFileAndAlertUntilItFollowsAMigration() throws Exception {
        cluster.postgres().execute("""
                create table books (id int primary key);
                create table pages (id int primary key, book_id int references books, body text);
                grant select on books, pages to public;
                alter publication penstock add table books, pages""");
        String yaml = """
                groups:
                  - {name: library, filter: {tables: [documents.books]}, transform: {exclude: {documents.books: [pages]}}}
                documents:
                  - {name: books, root: books, with: [pages(body)]}
                """;
        Path file = Files.writeString(home.resolve("books.yaml"), yaml);
        output("apply -f " + file);
        awaitLive("books");
        output("plan -f " + file);
        assertThat(output("export")).contains("pages (body)");

        cluster.postgres().execute("alter table pages rename body to words");
        await().atMost(TIMEOUT).untilAsserted(() -> output("documents preview books"));
        output("plan -f " + file);
        output("documents rebuild books");
        awaitLive("books");

        cluster.postgres().execute("alter table pages drop column words");
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(cluster.get(follower, "/v1/alerts")).contains("documents_broken"));
        assertThat(run("documents preview books").err()).contains("public.pages has no column body");

        output("apply -f " + Files.writeString(file, yaml.replace("(body)", "")));
        output("documents show books --wait");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(cluster.get(follower, "/v1/alerts"))
                        .doesNotContain("documents_broken", "names_unpublished"));

        output("documents rm books --yes");
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(cluster.get(follower, "/v1/alerts")).contains("names_unpublished"));
    }

    @Test
    void shouldReadANewlyPublishedRowThatIsUpdatedBeforeTheBuildReachesIt() throws Exception {
        cluster.postgres().execute("""
                create table parts (id int primary key, v int);
                grant select on parts to public;
                insert into parts select generate_series(1, 8), 0;
                alter publication penstock add table parts where (id = 1)""");
        output("documents add part_docs --root public.parts --rate 1");
        awaitLive("part_docs");
        String events = "/v1/streams/main/events?tables=documents.part_docs";

        cluster.postgres().execute("""
                alter publication penstock drop table parts;
                alter publication penstock add table parts""");
        await().atMost(TIMEOUT).until(() -> cluster.get(follower, events).contains("{\"id\":2"));
        cluster.postgres().execute("update parts set v = 1 where id = 8");
        awaitLive("part_docs");
        JsonNode reads = JSON.readTree(cluster.get(follower, events + "&actions=read"));
        output("documents rm part_docs --yes");

        assertThat(reads.findValues("record")).map(row -> row.get("id").asInt()).containsOnly(1, 2, 3, 4, 5, 6, 7, 8);
    }
}
