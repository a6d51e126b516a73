package dev.penstock.testkit;

import java.sql.SQLException;

/** Fills a new Postgres before a cluster reads it. It creates {@link TestCluster#ROLE}, {@link TestCluster#PUBLICATION} and its tables. */
public interface Schema {
    void create(TestPostgres postgres) throws SQLException;

    /** Returns the name of the slot of a source that stands in the configuration. */
    default String slot() {
        return "penstock";
    }

    /** One published table, which the role may not select from. */
    final class Notes implements Schema {
        @Override
        public void create(TestPostgres postgres) throws SQLException {
            postgres.execute(
                    "create role " + TestCluster.ROLE + " login replication password '" + TestCluster.PASSWORD + "'",
                    "create table notes (id int primary key, note text)",
                    "create publication " + TestCluster.PUBLICATION + " for table notes");
        }
    }
}
