package dev.penstock.broker.sim;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** What happened over many seeds, so that a simulator that simulates nothing is noticed. */
final class Totals {
    long steps;
    long virtualMillis;
    // Raft.
    long entries;
    long elections;
    long depositions;
    long depositionsInFlight;
    long lostEntries;
    long survivors;
    long crashes;
    long powerCuts;
    long installs;
    long overtakings;
    long unknownApplied;
    long unknownLost;
    // The stream.
    long events;
    long reconnects;
    long midTransactionRestarts;
    long duplicates;
    long partialOverlaps;
    long holes;
    long rowsRead;
    long backfills;
    long confirmations;
    // Groups.
    long granted;
    /** Grants of events that were not applied yet. */
    long grantedAhead;

    long redelivered;
    /** Receives that got the same messages again. */
    long repeated;

    long handledAfterRepetition;
    long abandonedWaits;
    long doubledReceives;
    long lateOriginals;
    long rejected;
    long leasesEnded;
    long samplesWithRanges;
    long leasesExtended;
    long acks;
    long refusedPlans;
    long releases;
    long lateAnswers;
    long clientsUnknown;
    long seeks;
    long deletes;
    long changes;
    long deaths;
    long putBack;
    long doneLate;
    long orderedGranted;
    long keyedAtSwitch;
    long waited;
    long leftOut;
    long delayed;
    long delaysChecked;
    long repetitions;
    long trimmedEvents;
    long lost;
    long retired;

    Map<String, Long> counts() {
        Map<String, Long> counts = new LinkedHashMap<>();
        counts.put("steps", steps);
        counts.put("seconds of virtual time", virtualMillis / 1000);
        counts.put("entries", entries);
        counts.put("elections", elections);
        counts.put("leaders deposed", depositions);
        counts.put("with proposals in flight", depositionsInFlight);
        counts.put("entries lost", lostEntries);
        counts.put("entries outliving their leader", survivors);
        counts.put("crashes", crashes);
        counts.put("power cuts", powerCuts);
        counts.put("snapshots installed", installs);
        counts.put("completions out of order", overtakings);
        counts.put("entries of unknown outcome, applied", unknownApplied);
        counts.put("entries of unknown outcome, lost", unknownLost);
        counts.put("events", events);
        counts.put("connections to Postgres", reconnects);
        counts.put("restarts in mid-transaction", midTransactionRestarts);
        counts.put("duplicates recognised", duplicates);
        counts.put("partial overlaps refused", partialOverlaps);
        counts.put("holes refused", holes);
        counts.put("rows read into the stream", rowsRead);
        counts.put("backfills", backfills);
        counts.put("confirmations", confirmations);
        counts.put("messages granted", granted);
        counts.put("grants behind their append", grantedAhead);
        counts.put("granted again", redelivered);
        counts.put("receives repeated", repeated);
        counts.put("messages handled after a repetition", handledAfterRepetition);
        counts.put("receives repeated while they waited", abandonedWaits);
        counts.put("receives doubled", doubledReceives);
        counts.put("originals after their repetition", lateOriginals);
        counts.put("messages whose filter failed", rejected);
        counts.put("leases that ended", leasesEnded);
        counts.put("samples with ranges", samplesWithRanges);
        counts.put("leases extended", leasesExtended);
        counts.put("acks", acks);
        counts.put("plans refused", refusedPlans);
        counts.put("releases", releases);
        counts.put("answers too late", lateAnswers);
        counts.put("clients left to guess", clientsUnknown);
        counts.put("seeks", seeks);
        counts.put("groups deleted", deletes);
        counts.put("groups changed", changes);
        counts.put("messages that died", deaths);
        counts.put("dead letters put back", putBack);
        counts.put("dead letters done late", doneLate);
        counts.put("granted in order", orderedGranted);
        counts.put("unsettled when the order was switched on", keyedAtSwitch);
        counts.put("came from waiting", waited);
        counts.put("left out for newer versions", leftOut);
        counts.put("reached before their time", delayed);
        counts.put("repetitions", repetitions);
        counts.put("events trimmed", trimmedEvents);
        counts.put("messages lost to retention", lost);
        counts.put("times that a queue's own took some", retired);
        return counts;
    }

    @Override
    public String toString() {
        return counts().entrySet().stream()
                .map(count -> count.getKey() + " " + count.getValue())
                .collect(Collectors.joining(", "));
    }
}
