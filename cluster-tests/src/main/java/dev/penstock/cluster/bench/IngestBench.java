package dev.penstock.cluster.bench;

import dev.penstock.cluster.postgres.BareReader;
import dev.penstock.cluster.postgres.DemoDatabase;
import dev.penstock.cluster.rig.ClusterRig;
import java.io.IOException;
import java.io.PrintStream;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/**
 * How fast a backlog gets from a slot into the log of three nodes that have warmed up, beside how fast a bare reader drains
 * an equal slot to nowhere, once before them and once after: what Postgres still writes of the load slows the first. All read
 * the same WAL, one after the other, from the start of streaming on. Confined to one thread; one use.
 */
public final class IngestBench implements Benchmark {
    private static final String SLOT_BEFORE = "bench_before";
    private static final String SLOT_AFTER = "bench_after";
    private static final String PEER = "Debezium Engine";
    private static final String PEER_SLOT = "bench_peer";
    private static final Duration DRAIN_PATIENCE = Duration.ofMinutes(10);

    private final Options options;
    private final PrintStream talk;
    private final Rounds nodes = new Rounds();
    private final Rounds reader = new Rounds();
    private final Rounds peer = new Rounds();

    /** @param peers also by the Debezium Engine, which makes JSON of each change and stores nothing */
    public record Options(
            long rows, int rowsPerTransaction, int rounds, int httpPort, int postgresPort, boolean peers) {}

    public IngestBench(Options options, PrintStream talk) {
        this.options = options;
        this.talk = talk;
    }

    @Override
    public Report run() throws IOException, SQLException, InterruptedException, DemoDatabase.UnusableException {
        if (options.peers()) {
            Peer.jar();
        }
        try (BenchRun run = BenchRun.start(options.httpPort(), options.postgresPort(), talk);
                ClusterRig rig = run.rig("penstock", List.of())) {
            return measure(run, rig);
        }
    }

    private Report measure(BenchRun run, ClusterRig rig) throws IOException, SQLException, InterruptedException {
        run.step("starting three nodes");
        rig.start();
        run.step("warming up with " + options.rows() + " rows");
        long end = rig.logEnd() + options.rows();
        Backlog.write(run.postgres().jdbcUrl(), 1, options.rows(), options.rowsPerTransaction());
        rig.awaitLogEnd(end, DRAIN_PATIENCE);
        Report report = new Report("ingest");
        for (int round = 1; round <= options.rounds(); round++) {
            measure(run, rig, round, report);
        }
        ResidentMemory.put(rig, report);
        return completed(report);
    }

    private void measure(BenchRun run, ClusterRig rig, int round, Report report)
            throws IOException, SQLException, InterruptedException {
        long from = rig.logEnd();
        SourceSlot slot = new SourceSlot(run, rig);
        slot.pause();
        createSlot(run, SLOT_BEFORE);
        createSlot(run, SLOT_AFTER);
        if (options.peers()) {
            createSlot(run, PEER_SLOT);
        }
        run.step("writing " + options.rows() + " rows, " + options.rowsPerTransaction() + " in a transaction");
        Backlog.write(
                run.postgres().jdbcUrl(), round * options.rows() + 1, options.rows(), options.rowsPerTransaction());

        BareReader.Result before = drain(run, rig, SLOT_BEFORE);
        if (options.peers()) {
            peer.add(run.rate(round, options.rounds(), PEER, debezium(run, rig)));
        }
        slot.resume();
        long begin = System.nanoTime();
        rig.awaitLogEnd(from + options.rows(), DRAIN_PATIENCE);
        nodes.add(run.rate(round, options.rounds(), "three nodes", options.rows() * 1e9 / (System.nanoTime() - begin)));
        rig.awaitReady();
        long events = rig.logEnd() - from;
        BareReader.Result both = before.plus(drain(run, rig, SLOT_AFTER));
        reader.add(run.rate(round, options.rounds(), "bare reader", both.rowsPerSecond()));

        report.put("wire_bytes_per_row", both.bytes() / both.rows());
        report.put("log_events", events);
        if (events != options.rows()) {
            run.step("the log holds " + events + " events of " + options.rows() + " rows");
            report.failCheck();
        }
    }

    private static void createSlot(BenchRun run, String slot) throws SQLException {
        run.execute("select pg_create_logical_replication_slot('" + slot + "', 'pgoutput')");
    }

    private BareReader.Result drain(BenchRun run, ClusterRig rig, String slot) throws SQLException {
        BareReader.Result drained =
                BareReader.drain(run.postgres(), slot, rig.names().publication(), options.rows());
        dropSlot(run, slot);
        return drained;
    }

    /** Its reader may not have left it yet. */
    static void dropSlot(BenchRun run, String slot) throws SQLException {
        run.execute("select pg_terminate_backend(active_pid, 10000) from pg_replication_slots where slot_name = '"
                + slot + "'");
        run.execute("select pg_drop_replication_slot('" + slot + "')");
    }

    /** Returns its events a second. */
    private double debezium(BenchRun run, ClusterRig rig) throws IOException, SQLException, InterruptedException {
        List<String> arguments =
                List.of(run.postgres().jdbcUrl(), PEER_SLOT, rig.names().publication(), Long.toString(options.rows()));
        String line;
        try (Peer engine = run.peer("debezium", List.of(), "dev.penstock.peers.DebeziumReader", arguments)) {
            line = engine.awaitLine("nanos ");
        }
        dropSlot(run, PEER_SLOT);
        return options.rows() * 1e9 / Long.parseLong(line.substring(line.lastIndexOf(' ') + 1));
    }

    private Report completed(Report report) {
        String what = "into the log, on the disks of a quorum";
        report.put("rows", options.rows());
        report.put("rows_per_transaction", options.rowsPerTransaction());
        report.put("events_per_s", Math.round(nodes.median()));
        report.put("reader_events_per_s", Math.round(reader.median()));
        report.put(
                "ratio",
                report.add(Figure.beside(what, nodes, "bare reader", reader)).ratio());
        if (options.peers()) {
            report.put("peer_events_per_s", Math.round(peer.median()));
            report.put(
                    "peer_ratio",
                    report.add(Figure.beside(what, nodes, PEER, peer)).ratio());
        }
        report.put("seconds", Math.round(options.rows() * 1e3 / nodes.median()) / 1000.0);
        report.put("reader_seconds", Math.round(options.rows() * 1e3 / reader.median()) / 1000.0);
        return report;
    }
}
