package dev.penstock.replicator.postgres;

import dev.penstock.replicator.feed.DocumentSource;
import dev.penstock.replicator.feed.RowReader;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceProbe;
import dev.penstock.replicator.feed.SourceServer;
import dev.penstock.replicator.feed.SourceSession;
import dev.penstock.replicator.feed.SourceSession.SlotHolder;
import dev.penstock.replicator.postgres.connection.PgConnections;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.documents.PgDocuments;
import dev.penstock.replicator.postgres.documents.SharedConnections;
import dev.penstock.replicator.postgres.rows.PgRowReader;
import dev.penstock.replicator.postgres.slot.CreationLimit;
import dev.penstock.replicator.postgres.slot.SlotAdmin;
import dev.penstock.replicator.render.NumberForms;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/** Opens sessions to one Postgres, and cuts them from another thread. */
public final class PgServer implements SourceServer {

    private final PgSettings settings;
    private final CreationLimit creationLimit = new CreationLimit();
    private final List<Connection> open = new ArrayList<>();
    private final SharedConnections ofDocuments;
    private final AtomicBoolean isFirstReader = new AtomicBoolean(true);
    private boolean aborted;

    public PgServer(PgSettings settings) {
        this.settings = settings;
        this.ofDocuments = new SharedConnections(settings, () -> kept(PgConnections.rows(settings)), this::forget);
    }

    @Override
    public SourceSession connect() throws SourceFault {
        return session(kept(PgConnections.admin(settings)), admin -> replication());
    }

    /** Only the first attempt logs in twice at once, because a server may count each wrong password against the role. */
    @Override
    public SourceSession connectAsReader(Predicate<String> isPredecessor) throws SourceFault {
        EarlyLogin early = isFirstReader.getAndSet(false)
                ? EarlyLogin.start(settings, this::replication, this::discard)
                : EarlyLogin.none();
        try (early) {
            return session(kept(PgConnections.admin(settings)), admin -> {
                Optional<SlotHolder> holder = SlotAdmin.holder(settings, admin);
                if (holder.isPresent() && isPredecessor.test(holder.get().applicationName())) {
                    SlotAdmin.terminate(settings, admin, holder.get());
                }
                Optional<Connection> ready = early.take();
                return ready.isPresent() ? ready.get() : replication();
            });
        }
    }

    private interface SecondLogin {
        Connection after(Connection admin) throws SourceFault;
    }

    private SourceSession session(Connection admin, SecondLogin replication) throws SourceFault {
        try {
            return new PgSession(settings, admin, replication.after(admin), creationLimit, this::forget);
        } catch (SourceFault | RuntimeException e) {
            // Only this connection: the others serve the stream and the backfills.
            discard(admin);
            throw e;
        }
    }

    private Connection replication() throws SourceFault {
        return kept(PgConnections.replication(settings));
    }

    private void discard(Connection connection) {
        forget(connection);
        PgConnections.abort(connection);
    }

    @Override
    public RowReader rows() {
        return new PgRowReader(settings, () -> kept(PgConnections.rows(settings)), this::forget);
    }

    @Override
    public DocumentSource documents(NumberForms forms, int maxEventBytes) {
        return new PgDocuments(settings, forms, maxEventBytes, ofDocuments);
    }

    @Override
    public SourceProbe probe() {
        return new PgProbe(settings, () -> kept(PgConnections.admin(settings)), this::forget);
    }

    private synchronized Connection kept(Connection connection) throws SourceFault {
        if (aborted) {
            PgConnections.abort(connection);
            throw new SourceFault.Retry("closed", "the source is being closed");
        }
        open.add(connection);
        return connection;
    }

    private synchronized void forget(Connection connection) {
        open.remove(connection);
    }

    @Override
    public synchronized void abort() {
        aborted = true;
        open.forEach(PgConnections::abort);
        open.clear();
    }
}
