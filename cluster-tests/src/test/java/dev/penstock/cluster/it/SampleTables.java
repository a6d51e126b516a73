package dev.penstock.cluster.it;

import dev.penstock.cluster.load.Tables;
import dev.penstock.local.postgres.DemoDatabase;
import dev.penstock.local.postgres.GivenServer;
import dev.penstock.testkit.Schema;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

/** The tables of the demo, and a role that may select from them and from all later ones. */
public final class SampleTables implements Schema {
    /** The slot does not have the default name, so the source may adopt it. */
    static final DemoDatabase.Names NAMES =
            new DemoDatabase.Names(TestCluster.ROLE, TestCluster.PUBLICATION, "samples");

    static final List<String> TABLES =
            Stream.of(Tables.values()).map(Tables::table).toList();

    @Override
    public String slot() {
        return NAMES.slot();
    }

    @Override
    public void create(TestPostgres postgres) throws SQLException {
        try {
            new DemoDatabase(new GivenServer(postgres.url()), NAMES)
                    .prepare(TestCluster.PASSWORD, TABLES, Tables.createStatements());
        } catch (DemoDatabase.UnusableException e) {
            throw new SQLException(e);
        }
    }
}
