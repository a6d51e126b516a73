package dev.penstock.storage.model;

/** The settled messages of a {@link Replay} that no consumer has acknowledged. */
public record ReplayOutcomes(long replayId, long deadLetters, long discarded) {

    public ReplayOutcomes withDeadLetter() {
        return new ReplayOutcomes(replayId, deadLetters + 1, discarded);
    }

    public ReplayOutcomes withDiscard() {
        return new ReplayOutcomes(replayId, deadLetters, discarded + 1);
    }

    public long unacknowledged() {
        return deadLetters + discarded;
    }
}
