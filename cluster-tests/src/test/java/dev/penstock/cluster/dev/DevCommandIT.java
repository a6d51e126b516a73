package dev.penstock.cluster.dev;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.client.ConsumeOptions;
import dev.penstock.client.Event;
import dev.penstock.client.GroupConsumer;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.Timers;
import dev.penstock.local.process.BrokerProgram;
import dev.penstock.testkit.FreePorts;
import dev.penstock.testkit.TestPostgres;
import dev.penstock.testkit.Weight;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A developer's day beside {@code penstock dev}, with one worker that is never started again. */
@Tag("slow")
@Weight(Weight.Kind.PROCESSES)
class DevCommandIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final String ORDERS =
            "create table orders (id int primary key, secret text, at timestamptz default now()); create index on orders (at);";
    private static final String FILE = """
            sources:
              - {name: shop, url: '${PRODUCTION_URL}', password: {env: PRODUCTION_PASSWORD}, tables: [public.*]}
            timers:
              - {name: due, table: public.orders, due: at}
            groups:
              - {name: worker, stream: shop, filter: {tables: [public.*, timers.due]}}
            """;
    private static final String OBJECTS = """
            select slot_name from pg_replication_slots union all select pubname from pg_publication
            union all select evtname from pg_event_trigger union all select nspname from pg_namespace where nspname like 'penstock%'
            order by 1
            """;

    @TempDir
    Path directory;

    private final TestPostgres postgres;
    private final int port = FreePorts.row(1);
    private final Map<String, String> variables = new HashMap<>();
    private final List<Process> started = new ArrayList<>();
    private final List<GroupConsumer> workers = new ArrayList<>();
    private final Queue<String> handled = new ConcurrentLinkedQueue<>();

    private record Dev(Process process, Path log, Path env) {
        void awaitLine(String text) {
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(log).content().contains(text));
        }

        PenstockClient client() throws IOException {
            await().atMost(TIMEOUT).until(() -> Files.exists(env) || !process.isAlive());
            assertThat(env).as(Files.readString(log)).exists();
            Properties variables = new Properties();
            try (InputStream in = Files.newInputStream(env)) {
                variables.load(in);
            }
            return new PenstockClient(
                    URI.create(variables.getProperty("PENSTOCK_URL")), variables.getProperty("PENSTOCK_TOKEN"));
        }

        int exitCode() {
            await().atMost(TIMEOUT).until(() -> !process.isAlive());
            return process.exitValue();
        }
    }

    DevCommandIT() throws IOException, SQLException {
        postgres = TestPostgres.started();
        postgres.execute("create role app login replication password 'secret'", "create database shop owner app");
    }

    @AfterEach
    void stop() throws Exception {
        workers.forEach(GroupConsumer::close);
        for (Process process : started) {
            process.destroy();
            process.waitFor();
        }
        postgres.close();
    }

    @Test
    void shouldFollowMigrationsTheFileAndARestartAsASuperuser() throws Exception {
        save(FILE);
        Dev dev = dev("postgres", "--http-port=" + port);
        dev.awaitLine("is ready");
        dev.awaitLine("not applied yet: resources.yaml:4: timer due");
        assertThat(dev.env()).doesNotExist();

        sql(ORDERS
                + "insert into orders values (1); create table keyless as select 1 as id; update keyless set id = 2");
        PenstockClient client = work(dev);
        awaitHandled("insert orders 1");
        dev.awaitLine("public.keyless is not captured");
        sql("alter table orders drop constraint orders_pkey; update orders set id = 0; drop schema public cascade");
        dev.awaitLine("waiting for a migration: timer_broken");
        sql("create schema public;" + ORDERS + "insert into orders values (2)");
        awaitHandled("insert orders 2", "insert due 2");

        sql(
                "create table visits (id int primary key) partition by hash (id);"
                        + "create table visits_0 partition of visits for values with (modulus 1, remainder 0); insert into visits values (1)");
        awaitHandled("insert visits_0 1");
        sql("create publication penstock with (publish_via_partition_root = true)");
        dev.awaitLine("capturing public.visits\n");
        sql("insert into visits values (2); drop publication penstock");
        awaitHandled("insert visits 2");

        client.createGroup(GroupSpec.named("by-hand"));
        save(FILE + "  - {name: second, fliter: {}}");
        dev.awaitLine("resources.yaml:7: groups[1].fliter");
        save(FILE.replace("{name: due,", "{name: renamed,").replace("worker", "wroker"));
        dev.awaitLine("applied: delete timer due");
        assertThat(client.timers().list()).extracting(Timers.Timer::name).containsExactly("renamed");
        assertThat(client.groups()).hasSize(3);
        save(FILE);

        List<String> abandoned = postgres.queryIn("shop", OBJECTS);
        dev.process().destroyForcibly();
        await().atMost(TIMEOUT).until(() -> Files.notExists(dev.env()));
        dev("postgres", "--http-port=" + port).awaitLine("is ready");
        sql("insert into orders values (3)");
        awaitHandled("insert orders 3");
        assertThat(postgres.queryIn("shop", OBJECTS)).doesNotContainAnyElementsOf(abandoned);
    }

    @Test
    void shouldFollowResetsAndDroppedDatabasesWithoutASuperuser() throws Exception {
        save(FILE);
        sql(ORDERS);
        Dev dev = dev("app:secret", "--http-port=" + port, "--data-dir=kept");
        PenstockClient client = work(dev);

        sql("drop schema public cascade; create schema public;" + ORDERS + "insert into orders values (1)");
        awaitHandled("read orders 1", "insert due 1");

        dev.awaitLine("sources pause shop");
        client.sources().pause("shop");
        replaceDatabase();
        dev.awaitLine("changes are captured again");
        sql("insert into orders values (2)");
        awaitHandled("insert orders 2", "insert due 2");

        dev.process().destroy();
        dev.exitCode();
        assertThat(dev.log()).content().doesNotContain("critical");
        replaceDatabase();
        sql("insert into orders values (3)");
        dev("app:secret", "--http-port=" + port, "--data-dir=kept").awaitLine("is ready");
        sql("insert into orders values (4)");
        awaitHandled("read orders 3", "insert orders 4", "insert due 4");
    }

    @Test
    void shouldStopOrRefuseIfAColumnCannotBeExcluded() throws Exception {
        save("""
                sources: [{name: shop, excluded_columns: {public.orders: [id, secret]}}]
                groups: [{name: worker, stream: shop}]
                """);
        Dev dev = dev("postgres", "--http-port=" + port);
        work(dev);

        sql(ORDERS + "insert into orders values (1)");

        dev.awaitLine("sources include-column shop");
        assertThat(handled).noneMatch(event -> event.startsWith("insert"));
        Dev refused = dev("postgres", "--http-port=0");
        assertThat(refused.exitCode()).isEqualTo(1);
        refused.awaitLine("excluded_columns: id belongs to the key");
    }

    @Test
    void shouldRefuseADatabaseOfAClusterThatIsDown() throws Exception {
        save(FILE);
        sql(ORDERS);
        postgres.executeIn("shop", "select pg_create_logical_replication_slot('production', 'pgoutput')");

        for (Dev refused :
                List.of(dev("postgres", "--http-port=" + port), dev("app:secret", "--http-port=0", "--throwaway"))) {
            assertThat(refused.exitCode()).isEqualTo(1);
            assertThat(refused.log())
                    .content()
                    .contains("penstock dev: use a database of your own", "slot production")
                    .doesNotContain("starting a node");
        }

        assertThat(postgres.queryIn("shop", OBJECTS)).containsExactly("production");
    }

    @Test
    void shouldLeaveNothingOfThrowawayNodes() throws Exception {
        save(FILE.replace("[public.*]", "[public.orders], excluded_columns: {public.orders: [secret]}"));
        sql(ORDERS + "create table sessions (id int primary key)");
        Dev dev = dev("postgres", "--http-port=0", "--throwaway");
        Files.writeString(directory.resolve("wrong.yaml"), FILE.replace("public.orders", "public.missing"));
        Dev refused = applying("wrong.yaml", "postgres", "--http-port=0", "--throwaway");
        PenstockClient client = dev.client();

        assertThat(refused.exitCode()).isEqualTo(1);
        refused.awaitLine("wrong.yaml:4: timer due: there is no table public.missing");
        sql("insert into sessions values (1); insert into orders values (1, 'hidden')");
        Event first = client.receive("worker", ReceiveOptions.upTo(1).waiting(Duration.ofSeconds(20)))
                .messages()
                .get(0)
                .event();
        dev.process().getOutputStream().close();

        assertThat(first.row().fieldNames()).toIterable().containsExactly("id", "at");
        assertThat(dev.exitCode()).isZero();
        assertThat(postgres.queryIn("shop", OBJECTS)).isEmpty();
        assertThat(directory.resolve("tmp")).isEmptyDirectory();
        assertThat(List.of(dev.env(), refused.env(), directory.resolve("state")))
                .allMatch(Files::notExists);
        postgres.execute("drop database shop");
    }

    @Test
    void shouldTouchOnlyWhatIsNamedAndLeaveNothingAfterAKill() throws Exception {
        postgres.execute("create database production", "create database copy");
        postgres.executeIn("production", ORDERS);
        String sink = "  - {name: %s, type: postgres, database: '" + postgres.url("postgres", "production")
                + "', create_tables: true, filter: {tables: [public.orders]}}\n";
        save(FILE.replace("[public.*]", "[public.orders], excluded_columns: {public.orders: [secret]}") + "sinks:\n"
                + sink.formatted("reports") + sink.formatted("named"));
        sql(ORDERS);
        variables.putAll(Map.of(
                "PENSTOCK_SOURCE__URL",
                postgres.url("postgres", "production"),
                "PENSTOCK_SOURCE__TABLES",
                "public.orders"));
        Dev dev = dev(
                "app:secret",
                "--http-port=0",
                "--throwaway",
                "--destination=named=" + postgres.url("postgres", "copy"));
        PenstockClient client = dev.client();

        sql("insert into orders values (1)");
        client.waitFor("named", TIMEOUT);

        assertThat(postgres.queryIn("copy", "select id from orders")).containsExactly("1");
        assertThat(postgres.queryIn(
                        "production", "select id::text from orders union all select pubname from pg_publication"))
                .isEmpty();
        assertThat(client.sinks().list()).hasSize(1);
        assertThat(dev.log())
                .content()
                .contains("add --destination reports=ADDRESS", "add --node-env PENSTOCK_SOURCE__");

        dev.process().destroyForcibly();
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(postgres.queryIn("shop", OBJECTS)).isEmpty());
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(directory.resolve("tmp")).isEmptyDirectory());
        sql("alter table orders drop column at");
    }

    private Dev dev(String user, String... options) throws IOException {
        return applying("resources.yaml", user, options);
    }

    private Dev applying(String file, String user, String... options) throws IOException {
        Path log = directory.resolve(started.size() + ".log");
        Path env = directory.resolve(started.size() + ".env");
        List<String> command = new ArrayList<>(BrokerProgram.command());
        command.addAll(
                List.of("dev", "--database-url=" + postgres.url(user, "shop"), "--apply=" + file, "--env-file=" + env));
        command.addAll(List.of(options));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().putAll(variables);
        builder.environment().put("XDG_STATE_HOME", directory.resolve("state").toString());
        builder.environment()
                .put(
                        "PENSTOCK_JAVA_OPTS",
                        "-XX:TieredStopAtLevel=1 -Djava.io.tmpdir="
                                + Files.createDirectories(directory.resolve("tmp")));
        Process process = builder.start();
        started.add(process);
        return new Dev(process, log, env);
    }

    private PenstockClient work(Dev dev) throws IOException {
        PenstockClient client = dev.client();
        GroupConsumer worker = client.consumer(
                "worker",
                message -> {
                    Event event = message.event();
                    handled.add(event.action() + " " + event.table() + " "
                            + event.row().path("id"));
                },
                ConsumeOptions.defaults());
        workers.add(worker);
        new Thread(worker, "worker").start();
        return client;
    }

    private void awaitHandled(String... events) {
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(handled).contains(events));
    }

    private void replaceDatabase() throws SQLException {
        await().until(() -> postgres.query("select 1 from pg_replication_slots where active")
                .isEmpty());
        postgres.execute("drop database shop", "create database shop owner app");
        sql(ORDERS);
    }

    private void save(String text) throws IOException {
        Files.writeString(directory.resolve("resources.yaml"), text);
    }

    /** Runs the statements in one transaction, as the role of the application. */
    private void sql(String statements) throws SQLException {
        postgres.executeIn("shop", "set role app", "begin;" + statements + "; commit");
    }
}
