package dev.penstock.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Makes the work of a consumer take effect once for each event, if that work is in Postgres. It stores the event's id in the
 * table {@code penstock_processed}, in the same transaction as the work, and skips an event whose id is there. Only a replay
 * {@linkplain Replays.ChangedRows#TO_PRESENT to the present} has work done again, and only if an earlier event of the same row was handled after it.
 * Thread-safe.
 *
 * <pre>{@code
 * ExactlyOnce once = ExactlyOnce.open(client, "balances", dataSource);
 * client.consumer("balances", once.handler((message, connection) -> book(message, connection)), ConsumeOptions.defaults()).run();
 * }</pre>
 */
public final class ExactlyOnce {

    /** The work for one message. */
    @FunctionalInterface
    public interface Handler {

        /** Must not commit, roll back or close the connection. If it throws, its work is undone and the message comes again. */
        void handle(Message message, Connection transaction) throws Exception;
    }

    @FunctionalInterface
    private interface Work<T, E extends Exception> {
        T run(Connection transaction) throws E, SQLException;
    }

    private static final System.Logger LOG = System.getLogger(ExactlyOnce.class.getName());
    private static final Duration DEFAULT_KEEP = Duration.ofDays(7);
    private static final Duration CLEAN_UP_EVERY = Duration.ofMinutes(10);
    private static final int MESSAGES_PER_PAGE = 1_000;

    private final PenstockClient client;
    private final ProcessedEvents processed;
    private final DataSource database;
    private final Duration keep;
    private final AtomicLong cleanUpDueNanos = new AtomicLong(System.nanoTime());

    private ExactlyOnce(PenstockClient client, String group, DataSource database, Duration keep) {
        this.client = client;
        this.processed = new ProcessedEvents(group);
        this.database = database;
        this.keep = keep;
    }

    /** Keeps each id for at least seven days. */
    public static ExactlyOnce open(PenstockClient client, String group, DataSource database) throws SQLException {
        return open(client, group, database, DEFAULT_KEEP);
    }

    /**
     * Checks that the group delivers native events, and creates the table if it is missing.
     *
     * @param database a pool, because each message takes a connection
     * @param keep how long an id is kept at least. It must cover a seek, a restore, and the longest stall of a consumer
     */
    public static ExactlyOnce open(PenstockClient client, String group, DataSource database, Duration keep)
            throws SQLException {
        if (keep.isNegative() || keep.isZero()) {
            throw new IllegalArgumentException("expected a positive time to keep ids, but got " + keep);
        }
        ExactlyOnce once = new ExactlyOnce(client, group, database, keep);
        JsonNode transform = client.group(group).json().path("transform");
        once.requireNative(!transform.has("format") && !transform.has("body"));
        once.inTransaction(ProcessedEvents::createTable);
        return once;
    }

    /** Returns the handler for a consumer of the group. It also calls {@link #cleanUp} every ten minutes. */
    public MessageHandler handler(Handler work) {
        return message -> {
            requireNative(message.event().isNative());
            // If the table is published, each stored id would otherwise cause the next event.
            if (!message.event().table().equals(ProcessedEvents.TABLE)) {
                Optional<String> replay = message.replay() ? replayToPresent() : Optional.empty();
                inTransaction(transaction -> replay.isPresent()
                        ? bringToPresent(message, "replay " + replay.get() + " ", work, transaction)
                        : process(message, work, transaction));
                cleanUpIfDue();
            }
        };
    }

    private boolean process(Message message, Handler work, Connection transaction) throws Exception {
        String id = message.event().id();
        if (!processed.add(transaction, id)) {
            return false;
        }
        run(message, work, transaction, id);
        return true;
    }

    /** Returns the id of the running replay if its request has said that the consumer keeps rows. */
    private Optional<String> replayToPresent() {
        return client.replays(processed.group()).list().stream()
                .filter(replay -> replay.active() && replay.toPresent())
                .map(replay -> String.valueOf(replay.id()))
                .findFirst();
    }

    /** The events of a row come in their order, so its marks have the last time at which work was done for an earlier one. */
    private boolean bringToPresent(Message message, String prefix, Handler work, Connection transaction)
            throws Exception {
        String id = message.event().id();
        if (!processed.add(transaction, prefix + id)) {
            return false;
        }
        RowMarks marks = RowMarks.of(message.event());
        boolean isDue = processed.add(transaction, id) || processed.isUndone(transaction, id, prefix, marks.undoneBy());
        if (isDue) {
            run(message, work, transaction, prefix + id);
            processed.finish(transaction, id);
        }
        processed.mark(transaction, id, prefix, marks.written());
        return isDue;
    }

    /** @param added an id that this transaction has added */
    private void run(Message message, Handler work, Connection transaction, String added) throws Exception {
        work.handle(message, transaction);
        if (Thread.interrupted()) {
            throw new InterruptedException("the handler was interrupted, so its work may be incomplete");
        }
        // This also throws if the work has swallowed an error, after which a commit would roll back without one.
        if (!processed.contains(transaction, added)) {
            throw new IllegalStateException("the handler has rolled the transaction back; it must throw instead");
        }
    }

    /** Deletes the old ids of events that the group cannot deliver again by itself, and returns their number. */
    public long cleanUp() throws SQLException {
        String now = inTransaction(ProcessedEvents::now);
        // Dead letters are listed twice, because a message can become one while the others are listed.
        renew("dead");
        renew(null);
        renew("dead");
        // After a seek, the group has old events ahead that no list has yet.
        double ageSeconds =
                keep.toMillis() / 1000.0 + client.group(processed.group()).oldestUnsettledAge();
        long all = 0;
        int deleted;
        do {
            deleted = inTransaction(transaction -> processed.deleteOlder(transaction, now, ageSeconds));
            all += deleted;
        } while (deleted == ProcessedEvents.DELETED_AT_ONCE
                && !Thread.currentThread().isInterrupted());
        return all;
    }

    /** Keeps the ids of the messages in this state, or of all unacknowledged ones, because their work may be committed. */
    private void renew(@Nullable String state) throws SQLException {
        String next = null;
        do {
            GroupMessages page = client.messages(processed.group(), state, next, MESSAGES_PER_PAGE, false);
            // The old id of an event that waits in a replay would look as if its work had just been done.
            List<String> ids = page.messages().stream()
                    .filter(message -> state != null || !message.replay())
                    .map(GroupMessages.Unsettled::id)
                    .toList();
            inTransaction(transaction -> processed.renew(transaction, ids, keep.toMillis() / 1000.0));
            next = page.next().orElse(null);
        } while (next != null);
    }

    private void cleanUpIfDue() {
        long due = cleanUpDueNanos.get();
        long now = System.nanoTime();
        if (now - due >= 0 && cleanUpDueNanos.compareAndSet(due, now + CLEAN_UP_EVERY.toNanos())) {
            try {
                cleanUp();
            } catch (SQLException | PenstockException e) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "cannot delete old ids from penstock_processed; trying again later",
                        e);
            }
        }
    }

    private void requireNative(boolean isNative) {
        if (!isNative) {
            throw new IllegalStateException("exactly-once processing needs the ids of native events, but the group "
                    + processed.group() + " has a format or a body; take it out of the group's transform");
        }
    }

    private <T, E extends Exception> T inTransaction(Work<T, E> work) throws E, SQLException {
        try (Connection connection = database.getConnection()) {
            boolean autoCommit = connection.getAutoCommit();
            connection.setAutoCommit(false);
            try {
                T result = work.run(connection);
                connection.commit();
                connection.setAutoCommit(autoCommit);
                return result;
            } catch (Throwable failure) {
                try {
                    connection.rollback();
                    connection.setAutoCommit(autoCommit);
                } catch (SQLException broken) {
                    failure.addSuppressed(broken);
                }
                throw failure;
            }
        }
    }
}
