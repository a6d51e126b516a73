package dev.penstock.replicator.gaps;

import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceSession;
import dev.penstock.replicator.feed.SourceSession.ServerFacts;
import dev.penstock.replicator.feed.SourceSession.SlotFacts;
import dev.penstock.replicator.log.Outcomes;
import dev.penstock.replicator.log.SourceLog;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.PlainTexts;
import dev.penstock.storage.model.SourceState;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Accepts a gap for an operator: uses the existing publication and slot, creates missing ones, and resumes the source
 * in the next epoch. One thread.
 */
public final class GapAcceptance {

    /**
     * Version since which a slot survives a time without its publication; an older slot fails for ever at the first
     * change from that time.
     */
    private static final int FORGIVING_VERSION = 18;

    private final SourceConfig config;
    private final SourceLog log;
    private final SourceSession session;
    private final Runnable wake;
    private @Nullable CompletableFuture<SourceLog.Outcome> awaited;
    private @Nullable AcceptedGap accepted;

    public GapAcceptance(SourceConfig config, SourceLog log, SourceSession session, Runnable wake) {
        this.config = config;
        this.log = log;
        this.session = session;
        this.wake = wake;
    }

    /** Takes the next step; null while the log has not replied. */
    @Nullable
    public AcceptedGap step() throws SourceFault {
        if (awaited != null) {
            if (!awaited.isDone()) {
                return null;
            }
            Outcomes.accepted(awaited, "recording that the gap is accepted");
            return accepted;
        }
        SourceState state = log.state()
                .filter(now -> now.phase() == SourceState.Phase.STOPPED)
                .orElseThrow(() -> new SourceFault.Retry("not_stopped", "the source is not stopped by a gap"));
        ServerFacts server = session.identify();
        if (!state.database().equals(server.database())) {
            throw new SourceFault.Retry(
                    "source_conflict",
                    "expected database '" + state.database() + "', but the URL leads to '" + server.database()
                            + "': correct the URL");
        }
        OptionalLong publication = publication();
        Optional<SlotFacts> present = session.slot();
        boolean kept = present.isPresent() && canBeKept(state, present.get(), server);
        if (!kept && server.standby()) {
            throw new SourceFault.Retry(
                    "standby",
                    "the server is a standby, where replication slot '" + config.slot()
                            + "' cannot be used: accept the gap again when the URL leads to the primary");
        }
        if (present.isPresent() && !kept) {
            session.dropSlot();
        }
        Lsn point = kept ? pointOf(state, present.get()).max(heldUpTo(state, server)) : session.createSlot();
        int epoch = state.epoch() + 1;
        accepted = new AcceptedGap(epoch, point, !kept, session.publishedTables());
        awaited = log.resume(
                state.last(),
                epoch,
                SourceIdentity.text(server.systemId(), publication.orElseThrow()),
                server.timeline(),
                point);
        Outcomes.wake(awaited, wake);
        return null;
    }

    private OptionalLong publication() throws SourceFault {
        OptionalLong publication = session.publicationOid();
        if (publication.isEmpty() && !config.tables().isEmpty()) {
            session.createPublication(config.tables());
            publication = session.publicationOid();
        }
        if (publication.isEmpty()) {
            throw new SourceFault.Retry(
                    "publication_missing",
                    "publication '" + config.publication()
                            + "' does not exist: create it with the SQL that penstock sources check --table prints, then accept the gap again");
        }
        return publication;
    }

    /** False if the slot belongs to this source and is unusable. */
    private boolean canBeKept(SourceState state, SlotFacts slot, ServerFacts server) throws SourceFault {
        if (!slot.plugin().equals("pgoutput") || !slot.database().equals(server.database())) {
            throw new SourceFault.Retry(
                    "slot_exists",
                    "replication slot '" + config.slot() + "' is of plug-in '" + slot.plugin() + "' and database '"
                            + slot.database() + "': if nobody needs it, SELECT pg_drop_replication_slot('"
                            + config.slot() + "'), then accept the gap again");
        }
        return slot.lostBecause().isEmpty()
                && !slot.temporary()
                && (!isOfPublication(state) || server.version() >= FORGIVING_VERSION)
                && !slot.confirmed().equals(Lsn.ZERO);
    }

    /**
     * A slot that is held for a backup stands far behind the log. A promoted standby must not send again what it shares with the
     * log, so this returns the end of that; in all other cases 0/0.
     */
    private Lsn heldUpTo(SourceState state, ServerFacts server) throws SourceFault {
        if (log.backupHold(state).isEmpty()
                || server.timeline() <= state.timeline()
                || !SourceIdentity.parse(state.systemId()).systemId().equals(server.systemId())) {
            return Lsn.ZERO;
        }
        return session.timelineHistory(server.timeline()).stream()
                .filter(ended -> ended.timeline() == state.timeline())
                .map(ended -> ended.end().isAfter(state.bound()) ? state.bound() : ended.end())
                .findFirst()
                .orElse(Lsn.ZERO);
    }

    private static boolean isOfPublication(SourceState state) {
        return PlainTexts.gap(state.stopReason()).code().startsWith("publication_");
    }

    /**
     * Start of the next epoch: if only the publication was missing, the log's changes belong to this history and need
     * not be sent again.
     */
    private static Lsn pointOf(SourceState state, SlotFacts slot) {
        return isOfPublication(state) ? slot.confirmed().max(state.bound()) : slot.confirmed();
    }
}
