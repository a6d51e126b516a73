package dev.penstock.broker.features.sources.judge;

import static org.awaitility.Awaitility.await;

import dev.penstock.testkit.TestPostgres;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.FutureTask;

/** A transaction that has written, and that other sessions do not see until it is ended. */
final class Pending {
    enum State {
        OPEN,
        PREPARED,
        AWAITS_STANDBY
    }

    private final TestPostgres postgres;
    private final State state;
    private final Connection connection;
    private final String xid;
    private final FutureTask<Boolean> commit;

    Pending(TestPostgres postgres, State state, String writes) throws SQLException {
        this.postgres = postgres;
        this.state = state;
        this.connection = postgres.connect();
        Statement statement = connection.createStatement();
        statement.execute("begin; savepoint nested; " + writes);
        try (ResultSet row = statement.executeQuery("select pg_current_xact_id()")) {
            row.next();
            this.xid = row.getString(1);
        }
        this.commit = new FutureTask<>(
                () -> statement.execute(state == State.PREPARED ? "commit prepared '" + xid + "'" : "commit"));
        if (state == State.PREPARED) {
            statement.execute("prepare transaction '" + xid + "'");
        } else if (state == State.AWAITS_STANDBY) {
            statement.execute("set local synchronous_commit = on");
            new Thread(commit, "waiting-commit").start();
            await().until(() ->
                    !postgres.query("select pid" + ofWaitingCommit()).isEmpty());
        }
    }

    private String ofWaitingCommit() {
        return " from pg_stat_activity where wait_event = 'SyncRep' and backend_xid = '" + xid + "'";
    }

    boolean isNamedIn(String text) {
        return text.contains("transaction " + xid);
    }

    void end() throws Exception {
        if (state == State.AWAITS_STANDBY) {
            postgres.execute("select pg_cancel_backend(pid)" + ofWaitingCommit());
        }
        commit.run();
        commit.get();
        connection.close();
    }
}
