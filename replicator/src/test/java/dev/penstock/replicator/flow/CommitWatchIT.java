package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.Lsn;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The log has every commit before the position that the watch names, and reaches it without any further change. */
class CommitWatchIT extends PostgresTestBase {

    private static void awaitCommits(Replicator replicator) {
        Lsn end = replicator.commits().end().join().lsn();
        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(1))
                .until(() -> replicator.commits().isStored(end));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldCoverCommitsThatAreNotFlushed(boolean mayWriteMessages) throws SQLException {
        source.sql(
                "create table t (id int primary key)",
                "create table unpublished (id int)",
                "set synchronous_commit = off");
        if (!mayWriteMessages) {
            source.sql(
                    source.ask(
                            "select 'revoke all on function ' || string_agg(cast(cast(oid as regprocedure) as text), ', ') || ' from public' from pg_proc where proname = 'pg_logical_emit_message'"));
        }
        Replicator replicator = source.stream("t");
        awaitCommits(replicator);

        for (int id = 1; id <= 2; id++) {
            source.sql("insert into t values (" + id + ")", "insert into unpublished values (1)");
            awaitCommits(replicator);
            assertThat(source.log.events())
                    .filteredOn(event -> event.action() != Action.SCHEMA)
                    .hasSize(id);
        }
    }

    @Test
    void shouldNotWaitForAnOpenTransactionOfAnotherDatabase() throws SQLException {
        source.sql("create table t (id int primary key)");
        Replicator replicator = source.stream("t");
        try (Connection other = source.connect("postgres");
                Statement statement = other.createStatement()) {
            statement.execute("begin; create temporary table unfinished (id int)");

            awaitCommits(replicator);
        }
    }
}
