package dev.penstock.cluster.bench;

import dev.penstock.client.Documents;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.Received;
import dev.penstock.cluster.measure.Await;
import dev.penstock.cluster.measure.Rounds;
import dev.penstock.cluster.measure.Samples;
import dev.penstock.cluster.rig.ClusterRig;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.postgresql.PGConnection;

/**
 * Measures builds of documents in turn with the same join under COPY, and then the time from a changed child to a consumer. All tables have
 * the default replica identity, so each build also stores the links of the items. Confined to one thread.
 */
public final class DocumentsBench implements Benchmark {

    private static final double TARGET_RATIO = 0.5;
    private static final double TARGET_MILLIS = 100;
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Duration POLL = Duration.ofMillis(50);
    private static final String NAME = "order_docs";
    private static final String BUILD = "documents built";
    private static final String COPY = "the join under COPY";

    private static final String SHOP = """
            create schema shop;
            set search_path = shop;
            create table customers as select n as id, 'Customer ' || n as name, md5('c' || n) || '@example.com' as email
                from generate_series(0, 9999) n;
            create table products as select n as id, 'Product ' || md5('p' || n) as name, round(n / 7.0, 2) as price
                from generate_series(0, 999) n;
            create table orders as select n as id, mod(n, 10000) as customer_id, 'paid' as status, clock_timestamp() as placed_at
                from generate_series(0, %1$s - 1) n;
            create table items as select n as id, n / 3 as order_id, mod(n, 997) as product_id, 1 as quantity
                from generate_series(0, 3 * %1$s - 1) n;
            alter table customers add primary key (id);
            alter table products add primary key (id);
            alter table orders add primary key (id), add foreign key (customer_id) references customers;
            alter table items add primary key (id), add foreign key (order_id) references orders, add foreign key (product_id) references products;
            create index on orders(customer_id);
            create index on items(order_id);
            create index on items(product_id);
            grant usage on schema shop to %2$s;
            grant select on all tables in schema shop to %2$s;
            alter publication %3$s add table customers, products, orders, items
            """;

    private static final String JOIN = """
            copy (select to_json(d) from (
                select o.*, (select to_json(c) from shop.customers c where c.id = o.customer_id) as customers,
                       (select json_agg(line order by id) from (
                            select i.*, (select to_json(p) from shop.products p where p.id = i.product_id) as products
                            from shop.items i where i.order_id = o.id) line) as items
                from shop.orders o) d) to stdout
            """;

    public record Options(int orders, int rounds, int changes, int httpPort, int postgresPort) {}

    private final Options options;
    private final PrintStream talk;

    public DocumentsBench(Options options, PrintStream talk) {
        this.options = options;
        this.talk = talk;
    }

    @Override
    public Report run() throws Exception {
        try (BenchRun run = BenchRun.start(options.httpPort(), options.postgresPort(), talk);
                ClusterRig rig = run.rig("documents", List.of());
                Connection connection =
                        DriverManager.getConnection(run.postgres().jdbcUrl())) {
            run.step("writing " + options.orders() + " orders");
            run.execute(SHOP.formatted(
                    options.orders(), rig.names().role(), rig.names().publication()));
            run.execute("vacuum analyze");
            run.step("starting three nodes");
            rig.start();
            return measure(run, rig, connection);
        }
    }

    private Report measure(BenchRun run, ClusterRig rig, Connection connection) throws Exception {
        PenstockClient client = GroupsBench.client(rig);
        Report report = new Report("documents");
        report.put("orders", options.orders());
        run.step("building the documents for the first time");
        client.documents()
                .add(NAME, ClusterRig.STREAM, Documents.Tree.of("shop.orders", "customers", "items.products"), null);
        awaitBuild(client);
        long from = rig.logEnd();
        ProcessorTime before = ProcessorTime.of(rig);
        Rounds<String> rates =
                run.measure(0, options.rounds(), round -> Map.of(COPY, copy(connection), BUILD, build(client)));
        long built = rig.logEnd() - from;
        if (built != (long) options.orders() * options.rounds()) {
            report.failCheck();
        }
        report.put("cpu_us_per_document", ProcessorTime.of(rig).perMessage(before, built));
        Figure builds = report.add(Figure.beside(rates, BUILD, COPY));
        report.put("documents_per_s", Math.round(builds.rounds().median()));
        report.put("ratio_to_copy", builds.ratio());
        run.step("changing " + options.changes() + " items");
        Samples delays = delays(client, connection);
        report.add(Figure.of("changed child to consumer", Figure.Unit.MILLISECONDS, delays));
        report.put("child_median_ms", Math.round(delays.median()));
        report.put("child_p99_ms", Math.round(delays.p99()));
        report.target(builds.ratio() >= TARGET_RATIO && delays.median() < TARGET_MILLIS);
        return report;
    }

    private static double copy(Connection connection) throws SQLException, IOException {
        long begin = System.nanoTime();
        long rows = connection.unwrap(PGConnection.class).getCopyAPI().copyOut(JOIN, OutputStream.nullOutputStream());
        return rows * 1e9 / (System.nanoTime() - begin);
    }

    private double build(PenstockClient client) throws Exception {
        long begin = System.nanoTime();
        client.documents().rebuild(NAME);
        awaitBuild(client);
        return options.orders() * 1e9 / (System.nanoTime() - begin);
    }

    private static void awaitBuild(PenstockClient client) throws Exception {
        Await.polling(
                "the documents are built",
                TIMEOUT,
                POLL,
                () -> client.documents().describe(NAME).state().equals("live"));
    }

    /** Each delay begins before the update, so it includes the commit. */
    private Samples delays(PenstockClient client, Connection connection) throws SQLException {
        client.createGroup(
                GroupSpec.named(NAME).inAnyOrder().on(ClusterRig.STREAM).ofTables(List.of("documents." + NAME)));
        double[] millis = new double[options.changes()];
        try (PreparedStatement update =
                connection.prepareStatement("update shop.items set quantity = quantity + 1 where id = ?")) {
            List<String> receipts = List.of();
            for (int i = 0; i < millis.length; i++) {
                int order = i % options.orders();
                long begin = System.nanoTime();
                update.setInt(1, 3 * order);
                update.executeUpdate();
                Received received = client.receive(
                        NAME,
                        ReceiveOptions.upTo(10).waiting(Duration.ofSeconds(20)).acking(receipts));
                millis[i] = (System.nanoTime() - begin) / 1e6;
                receipts = received.receipts();
                if (receipts.size() != 1
                        || received.messages().get(0).event().row().path("id").asInt() != order) {
                    throw new IllegalStateException("expected only the document of order " + order + ", but got "
                            + receipts.size() + " messages");
                }
            }
        }
        return new Samples(Arrays.stream(millis));
    }
}
