package dev.penstock.replicator.feed;

import dev.penstock.storage.model.Lsn;
import org.jspecify.annotations.Nullable;

/**
 * Fault that ends the current connection to the source, by its remedy.
 *
 * <p>The code is stable, for programs; the message is one sentence for people with the remedy. It can quote Postgres,
 * and with that a row, so the log gets it only through {@code ForeignText}.
 */
public abstract sealed class SourceFault extends Exception {

    /** Code of a {@link Stop} at a change that is too large to be sent or stored. */
    public static final String TOO_LARGE = "event_too_large";

    /** Code of a change with text that has no UTF-8. */
    public static final String NOT_CONVERTIBLE = "event_not_convertible";

    private static final long serialVersionUID = 1;

    private final String code;

    private SourceFault(String code, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.code = code;
    }

    public String code() {
        return code;
    }

    /** Fault that is retried with a growing delay. */
    public static final class Retry extends SourceFault {
        private static final long serialVersionUID = 1;

        public Retry(String code, String message) {
            super(code, message, null);
        }

        public Retry(String code, String message, Throwable cause) {
            super(code, message, cause);
        }
    }

    /** Another process reads the slot. Its name decides whether it may be terminated. */
    public static final class SlotBusy extends SourceFault {
        private static final long serialVersionUID = 1;

        public SlotBusy(String message, Throwable cause) {
            super("slot_busy", message, cause);
        }
    }

    /** Fault without loss, which stops the source until its replicator is started again. */
    public static final class Stop extends SourceFault {
        private static final long serialVersionUID = 1;

        public Stop(String code, String message) {
            super(code, message, null);
        }
    }

    /** Gap: the slot can no longer supply, or prove, a range of changes. Recorded in the log; an operator decides. */
    public static final class Gap extends SourceFault {
        private static final long serialVersionUID = 1;

        private final transient Lsn from;
        private final transient Lsn to;

        public Gap(String code, String message, Lsn from, Lsn to) {
            super(code, message, null);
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
