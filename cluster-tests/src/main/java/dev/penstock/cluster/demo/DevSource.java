package dev.penstock.cluster.demo;

import dev.penstock.client.DatabaseTables;
import dev.penstock.client.SourceInfo;
import dev.penstock.client.Sources;
import dev.penstock.cluster.postgres.DemoDatabase;
import dev.penstock.cluster.postgres.PostgresServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** Adds the source of {@code penstock dev} through the API, so that the node checks the database. Confined to one thread. */
final class DevSource {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final Sources sources;
    private final PostgresServer postgres;
    private final DemoDatabase.Names names;

    DevSource(Sources sources, PostgresServer postgres, DemoDatabase.Names names) {
        this.sources = sources;
        this.postgres = postgres;
        this.names = names;
    }

    /** Returns the tables that can be published without harm to the application, and reports the others. */
    List<String> publishableTables(Screen screen) throws StoppedException {
        DatabaseTables found = sources.databases().tables(definition(List.of()));
        if (found.truncated()) {
            throw new StoppedException("the database has more than 5,000 tables: choose some with --table");
        }
        List<String> tables = new ArrayList<>();
        for (DatabaseTables.Table table : found.tables()) {
            if (table.problem() != null) {
                screen.error("note: " + table.name() + " is not captured: " + table.problem());
            } else if (table.partitionOf() == null) {
                tables.add(table.name());
            }
        }
        if (tables.isEmpty()) {
            throw new StoppedException(
                    "the database has no table that can be captured: create one with a primary key first");
        }
        return tables;
    }

    /** Returns when changes are captured. */
    void capture(List<String> tables, boolean acceptsDecodingBugs, Duration timeout)
            throws StoppedException, InterruptedException {
        boolean isFromEarlierRun = !sources.list().isEmpty();
        SourceInfo source = sources.add(definition(tables), Map.of("accept_decoding_bugs", acceptsDecodingBugs));
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!source.state().equals("streaming")) {
            if (source.phase().equals("stopped") || System.nanoTime() > deadline) {
                throw new StoppedException(
                        "changes are not captured: " + Objects.requireNonNullElse(source.detail(), source.code())
                                + (isFromEarlierRun ? "; to start afresh, name another --data-dir" : ""));
            }
            TimeUnit.NANOSECONDS.sleep(POLL_INTERVAL.toNanos());
            source = sources.show(Demo.STREAM);
        }
        if (isFromEarlierRun && !tables.isEmpty()) {
            sources.databases().addTables(Demo.STREAM, tables, null);
        }
    }

    private Sources.NewSource definition(List<String> tables) {
        return new Sources.NewSource(
                Demo.STREAM, postgres.url(), null, null, names.slot(), names.publication(), tables, "safe");
    }
}
