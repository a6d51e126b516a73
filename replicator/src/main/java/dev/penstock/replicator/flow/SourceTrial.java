package dev.penstock.replicator.flow;

import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceSession.ServerFacts;
import dev.penstock.replicator.gaps.SourceIdentity;
import dev.penstock.replicator.postgres.connection.TrialLogin;
import dev.penstock.storage.model.SourceState;
import java.util.Objects;
import java.util.Optional;

/** Finds out whether this node could read a source, without touching its slot. Stateless; each method may block. */
public final class SourceTrial {

    public static final String PASSWORD_REFUSED = TrialLogin.PASSWORD_REFUSED;

    private SourceTrial() {}

    /** Returns a number that changes with the server, the role or its password. */
    public static int login(SourceConfig source) {
        try {
            return Objects.hash(
                    source.jdbcUrl(), source.user(), source.password().get());
        } catch (RuntimeException unreadable) {
            // The trial reports that.
            return 0;
        }
    }

    /**
     * Logs in as the replicator does, and checks that this is the database which the log knows.
     *
     * @param known empty if the source was never reached
     */
    public static void run(SourceConfig source, Optional<SourceState> known) throws SourceFault {
        // No leader has the term 0, so nobody takes this connection for a reader of the slot.
        Optional<ServerFacts> server = TrialLogin.attempt(Replicator.settings(source, 0, Optional.empty()));
        if (server.isEmpty() || known.isEmpty()) {
            return;
        }
        SourceOpener.requireKnown(source, known.get(), server.get());
        String systemId = SourceIdentity.parse(known.get().systemId()).systemId();
        if (known.get().phase() == SourceState.Phase.READY
                && !systemId.equals(server.get().systemId())) {
            throw new SourceFault.Retry(
                    "system_changed",
                    source.jdbcUrl()
                            + " leads to another Postgres than the one that the source reads (system identifier "
                            + server.get().systemId() + " instead of " + systemId + ")");
        }
    }
}
