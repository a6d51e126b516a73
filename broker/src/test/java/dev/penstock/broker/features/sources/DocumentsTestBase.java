package dev.penstock.broker.features.sources;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.base.ports.LocalLog;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.flow.Replicator;
import dev.penstock.replicator.flow.SourceStatus;
import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.DocumentCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.DocumentDefinition;
import dev.penstock.storage.model.DocumentState;
import dev.penstock.storage.model.DocumentTree;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.TableName;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;

/** A real replicator between a Postgres and a real state machine. Each test has a database with a small shop. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class DocumentsTestBase {

    static final String NAME = "docs";
    static final ObjectMapper JSON = new ObjectMapper();
    static final DocumentTree ORDERS = root(
            "orders",
            one("customers", "id", "customer_id"),
            many("items", "order_id", "id", one("products", "id", "product_id")));
    static final String ORDERS_IN_SQL = """
            select to_jsonb(o) || jsonb_build_object(
                'customers', (select to_jsonb(c) from customers c where c.id = o.customer_id),
                'items', array(select to_jsonb(i) || jsonb_build_object('products', (select to_jsonb(p) from products p where p.id = product_id))
                               from items i where order_id = o.id order by i.id))
            from orders o
            """;
    private static final String SHOP = """
            create table customers(id int primary key, name text);
            create table products(id int primary key, title text);
            create table orders(id int primary key, customer_id int references customers on delete set null, note text);
            create table items(id int primary key, order_id int references orders on delete cascade on update cascade,
                               product_id int references products on delete cascade);
            insert into customers values (1, 'Ada'), (2, 'Bo');
            insert into products values (1, 'pen'), (2, 'ink');
            insert into orders values (1, 1), (2, 2), (3, null);
            insert into items values (10, 1, 1), (9, 1, 2), (200, 2, 1)
            """;

    private TestPostgres postgres;
    private Connection connection;
    private Replicator replicator;
    private List<ChangeEvent> events;
    private long readTo;
    private int taken;
    LocalLog log;

    SourceConfig config;

    @BeforeAll
    final void startPostgres() throws IOException, SQLException {
        postgres = TestPostgres.started("synchronous_commit=local", "synchronous_standby_names=nobody")
                .createReader();
    }

    @AfterAll
    final void stopPostgres() throws IOException {
        postgres.close();
    }

    @BeforeEach
    final void createShop() throws SQLException {
        try (Connection admin = postgres.connect();
                Statement statement = admin.createStatement()) {
            statement.execute("select pg_terminate_backend(pid, 30000) from pg_stat_activity where datname = 'shop'");
            statement.execute("drop database if exists shop with (force)");
            statement.execute("create database shop");
        }
        connection = connect();
        sql(SHOP);
        log = new LocalLog();
        config = new SourceConfig(
                "main",
                "jdbc:postgresql://localhost:" + postgres.port() + "/shop",
                TestPostgres.READER,
                () -> TestPostgres.PASSWORD,
                "penstock",
                "penstock",
                List.of(),
                "c1u5ter",
                "n1",
                new SourceConfig.Limits(1 << 20, 512 << 10, 20_000, 10, 8 << 20, 15_000, true),
                false,
                SettingValues.NONE);
        events = new ArrayList<>();
        readTo = 0;
        taken = 0;
    }

    @AfterEach
    final void closeShop() throws SQLException {
        stopLeader();
        connection.close();
    }

    static DocumentTree root(String table, DocumentTree... with) {
        return DocumentTree.root(new TableName("public", table), List.of(), List.of(with));
    }

    static DocumentTree one(String table, String column, String parentColumn, DocumentTree... with) {
        return new DocumentTree(
                table,
                new TableName("public", table),
                List.of(),
                false,
                List.of(new DocumentTree.Join(column, parentColumn)),
                List.of(with));
    }

    static DocumentTree many(String table, String column, String parentColumn, DocumentTree... with) {
        return new DocumentTree(
                table,
                new TableName("public", table),
                List.of(),
                true,
                List.of(new DocumentTree.Join(column, parentColumn)),
                List.of(with));
    }

    Connection connect() throws SQLException {
        return postgres.connect("shop");
    }

    void sql(String... statements) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    /** Returns the events of the first build. */
    List<String> build(DocumentTree tree) throws SQLException {
        return build(tree, "for all tables");
    }

    List<String> build(DocumentTree tree, String published) throws SQLException {
        sql("create publication penstock " + published);
        submit(new Command.SourceIntent("main", "shop", "penstock", "penstock"));
        define(tree, 0);
        startLeader();
        await(() -> replicator.status().state() == SourceStatus.State.STREAMING);
        return after();
    }

    void define(DocumentTree tree, int rate) {
        submit(new DocumentCommand.PutDocuments(1, new DocumentDefinition(NAME, tree, rate, ""), false));
    }

    void startLeader() {
        log.lead(true);
        long term = log.leadership().term();
        replicator = new Replicator(config, new RaftReplicatedLog("main", log, log, term), term);
        replicator.start();
    }

    void stopLeader() {
        replicator.close();
    }

    void acceptGap() {
        await(() -> replicator.status().state() == SourceStatus.State.STOPPED);
        replicator.acceptGap().join();
    }

    void submit(Command command) {
        assertThat(log.submit(List.of(command)).join().replies().get(0)).isNotInstanceOf(Reply.Rejected.class);
    }

    /** Runs the statements, waits until their documents are said to be in the log, and returns the events since the last call. */
    List<String> after(String... statements) throws SQLException {
        sql(statements);
        long end = awaitSource();
        await(() -> state().settledOffset() >= end);
        return news();
    }

    /** Returns an offset above those of all commits so far. */
    long awaitSource() throws SQLException {
        String prefix = UUID.randomUUID().toString();
        sql("select pg_logical_emit_message(true, '" + prefix + "', '')");
        await(() -> events().stream().anyMatch(event -> event.subject().name().equals(prefix)));
        return readTo;
    }

    /** Returns the action and the key of each event of a document since the last call. */
    List<String> news() {
        List<ChangeEvent> fresh = events().subList(taken, events.size());
        taken = events.size();
        return fresh.stream()
                .filter(event -> event.subject().derived())
                .map(event -> (event.action() + " " + text(event.key()).replaceAll("\"\\w+\":|[{}\"]", "")).strip())
                .toList();
    }

    List<ChangeEvent> events() {
        try (MachineView view = log.openView()) {
            StreamState stream = view.stream(1).orElseThrow();
            readTo = Math.max(readTo, stream.earliest());
            while (readTo < stream.end()) {
                EventBatch batch =
                        BatchCodec.decode(view.batchAt(1, readTo).orElseThrow().encoded());
                IntStream.range(0, batch.size()).mapToObj(batch::event).forEach(events::add);
                readTo += batch.size();
            }
        }
        return events;
    }

    /** Returns what a reader has who applies all events. */
    Collection<String> documents() {
        Map<String, String> byKey = new LinkedHashMap<>();
        events().stream().filter(event -> event.subject().derived()).forEach(event -> {
            switch (event.action()) {
                case TRUNCATE -> byKey.clear();
                case DELETE -> byKey.remove(text(event.key()));
                case SCHEMA -> {}
                default -> byKey.put(text(event.key()), text(event.record()));
            }
        });
        return byKey.values();
    }

    void assertEqualTo(String query) throws SQLException, IOException {
        Set<JsonNode> missing = new HashSet<>();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            while (row.next()) {
                missing.add(JSON.readTree(row.getString(1)));
            }
        }
        for (String document : documents()) {
            assertThat(missing.remove(JSON.readTree(document)))
                    .as("the query returns %s", document)
                    .isTrue();
        }
        assertThat(missing).isEmpty();
    }

    DocumentState state() {
        return read(view -> view.documents(1, NAME)).orElseThrow();
    }

    <T> T read(Function<MachineView, T> reading) {
        try (MachineView view = log.openView()) {
            return reading.apply(view);
        }
    }

    static String text(byte[] json) {
        return new String(json, StandardCharsets.UTF_8);
    }

    static void await(Callable<Boolean> condition) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(20))
                .pollInSameThread()
                .until(condition);
    }
}
