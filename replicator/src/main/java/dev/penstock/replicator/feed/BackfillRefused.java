package dev.penstock.replicator.feed;

/** Refusal of a backfill. The message has the reason and the remedy, and can quote Postgres as that of a {@link SourceFault} does. */
public final class BackfillRefused extends Exception {
    private static final long serialVersionUID = 1;

    public BackfillRefused(String message) {
        super(message);
    }
}
