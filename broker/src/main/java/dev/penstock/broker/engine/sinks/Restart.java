package dev.penstock.broker.engine.sinks;

/** Says when the next {@link Run} of a sink may begin. */
sealed interface Restart {

    Restart READY = new Ready();

    long dueMillis(long streamEnd, Now now);

    record Ready() implements Restart {
        @Override
        public long dueMillis(long streamEnd, Now now) {
            return now.millis();
        }
    }

    /** The destination has refused or deferred an event. */
    record Delayed(long untilMillis) implements Restart {
        @Override
        public long dueMillis(long streamEnd, Now now) {
            return untilMillis;
        }
    }

    /** The end of a transaction has not reached the log. It is begun again as soon as the log grows, or after five minutes. */
    record Stalled(long atEnd, long sinceMillis) implements Restart {
        private static final long PAUSE_MILLIS = 300_000;

        @Override
        public long dueMillis(long streamEnd, Now now) {
            return streamEnd > atEnd ? now.millis() : sinceMillis + PAUSE_MILLIS;
        }
    }
}
