package dev.penstock.base.status;

import dev.penstock.base.kinds.ConsumerKind;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Something that has to finish work.
 *
 * @param name for a backfill that of its source, and for a replay that of its group
 * @param backfill the number of a backfill, else 0
 */
public record Worker(Kind kind, String name, long backfill) {

    public enum Kind {
        SOURCE,
        BACKFILL,
        GROUP,
        WEBHOOK,
        SINK,
        DOCUMENTS,
        TIMER,
        FILL,
        REPLAY;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The one figure of a worker: the age of its oldest work that is due and not done, or 0. */
    public record Lag(Worker worker, long millis) {

        public static Optional<Double> secondsOfSource(List<Lag> all, String source) {
            return all.stream()
                    .filter(lag -> lag.worker.equals(new Worker(Kind.SOURCE, source)))
                    .findFirst()
                    .map(Lag::seconds);
        }

        public double seconds() {
            return millis / 1e3;
        }
    }

    public Worker(Kind kind, String name) {
        this(kind, name, 0);
    }

    /** Returns the worker that delivers to a consumer. */
    public static Worker of(ConsumerKind kind, String consumer) {
        return new Worker(
                switch (kind.delivery()) {
                    case PULL, PULSE -> Kind.GROUP;
                    case WEBHOOK -> Kind.WEBHOOK;
                    case SINK -> Kind.SINK;
                },
                consumer);
    }

    /** Returns the name that users see, such as {@code main/3} for a backfill. */
    public String label() {
        return kind == Kind.BACKFILL ? name + "/" + backfill : name;
    }
}
