package dev.penstock.cluster.bench;

import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.Received;
import dev.penstock.client.Timers;
import dev.penstock.cluster.measure.Samples;
import dev.penstock.cluster.rig.ClusterRig;
import java.io.PrintStream;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.DoubleStream;

/** Measures how late a timer with many pending rows fires, and what a burst of firings costs live changes. Confined to one thread. */
public final class TimersBench implements Benchmark {
    private static final double TARGET_MILLIS = 2_000;
    private static final int SINGLE_ROWS = 200;
    private static final String NAME = "due";
    private static final String LIVE = "live";
    private static final String SCHEMA = """
            create table jobs as select n as id, 'new' as status, now() + '1d' + n * interval '1s' as due_at from generate_series(1, %s) n;
            alter table jobs add primary key (id);
            create index on jobs (due_at) where status = 'new';
            create table clicks (id serial primary key);
            grant select on jobs, clicks to %s;
            alter publication %s add table jobs, clicks
            """;

    public record Options(int pending, int burst, int httpPort, int postgresPort) {}

    private final Options options;
    private final PrintStream talk;

    public TimersBench(Options options, PrintStream talk) {
        this.options = options;
        this.talk = talk;
    }

    @Override
    public Report run() throws Exception {
        try (BenchRun run = BenchRun.start(options.httpPort(), options.postgresPort(), talk);
                ClusterRig rig = run.rig("timers", List.of());
                Connection connection =
                        DriverManager.getConnection(run.postgres().jdbcUrl());
                Statement sql = connection.createStatement()) {
            run.step("writing " + options.pending() + " pending rows");
            sql.execute(SCHEMA.formatted(
                    SINGLE_ROWS + options.burst() + (long) options.pending(),
                    rig.names().role(),
                    rig.names().publication()));
            sql.execute("vacuum analyze");
            run.step("starting three nodes");
            rig.start();
            return measure(rig, sql);
        }
    }

    private Report measure(ClusterRig rig, Statement sql) throws Exception {
        PenstockClient client = GroupsBench.client(rig);
        Report report = new Report("timers");
        long leader = rig.process(rig.leader()).pid();
        client.createGroup(GroupSpec.named(LIVE).inAnyOrder().ofTables(List.of("public.clicks")));
        report.put("heap_before_mib", NodeHeap.liveBytes(leader) >> 20);
        client.timers().add(NAME, null, Timers.Rule.of("jobs", "due_at", "status = 'new'"));
        client.createGroup(GroupSpec.named(NAME).inAnyOrder().ofTables(List.of("timers." + NAME)));

        sql.execute("update jobs set due_at = now() + '1s' + id * interval '47ms' where id <= " + SINGLE_ROWS);
        Samples late = lateness(client);
        report.add(Figure.of("due time to consumer", Figure.Unit.MILLISECONDS, late));
        report.put("latest_ms", Math.round(late.highest()));
        report.put("heap_after_mib", NodeHeap.liveBytes(leader) >> 20);

        Instant due = Instant.now().plusSeconds(20).truncatedTo(ChronoUnit.SECONDS);
        sql.execute("update jobs set due_at = '%s' where id > %s and id <= %s"
                .formatted(due, SINGLE_ROWS, SINGLE_ROWS + options.burst()));
        client.waitFor(NAME, Duration.ofMinutes(10));
        report.add(Figure.of(
                "live change before the burst",
                Figure.Unit.MILLISECONDS,
                liveDelays(client, sql, () -> Instant.now().isBefore(due))));
        Samples during = liveDelays(
                client,
                sql,
                () -> Instant.parse(client.timers().describe(NAME).horizon()).isBefore(due));
        report.put("burst_ms", Duration.between(due, Instant.now()).toMillis());
        report.add(Figure.of("live change during the burst", Figure.Unit.MILLISECONDS, during));
        report.put("slowest_live_ms", Math.round(during.highest()));
        report.target(late.highest() <= TARGET_MILLIS);
        return report;
    }

    private static Samples lateness(PenstockClient client) {
        List<Long> millis = new ArrayList<>();
        while (millis.size() < SINGLE_ROWS) {
            take(client, NAME)
                    .messages()
                    .forEach(message -> millis.add(Duration.between(
                                    Instant.parse(message.event()
                                            .row()
                                            .path("_due_at")
                                            .asText()),
                                    Instant.now())
                            .toMillis()));
        }
        return new Samples(millis.stream().mapToDouble(Long::doubleValue));
    }

    private static Samples liveDelays(PenstockClient client, Statement sql, BooleanSupplier goesOn)
            throws SQLException {
        DoubleStream.Builder millis = DoubleStream.builder();
        do {
            long begin = System.nanoTime();
            sql.execute("insert into clicks default values");
            take(client, LIVE);
            millis.add((System.nanoTime() - begin) / 1e6);
        } while (goesOn.getAsBoolean());
        return new Samples(millis.build());
    }

    /** All times include the acknowledgement. */
    private static Received take(PenstockClient client, String group) {
        Received received = client.receive(group, ReceiveOptions.upTo(100).waiting(Duration.ofSeconds(20)));
        if (received.messages().isEmpty()) {
            throw new IllegalStateException("expected a message of the group " + group + " within 20 seconds");
        }
        client.ack(group, received.receipts());
        return received;
    }
}
