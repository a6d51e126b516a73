package dev.penstock.replicator.flow;

import dev.penstock.testkit.TestPostgres;

/** Address of a Postgres for tests. Its superuser is {@code postgres}, without a password. */
record PostgresAddress(String host, int port) {

    static PostgresAddress of(TestPostgres postgres) {
        return new PostgresAddress("localhost", postgres.port());
    }

    String jdbcUrl(String database) {
        return "jdbc:postgresql://" + host + ":" + port + "/" + database;
    }
}
