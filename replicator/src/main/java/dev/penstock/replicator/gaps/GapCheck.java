package dev.penstock.replicator.gaps;

import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceSession.ServerFacts;
import dev.penstock.replicator.feed.SourceSession.SlotFacts;
import dev.penstock.replicator.feed.SourceSession.TimelineSwitch;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourceState;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Checks at each connection, before the first byte is read, that the slot can still supply and prove everything behind
 * the log's last event. Compares the state of Postgres with that of the log. Pure.
 */
public final class GapCheck {

    private final SourceState state;
    private final ServerFacts server;
    private final boolean readsStandbys;

    /** @param readsStandbys true if the source may have read a standby */
    public GapCheck(SourceState state, ServerFacts server, boolean readsStandbys) {
        this.state = state;
        this.server = server;
        this.readsStandbys = readsStandbys;
    }

    public void server() throws SourceFault.Gap {
        SourceIdentity evidence = SourceIdentity.parse(state.systemId());
        if (!evidence.systemId().equals(server.systemId())) {
            throw gap(
                    "system_changed",
                    "this is another Postgres cluster than the one the source began with (system identifier "
                            + server.systemId() + " instead of " + evidence.systemId()
                            + "): it was restored, upgraded or replaced",
                    server.walEnd());
        }
        // The server had flushed everything that it sent: a shorter WAL belongs to an older copy.
        if (state.bound().isAfter(server.walEnd())) {
            throw gap(
                    "wal_regressed",
                    "the server's WAL ends at " + server.walEnd() + ", before " + state.bound()
                            + " which it had sent: it lost committed changes, or is an older copy",
                    server.walEnd());
        }
    }

    public void publication(String name, OptionalLong oid) throws SourceFault.Gap {
        // Not the bound: it also rises while the publication is missing and the stream is silent.
        Lsn supplied = state.last().commitLsn().max(state.consistentPoint());
        if (oid.isEmpty()) {
            throw new SourceFault.Gap(
                    "publication_missing",
                    "publication '" + name
                            + "' was dropped or renamed: changes made since then are not in the slot's stream",
                    supplied,
                    server.walEnd());
        }
        OptionalLong expected = SourceIdentity.parse(state.systemId()).publicationOid();
        if (expected.isPresent() && expected.getAsLong() != oid.getAsLong()) {
            throw new SourceFault.Gap(
                    "publication_recreated",
                    "publication '" + name
                            + "' was dropped and created again: changes made between are not in the slot's stream",
                    supplied,
                    server.walEnd());
        }
    }

    public SlotFacts slot(String name, Optional<SlotFacts> slot) throws SourceFault.Gap {
        if (slot.isEmpty()) {
            throw gap(
                    "slot_missing",
                    "replication slot '" + name + "' "
                            + (server.timeline() == state.timeline()
                                    ? "was dropped, or the server restored from a backup, which has no slots"
                                    : "does not exist on timeline " + server.timeline()
                                            + ": a standby without it was promoted, or a backup restored, which may lack"
                                            + " changes that the log has"),
                    server.walEnd());
        }
        SlotFacts facts = slot.get();
        if (!facts.plugin().equals("pgoutput") || !facts.database().equals(server.database()) || facts.temporary()) {
            throw gap(
                    "slot_replaced",
                    "replication slot '" + name + "' is not the one the source began with: it is of plug-in '"
                            + facts.plugin() + "' and database '" + facts.database() + "'",
                    server.walEnd());
        }
        if (!facts.lostBecause().isEmpty()) {
            throw gap(
                    "slot_invalidated",
                    "Postgres invalidated replication slot '" + name + "' (" + facts.lostBecause()
                            + "): raise max_slot_wal_keep_size or idle_replication_slot_timeout for the next one",
                    server.walEnd());
        }
        if (facts.confirmed().isAfter(state.bound())) {
            throw gap(
                    "slot_advanced",
                    "replication slot '" + name + "' stands at " + facts.confirmed() + ", beyond " + state.bound()
                            + " to which this source confirmed it: it was advanced by another consumer, or dropped and"
                            + " created again, or this cluster was restored from a backup",
                    facts.confirmed());
        }
        return facts;
    }

    /**
     * Checks the history of timelines. A promoted standby continues this history only if it had everything in the log:
     * the commit record of the log's last event must precede the end of the old timeline.
     *
     * <p>Evaluates only switches after the timeline in the log, which is recorded before anything of it is stored. A
     * standby may be promoted unnoticed while it is read: the slot's confirmed position, which only this source moves,
     * is then beyond the switch. Otherwise such a slot was created after the promotion.
     */
    public void timeline(List<TimelineSwitch> history, Lsn slotConfirmed) throws SourceFault.Gap {
        if (server.timeline() == state.timeline()) {
            return;
        }
        boolean ours = false;
        for (TimelineSwitch end : history) {
            ours |= end.timeline() == state.timeline();
            if (!ours || (readsStandbys && slotConfirmed.isAfter(end.end()))) {
                continue;
            }
            if (slotConfirmed.isAfter(end.end())) {
                throw new SourceFault.Gap(
                        "slot_replaced",
                        "the server was promoted at " + end.end() + ", and its replication slot begins at "
                                + slotConfirmed + ": it was created after the promotion, and lacks what was committed"
                                + " in between",
                        end.end(),
                        slotConfirmed);
            }
            if (!end.end().isAfter(state.last().commitLsn())) {
                throw gap(
                        "timeline_diverged",
                        "the server was promoted at " + end.end() + " on timeline " + end.timeline()
                                + ", without the changes up to " + state.last().commitLsn()
                                + " that the log holds: these never happened there",
                        end.end());
            }
            return;
        }
        if (!ours) {
            throw gap(
                    "timeline_diverged",
                    "the server's timeline " + server.timeline() + " does not descend from timeline " + state.timeline()
                            + ", with which the source began",
                    server.walEnd());
        }
    }

    private SourceFault.Gap gap(String code, String sentence, Lsn to) {
        return new SourceFault.Gap(code, sentence, state.bound(), to);
    }
}
