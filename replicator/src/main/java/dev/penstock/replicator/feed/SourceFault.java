package dev.penstock.replicator.feed;

import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.Lsn;
import org.jspecify.annotations.Nullable;

/**
 * Fault that ends the current connection to the source, by its remedy.
 *
 * <p>The code is stable, for programs; the message is one sentence for people with the remedy. A message that is given as a
 * string is all ours. One that quotes Postgres or an exception is given as a {@link Failure}.
 */
public abstract sealed class SourceFault extends Exception implements Failure.Carrier {

    /** Code of a {@link Stop} at a change that is too large to be sent or stored. */
    public static final String TOO_LARGE = "event_too_large";

    /** The code of a stop at a change whose key has an excluded column. */
    public static final String KEY_EXCLUDED = "key_excluded";

    /** Code of a change with text that has no UTF-8. */
    public static final String NOT_CONVERTIBLE = "event_not_convertible";

    private static final long serialVersionUID = 1;

    private final String code;
    private final Failure failure;

    private SourceFault(String code, Failure failure, @Nullable Throwable cause) {
        super(failure.whole(), cause);
        this.code = code;
        this.failure = failure;
    }

    @Override
    public Failure failure() {
        return failure;
    }

    public String code() {
        return code;
    }

    /** Fault that is retried with a growing delay. */
    public static final class Retry extends SourceFault {
        private static final long serialVersionUID = 1;

        public Retry(String code, String message) {
            this(code, Failure.of(message));
        }

        public Retry(String code, Failure failure) {
            super(code, failure, null);
        }

        public Retry(String code, String message, Throwable cause) {
            this(code, Failure.of(message), cause);
        }

        public Retry(String code, Failure failure, Throwable cause) {
            super(code, failure, cause);
        }
    }

    /** Another process reads the slot. Its name decides whether it may be terminated. */
    public static final class SlotBusy extends SourceFault {
        private static final long serialVersionUID = 1;

        public SlotBusy(Failure failure, Throwable cause) {
            super("slot_busy", failure, cause);
        }
    }

    /** Fault without loss, which stops the source until its replicator is started again. */
    public static final class Stop extends SourceFault {
        private static final long serialVersionUID = 1;

        public Stop(String code, String message) {
            this(code, Failure.of(message));
        }

        public Stop(String code, Failure failure) {
            super(code, failure, null);
        }
    }

    /** Gap: the slot can no longer supply, or prove, a range of changes. Recorded in the log; an operator decides. */
    public static final class Gap extends SourceFault {
        private static final long serialVersionUID = 1;

        private final transient Lsn from;
        private final transient Lsn to;

        public Gap(String code, String message, Lsn from, Lsn to) {
            this(code, Failure.of(message), from, to);
        }

        public Gap(String code, Failure failure, Lsn from, Lsn to) {
            super(code, failure, null);
            this.from = from;
            this.to = to;
        }

        /** End of the changes that the log has. */
        public Lsn from() {
            return from;
        }

        /** Possible start of further changes, as far as it is known. */
        public Lsn to() {
            return to;
        }
    }
}
