package dev.penstock.replicator.flow;

import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.feed.ChangeFeed;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceSession;
import dev.penstock.replicator.feed.SourceSession.ServerFacts;
import dev.penstock.replicator.feed.SourceSession.SlotFacts;
import dev.penstock.replicator.feed.SourceSession.SlotHolder;
import dev.penstock.replicator.gaps.GapCheck;
import dev.penstock.replicator.gaps.SourceIdentity;
import dev.penstock.replicator.gaps.TakeoverCheck;
import dev.penstock.replicator.log.Outcomes;
import dev.penstock.replicator.log.SourceLog;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SlotClaim;
import dev.penstock.storage.model.SourceState;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Takes a source from its state in the log to a running stream: intent, publication, slot and ready, once and in this
 * order. After ready nothing is created, and anything missing is a gap. One thread.
 */
final class SourceOpener {

    private final SourceConfig config;
    private final SourceLog log;
    private final SourceSession session;
    private final TakeoverCheck takeoverCheck;
    private final Runnable wake;
    private @Nullable CompletableFuture<SourceLog.Outcome> awaited;
    private String awaitedFor = "";
    private @Nullable ServerFacts server;
    private boolean leadershipConfirmed;

    SourceOpener(
            SourceConfig config, SourceLog log, SourceSession session, TakeoverCheck takeoverCheck, Runnable wake) {
        this.config = config;
        this.log = log;
        this.session = session;
        this.takeoverCheck = takeoverCheck;
        this.wake = wake;
    }

    /**
     * Stream, and the log's state at its opening.
     *
     * @param walEnd end of the server's WAL just before the opening
     * @param slotConfirmed where the slot stood at the opening
     */
    record Opened(SourceState state, ChangeFeed feed, CommitOrder order, Lsn walEnd, Lsn slotConfirmed) {}

    /** Takes the next step; null while the log has not replied. */
    @Nullable
    Opened step(long nowNanos) throws SourceFault {
        if (awaited != null) {
            if (!awaited.isDone()) {
                return null;
            }
            CompletableFuture<SourceLog.Outcome> done = awaited;
            awaited = null;
            Outcomes.accepted(done, awaitedFor);
        }
        Optional<SourceState> known = log.state();
        if (!leadershipConfirmed && ownsSlot(known)) {
            // A deposed leader whose successor has just ended its connection would find the slot free, and take it
            // back.
            leadershipConfirmed = true;
            await(log.confirmLeadership(), "confirming that this node still leads");
            return null;
        }
        // After the log's state was read: the server has at least the WAL that it had sent before that.
        ServerFacts connected = session.identify();
        server = connected;
        if (known.isEmpty() || known.get().phase() == SourceState.Phase.INTENT) {
            requireNoRefusal();
        }
        if (known.isEmpty()) {
            intend(connected);
            return null;
        }
        SourceState state = known.get();
        requireKnown(config, state, connected);
        if (log.slotClaim() != SlotClaim.NONE && isFreeToClaim(state, connected)) {
            claim();
            return null;
        }
        if (state.phase() == SourceState.Phase.INTENT) {
            create(connected);
            return null;
        }
        return stream(state, connected, nowNanos);
    }

    private boolean ownsSlot(Optional<SourceState> known) {
        return known.isPresent()
                && known.get().phase() != SourceState.Phase.INTENT
                && log.slotClaim() == SlotClaim.NONE;
    }

    /** Connected server; null before it was identified. */
    @Nullable
    ServerFacts server() {
        return server;
    }

    private void await(CompletableFuture<SourceLog.Outcome> reply, String what) {
        awaited = reply;
        awaitedFor = what;
        Outcomes.wake(reply, wake);
    }

    /** Throws if the slot is another cluster's. A restored source claims a slot that exists later, when it has found no gap. */
    private boolean isFreeToClaim(SourceState state, ServerFacts server) throws SourceFault {
        if (session.slot().isEmpty()) {
            return !server.standby();
        }
        if (state.phase() == SourceState.Phase.INTENT) {
            takeoverCheck.checkAdoption(session);
            return true;
        }
        takeoverCheck.checkRestored(session);
        return false;
    }

    private void claim() {
        await(log.recordClaim(SlotClaim.NONE), "recording that slot '" + config.slot() + "' is this cluster's");
    }

    private void intend(ServerFacts server) throws SourceFault {
        Optional<SlotFacts> present = session.slot();
        if (present.isPresent()) {
            requireAdoptable(present.get(), server);
        }
        publicationCanBe();
        await(
                log.recordIntent(server.database(), config.slot(), config.publication()),
                "recording the intent to create slot '" + config.slot() + "'");
    }

    /** After the intent the slot counts as the source's own, so its checks come first. */
    private void requireAdoptable(SlotFacts slot, ServerFacts server) throws SourceFault {
        if (!config.adoptsSlot() && log.slotClaim() != SlotClaim.GRANTED) {
            throw new SourceFault.Retry(
                    "slot_exists",
                    "replication slot '" + config.slot() + "' exists already, and this source did not create it: use"
                            + " another name. If this cluster has lost its data, stop it, empty its data directories and run"
                            + " 'penstock backup restore'. If nobody else needs the slot, start over with 'penstock sources take-slot "
                            + config.name() + " --yes', or run SELECT pg_drop_replication_slot('" + config.slot()
                            + "')");
        }
        requireUsable(slot, server);
        takeoverCheck.checkAdoption(session);
        if (!slot.isAtRest()) {
            throw new SourceFault.Retry(
                    "slot_in_use",
                    "replication slot '" + config.slot() + "' cannot be adopted while process " + slot.activePid()
                            + " uses it: stop that consumer, or configure another slot");
        }
    }

    private void requireNoRefusal() throws SourceFault {
        Optional<SourceLog.RetryLater> refusal = log.slotRefusal(session.slot().isPresent());
        if (refusal.isPresent()) {
            throw new SourceFault.Retry(
                    refusal.get().code(), String.valueOf(refusal.get().getMessage()));
        }
    }

    private void publicationCanBe() throws SourceFault {
        if (config.tables().isEmpty() && session.publicationOid().isEmpty()) {
            throw new SourceFault.Retry(
                    "publication_missing",
                    "publication '" + config.publication()
                            + "' does not exist and no tables are configured to create it from: name tables, or let penstock doctor --table print the SQL for it");
        }
    }

    static void requireKnown(SourceConfig config, SourceState state, ServerFacts server) throws SourceFault {
        if (!state.slot().equals(config.slot())
                || !state.publication().equals(config.publication())
                || !state.database().equals(server.database())) {
            throw new SourceFault.Retry(
                    "source_conflict",
                    "the log knows source '" + config.name() + "' with database '" + state.database() + "', slot '"
                            + state.slot() + "' and publication '" + state.publication()
                            + "': put these back into the configuration, or give the new ones another source name");
        }
    }

    /** Publication before slot: the slot's stream needs it from its first change on. */
    private void create(ServerFacts server) throws SourceFault {
        publicationCanBe();
        if (session.publicationOid().isEmpty()) {
            session.createPublication(config.tables());
        }
        OptionalLong publication = session.publicationOid();
        if (publication.isEmpty()) {
            throw new SourceFault.Retry(
                    "publication_missing",
                    "publication '" + config.publication() + "' was dropped while the source was set up");
        }
        Optional<SlotFacts> present = session.slot();
        Lsn consistentPoint = present.isPresent() ? adopted(present.get(), server) : session.createSlot();
        if (consistentPoint.equals(Lsn.ZERO)) {
            throw new IllegalStateException("expected slot '" + config.slot() + "' to begin somewhere, but got 0/0");
        }
        await(
                log.recordReady(
                        SourceIdentity.text(server.systemId(), publication.getAsLong()),
                        server.timeline(),
                        consistentPoint),
                "recording slot '" + config.slot() + "' as ready");
    }

    /** Adopts the slot that an operator has named, or that an earlier leader created but did not record. */
    private Lsn adopted(SlotFacts slot, ServerFacts server) throws SourceFault {
        if (slot.database().equals(server.database()) && !slot.isAtRest()) {
            // The creation of a slot waits for open transactions, also after its client died, and shows the slot in the
            // meantime. Such a slot disappears with its creator: that one is terminated, and the slot created again.
            takeOver();
            throw new SourceFault.Retry(
                    "slot_creation_pending",
                    "replication slot '" + config.slot() + "' was being created by an earlier leader (pid "
                            + slot.activePid()
                            + "), which is being terminated: it is created again when that process is gone");
        }
        requireUsable(slot, server);
        return slot.confirmed();
    }

    private void requireUsable(SlotFacts slot, ServerFacts server) throws SourceFault {
        if (!slot.plugin().equals("pgoutput")
                || !slot.database().equals(server.database())
                || slot.temporary()
                || !slot.lostBecause().isEmpty()) {
            throw new SourceFault.Retry(
                    "slot_exists",
                    "replication slot '" + config.slot()
                            + "' exists, but cannot be used: expected a good, permanent one of"
                            + " plug-in pgoutput and database '"
                            + server.database() + "', but it is of plug-in '"
                            + slot.plugin() + "' and database '" + slot.database() + "'"
                            + (slot.lostBecause().isEmpty() ? "" : ", invalidated by " + slot.lostBecause())
                            + "; if nobody needs it, SELECT pg_drop_replication_slot('" + config.slot() + "')");
        }
    }

    private @Nullable Opened stream(SourceState state, ServerFacts server, long nowNanos) throws SourceFault {
        GapCheck check = new GapCheck(state, server, config.readsStandbys());
        check.server();
        check.publication(config.publication(), session.publicationOid());
        SlotFacts slot = check.slot(config.slot(), session.slot());
        if (server.timeline() != state.timeline()) {
            // Only now: a restored server may lack the history file.
            check.timeline(session.timelineHistory(server.timeline()), slot.confirmed());
            // Before anything of the timeline is read: changes stored later prove nothing about its start.
            await(
                    log.recordTimeline(state.last(), server.timeline()),
                    "recording that the server streams from timeline " + server.timeline());
            return null;
        }
        if (log.slotClaim() != SlotClaim.NONE) {
            takeoverCheck.requireQuiet(session, nowNanos);
            claim();
            return null;
        }
        if (!leadershipConfirmed) {
            return null; // The claim was settled during this step.
        }
        CommitOrder order = new CommitOrder(state, log.commitAt(state.last()));
        try {
            ChangeFeed feed = session.stream(order.start());
            // Only now nobody else moves the slot: another reader may have done so since the first check.
            SlotFacts begun = check.slot(config.slot(), session.slot());
            order.opened(begun.confirmed());
            return new Opened(state, feed, order, server.walEnd(), begun.confirmed());
        } catch (SourceFault.SlotBusy busy) {
            takeOver();
            throw busy;
        }
    }

    /** Terminates the current reader if it is a predecessor; the caller tries again soon in any case. */
    private void takeOver() throws SourceFault {
        Optional<SlotHolder> holder = session.slotHolder();
        if (holder.isEmpty()) {
            return;
        }
        String reader = holder.get().applicationName();
        switch (takeoverCheck.evaluate(reader)) {
            case PREDECESSOR -> session.terminate(holder.get());
            case SUCCESSOR ->
                throw new SourceFault.Retry(
                        "newer_term",
                        "slot '" + config.slot() + "' is read by '" + reader
                                + "', a later leader of this cluster: this node is no longer the leader");
            case FOREIGN ->
                throw new SourceFault.Retry(
                        "slot_in_use",
                        "ANOTHER CONSUMER reads slot '" + config.slot() + "': application_name '" + reader + "', pid "
                                + holder.get().pid()
                                + ". Every change goes to it and is missing here: stop it, or configure another slot");
        }
    }
}
