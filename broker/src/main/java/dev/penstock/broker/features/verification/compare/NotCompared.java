package dev.penstock.broker.features.verification.compare;

/** Ends a pass without a result. The message has no values of rows, unless Postgres quotes one. */
final class NotCompared extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Whether another pass may succeed without an operator. */
    final boolean mayPass;

    private NotCompared(String reason, boolean mayPass) {
        super(reason, null, false, false);
        this.mayPass = mayPass;
    }

    static NotCompared forNow(String reason) {
        return new NotCompared(reason, true);
    }

    static NotCompared because(String reason) {
        return new NotCompared(reason, false);
    }
}
