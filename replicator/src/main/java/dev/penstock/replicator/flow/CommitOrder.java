package dev.penstock.replicator.flow;

import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.log.SourceLog.StoredCommit;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.SourceState;
import java.util.Optional;

/**
 * Puts the commits and the non-transactional messages of one connection into one order, and proves which of them are repetitions:
 * docs/internals/decisions.md#messages-and-commits-have-one-order. Does no IO. One thread.
 */
final class CommitOrder {

    /** The code of a gap that a later connection would not show again, because Postgres would skip what caused it. */
    static final String BROKEN = "out_of_order";

    private final int epoch;
    private final Lsn consistentPoint;

    /** The log's last event of this epoch when the connection began. */
    private final SourcePosition known;

    private final Optional<StoredCommit> knownCommit;
    private final boolean knownIsMessage;

    /** True until the server has sent the known event's commit or message again. */
    private boolean repeats;

    private Lsn previous = Lsn.ZERO;

    /** @param lastCommit of the log's last event, unless retention has deleted that */
    CommitOrder(SourceState state, Optional<StoredCommit> lastCommit) {
        boolean hasEvents = state.last().epoch() == state.epoch();
        this.epoch = state.epoch();
        this.consistentPoint = state.consistentPoint();
        this.known = hasEvents ? state.last() : SourcePosition.ORIGIN;
        this.knownCommit = lastCommit;
        Lsn lsn = known.commitLsn();
        this.knownIsMessage = hasEvents
                && lastCommit
                        .map(StoredCommit::isLoneMessage)
                        .orElse(lsn.plus(1).isAligned()
                                || (state.endsTransaction() && state.bound().equals(lsn)));
    }

    /**
     * Returns the LSN to stream from, so that the log's last event comes again if the slot is behind it. Postgres does not tell where the
     * record of a message begins, so the stream then begins where the slot is.
     */
    Lsn start() {
        return knownIsMessage
                ? consistentPoint
                : consistentPoint.max(known.commitLsn().aligned());
    }

    /** Takes the slot's position after the stream was opened. Postgres skips each record that begins before it. */
    void opened(Lsn confirmed) {
        repeats = knownIsMessage ? known.commitLsn().isAfter(confirmed) : !confirmed.isAfter(known.commitLsn());
        previous = repeats ? Lsn.ZERO : known.commitLsn();
    }

    /** Returns the position of the first event of the next transaction. */
    SourcePosition ofCommit(Lsn begin, long micros) throws SourceFault.Gap {
        Lsn lsn = known.commitLsn();
        // A message that version 0.4.0 or an earlier one has stored may have taken the commit's LSN.
        boolean isTaken = lsn.equals(knownIsMessage ? begin : begin.plus(1));
        Lsn place = isTaken ? begin.plus(1) : begin;
        return next(place, knownCommit.map(commit -> commit.micros() == micros).orElse(true));
    }

    /** Returns the position of the next message, which is the last byte of its record, because a commit can begin at its end. */
    SourcePosition ofMessage(Lsn end) throws SourceFault.Gap {
        return next(knownIsMessage && end.equals(known.commitLsn()) ? end : end.plus(-1), knownIsMessage);
    }

    private SourcePosition next(Lsn place, boolean resemblesKnown) throws SourceFault.Gap {
        if (!place.isAfter(previous)) {
            throw new SourceFault.Gap(
                    BROKEN,
                    "expected a commit or a message after " + previous + ", but the server sent one at " + place,
                    place,
                    previous);
        }
        previous = place;
        if (repeats && !known.commitLsn().isAfter(place)) {
            if (!place.equals(known.commitLsn()) || !resemblesKnown) {
                throw olderCopy(place);
            }
            repeats = false;
        }
        return new SourcePosition(epoch, place, 0);
    }

    /** Takes the word of a keepalive that everything before this LSN is sent. */
    void sentUpTo(Lsn lsn) throws SourceFault.Gap {
        if (repeats && lsn.isAfter(known.commitLsn())) {
            throw olderCopy(lsn);
        }
    }

    /** Returns whether the log lacks an event of the current commit or message. */
    boolean isNew(SourcePosition position) {
        return position.isAfter(known);
    }

    /** Returns whether the server has yet to show that it has the log's last event. */
    boolean awaitsProof() {
        return repeats;
    }

    /** Returns whether the server is sending again what precedes the message with which the log ends. */
    boolean isBeforeKnownMessage() {
        return repeats && knownIsMessage;
    }

    /** An older copy that was written to since has other changes at the same LSNs, and would otherwise look like the known server. */
    private SourceFault.Gap olderCopy(Lsn reached) {
        return new SourceFault.Gap(
                "wal_regressed",
                "the server does not have the " + (knownIsMessage ? "message" : "transaction committed") + " at "
                        + known.commitLsn()
                        + ", the last one in the log: it is an older copy, on which others were committed since",
                known.commitLsn(),
                reached);
    }
}
