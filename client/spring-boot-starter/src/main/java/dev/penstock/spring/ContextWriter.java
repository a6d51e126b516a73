package dev.penstock.spring;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;

/**
 * Writes the context before the first change of each transaction of one connection. It works below Spring's transactions, so it does not
 * matter who begins them, or when Hibernate flushes. One thread at a time.
 */
final class ContextWriter {

    /** The condition lets a standby refuse the application's statement, and not this one. */
    private static final String WRITE = "select pg_logical_emit_message(true, 'penstock:context', ?::text)"
            + " where not current_setting('transaction_read_only')::boolean";

    /** The call of the driver that runs a statement. */
    interface Execution {
        @Nullable
        Object run() throws Throwable;
    }

    private final BaseConnection postgres;
    private final Supplier<Optional<String>> contexts;
    private final WritingFunctions functions;
    private final Set<Savepoint> afterContext = Collections.newSetFromMap(new IdentityHashMap<>());
    private boolean hasContext;

    ContextWriter(BaseConnection postgres, Supplier<Optional<String>> contexts, WritingFunctions functions) {
        this.postgres = postgres;
        this.contexts = contexts;
        this.functions = functions;
    }

    @Nullable
    Object execute(SqlText sql, Statement statement, Execution execution) throws Throwable {
        // The driver also knows of a BEGIN or COMMIT in the text of a statement.
        boolean isIdle = postgres.getTransactionState() == TransactionState.IDLE;
        if (isIdle) {
            ended();
        }
        try {
            if (isIdle && postgres.getAutoCommit()) {
                Optional<String> context =
                        sql.fitsTransaction() && writes(sql, false) ? contexts.get() : Optional.empty();
                return context.isPresent() ? inOwnTransaction(context.get(), statement, execution) : execution.run();
            }
            if (!hasContext && writes(sql, true)) {
                Optional<String> context = contexts.get();
                if (context.isPresent()) {
                    write(context.get());
                }
                hasContext = true;
            }
            return execution.run();
        } finally {
            hasContext &= !sql.undoes();
        }
    }

    void ended() {
        hasContext = false;
        afterContext.clear();
    }

    void saved(Savepoint savepoint) {
        if (hasContext) {
            afterContext.add(savepoint);
        }
    }

    void released(Savepoint savepoint) {
        afterContext.remove(savepoint);
    }

    /** Postgres discards the messages that were written after the savepoint. */
    void returnedTo(Savepoint savepoint) {
        hasContext = afterContext.contains(savepoint);
    }

    /** In autocommit a procedure does not count, because it could no longer commit in a transaction of ours. */
    private boolean writes(SqlText sql, boolean isInTransaction) throws SQLException {
        return postgres.getTransactionState() != TransactionState.FAILED
                && !postgres.isReadOnly()
                && (sql.writes() || functions.includeAny(sql.functions(), isInTransaction, postgres));
    }

    /** In autocommit the context would be a transaction of its own, and the statement would have none. */
    private @Nullable Object inOwnTransaction(String context, Statement statement, Execution execution)
            throws Throwable {
        // In a transaction a fetch size makes a cursor, which the commit would close before its rows are read.
        int fetchSize = statement.getFetchSize();
        statement.setFetchSize(0);
        postgres.setAutoCommit(false);
        try {
            write(context);
            Object result = execution.run();
            postgres.commit();
            return result;
        } finally {
            if (!postgres.isClosed()) {
                postgres.rollback();
                postgres.setAutoCommit(true);
            }
            if (!statement.isClosed() && !postgres.isClosed()) {
                statement.setFetchSize(fetchSize);
            }
        }
    }

    private void write(String context) throws SQLException {
        try (PreparedStatement message = postgres.prepareStatement(WRITE)) {
            message.setString(1, context);
            message.execute();
        }
    }
}
