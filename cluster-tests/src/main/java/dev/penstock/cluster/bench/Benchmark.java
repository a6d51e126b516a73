package dev.penstock.cluster.bench;

import dev.penstock.cluster.postgres.DemoDatabase;
import java.io.IOException;
import java.sql.SQLException;

/** A measurement in several rounds, with a Postgres and nodes of its own. */
public interface Benchmark {

    Report run() throws IOException, SQLException, InterruptedException, DemoDatabase.UnusableException;
}
