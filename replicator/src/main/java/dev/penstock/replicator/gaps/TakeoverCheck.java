package dev.penstock.replicator.gaps;

import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceSession;
import dev.penstock.replicator.log.SourceLog;
import dev.penstock.storage.model.ClusterHistory;
import dev.penstock.storage.model.SlotClaim;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a restored or new cluster away from the slot of another one. Postgres records no owner of a slot, and a slot is free for a
 * moment whenever its cluster changes the leader. So any sign of another cluster is recorded in the log, and only an operator
 * overrules it. One thread.
 */
public final class TakeoverCheck {
    public static final String SLOT_CONTESTED = "slot_contested";
    public static final String SLOT_WATCHED = "slot_watched";

    /** Twice as long as a cluster needs to read its slot again after the slowest faults, such as a power cut of all nodes. */
    private static final long QUIET_SECONDS = 30;

    private final SourceConfig config;
    private final SourceLog log;
    private final ReaderName name;
    private OptionalLong watchedSinceNanos = OptionalLong.empty();

    public TakeoverCheck(SourceConfig config, SourceLog log, ReaderName name) {
        this.config = config;
        this.log = log;
        this.name = name;
    }

    public ReaderName.Verdict evaluate(String applicationName) {
        return name.evaluate(applicationName, log.history());
    }

    public boolean isPredecessor(String applicationName) {
        return evaluate(applicationName) == ReaderName.Verdict.PREDECESSOR;
    }

    /** Refuses a slot that exists to a new source, if another cluster reads it or anybody has read it. */
    public void checkAdoption(SourceSession session) throws SourceFault {
        SlotClaim claim = log.slotClaim();
        Optional<String> reader = otherLeader(session);
        if (reader.isPresent()
                || claim == SlotClaim.CONTESTED
                || (claim != SlotClaim.GRANTED && session.slotUse().wasRead())) {
            throw contested(
                    claim,
                    reader.map(other -> "is read by another cluster, '" + other + "'")
                                    .orElse("was read by another cluster or program")
                            + ", and this new source leaves it alone. If this cluster has lost its data, stop it, empty its data directories and run"
                            + " 'penstock backup restore'. To start over on purpose, without the earlier events and groups, run "
                            + takeSlot());
        }
    }

    /** Refuses the slot to a restored source, if another cluster reads it, or the one that made the backup is connected. */
    public void checkRestored(SourceSession session) throws SourceFault {
        SlotClaim claim = log.slotClaim();
        Optional<String> other = otherLeader(session);
        if (other.isEmpty() && claim != SlotClaim.GRANTED) {
            other = session.slotUse().sessions().stream()
                    .filter(this::isOfAncestor)
                    .findFirst();
        }
        if (other.isPresent() || claim == SlotClaim.CONTESTED) {
            throw contested(
                    claim,
                    other.map(seen -> "belongs to a cluster that still runs, '" + seen + "'")
                                    .orElse("belongs to a cluster that was still running after the restore")
                            + ", and this restored cluster leaves it alone. If this one is to replace it, stop the other one for good and run "
                            + takeSlot());
        }
    }

    /** Refuses the slot to a restored source while its cluster may only be changing the leader. */
    public void requireQuiet(SourceSession session, long nowNanos) throws SourceFault {
        long sinceNanos = watchedSinceNanos.orElse(nowNanos);
        watchedSinceNanos = OptionalLong.of(sinceNanos);
        long quietSeconds =
                session.slotUse().idleSeconds().orElse(TimeUnit.NANOSECONDS.toSeconds(nowNanos - sinceNanos));
        if (log.slotClaim() != SlotClaim.GRANTED && quietSeconds < QUIET_SECONDS) {
            throw new SourceFault.Retry(
                    SLOT_WATCHED,
                    "this restored cluster takes replication slot '" + config.slot() + "' when nobody has read it for "
                            + QUIET_SECONDS + " seconds, because the old cluster may only be changing its leader");
        }
    }

    /** No leader of this cluster has read the slot yet, so any leader is another cluster's, however similar the names are. */
    private static Optional<String> otherLeader(SourceSession session) throws SourceFault {
        return session.slotHolder()
                .map(SourceSession.SlotHolder::applicationName)
                .filter(reader -> ReaderName.parse(reader).isPresent());
    }

    private boolean isOfAncestor(String applicationName) {
        List<ClusterHistory.Ancestor> ancestors =
                log.history().map(ClusterHistory::ancestors).orElse(List.of());
        return ReaderName.parse(applicationName)
                .filter(other -> ancestors.stream().anyMatch(one -> other.isOf(one.cluster(), one.id())))
                .isPresent();
    }

    private SourceFault contested(SlotClaim claim, String because) {
        if (claim != SlotClaim.CONTESTED) {
            // If this is not recorded, the next attempt sees the other cluster again.
            var unused = log.recordClaim(SlotClaim.CONTESTED);
        }
        watchedSinceNanos = OptionalLong.empty();
        return new SourceFault.Retry(SLOT_CONTESTED, "replication slot '" + config.slot() + "' " + because);
    }

    private String takeSlot() {
        return "'penstock sources take-slot " + config.name() + " --yes'";
    }
}
