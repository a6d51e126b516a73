package dev.penstock.storage.model;

/**
 * A range of its stream that a group gets again, beside its live messages. All offsets are stored ones.
 *
 * @param id the Raft index at which it began
 */
public record Replay(
        long id, int groupId, Request request, long startedWallMillis, Range range, Progress progress, Status status) {

    /** The most messages that a replay has in its group at a time. */
    public static final int WINDOW = 2_000;

    /** The number of earlier replays that a group remembers. */
    public static final int MAX_EARLIER = 9;

    public static final long NO_FENCE = Long.MAX_VALUE;

    /** What to do about rows of the range that have a later change. The code is stored format: never renumber. */
    public enum Way implements Coded {
        /** The replay does not start if there are such rows. Those that change while it runs are brought to the present. */
        UNCHOSEN(0),
        RANGE_ONLY(1),
        TO_PRESENT(2);

        private final int code;

        Way(int code) {
            this.code = code;
        }

        @Override
        public int code() {
            return code;
        }
    }

    /** The code is stored format: never renumber. */
    public enum State implements Coded {
        /** The range is being filled from an archive, or counted. */
        PREPARING(1),
        RUNNING(2),
        DONE(3),
        CANCELLED(4),
        FAILED(5),
        /** It was a dry run, or it was refused. The next replay does not remember it. */
        UNSTARTED(6);

        private final int code;

        State(int code) {
            this.code = code;
        }

        @Override
        public int code() {
            return code;
        }
    }

    /**
     * What a client has asked for, with the positions as it has named them.
     *
     * @param archive the name of a sink; empty if the client has named none
     * @param filter chooses among the events of the range that the group's filter selects
     */
    public record Request(
            StartPosition start, StartPosition until, String archive, Way way, boolean dryRun, EventFilter filter) {

        public Request(StartPosition start, StartPosition until, String archive, Way way, boolean dryRun) {
            this(start, until, archive, way, dryRun, EventFilter.ALL);
        }

        /** Returns whether it starts whatever the counts are. */
        public boolean isDecided() {
            return !dryRun && way != Way.UNCHOSEN;
        }

        /** Leaves out the filter, because its condition may quote the values of a row. */
        @Override
        public String toString() {
            return "Request[start=" + start + ", until=" + until + ", archive=" + archive + ", way=" + way + ", dryRun="
                    + dryRun + "]";
        }
    }

    /**
     * @param from {@link StartPosition#UNRESOLVED} like {@code to}, as long as only an archive can tell it
     * @param logFrom the events below this offset are in the filled stream, and all others in the group's
     * @param filledStreamId 0 if there is none, and while the replay is being prepared
     * @param events those that the group's filter has selected when they were counted
     */
    public record Range(long from, long to, long logFrom, int filledStreamId, long events, long changedRows) {}

    /**
     * @param next each event below this offset was sent or left out
     * @param lowest the message of each event below this offset is settled
     * @param fence live events from this offset on wait for the replayed messages of their rows, as they do for redriven ones
     * @param holdUntilMillis the log time until which the leader lets the group read no further, so that the fence can be set
     */
    public record Progress(long next, long lowest, long sent, long settled, long fence, long holdUntilMillis) {

        public static Progress at(long from) {
            return new Progress(from, from, 0, 0, NO_FENCE, 0);
        }

        public long unsettled() {
            return sent - settled;
        }
    }

    /** @param errorCode the name of the code with which a request that waits for it is refused; empty without a failure */
    public record Status(State state, String errorCode, Failure failure) {

        public static Status of(State state) {
            return new Status(state, "", Failure.NONE);
        }
    }

    public State state() {
        return status.state();
    }

    public boolean isActive() {
        return state() == State.PREPARING || isRunning();
    }

    public boolean isRunning() {
        return state() == State.RUNNING;
    }

    /** Returns whether it goes on after the range with the later changes of its rows. */
    public boolean reachesPresent() {
        return request.way() != Way.RANGE_ONLY;
    }

    /** Returns whether no further message is to be sent. */
    public boolean isSent() {
        return reachesPresent() ? progress.fence() != NO_FENCE : progress.next() >= range.to();
    }

    /** Returns the stream that has the event. */
    public int streamOf(long offset, int streamOfGroup) {
        return offset < range.logFrom() && range.filledStreamId() != 0 ? range.filledStreamId() : streamOfGroup;
    }

    /** Returns the offset from which it needs the log. A new leader reads the whole range again to learn which rows it has. */
    public long heldFrom() {
        if (!isActive()) {
            return Long.MAX_VALUE;
        }
        if (!isRunning() || reachesPresent()) {
            return range.logFrom();
        }
        long needed = Math.max(range.logFrom(), progress.lowest());
        return needed < range.to() ? needed : Long.MAX_VALUE;
    }

    public Replay with(Range next) {
        return new Replay(id, groupId, request, startedWallMillis, next, progress, status);
    }

    public Replay with(Status next) {
        return new Replay(id, groupId, request, startedWallMillis, range, progress, next);
    }

    /** A running replay is done when it has sent everything, and that is settled. */
    public Replay with(Progress next) {
        Replay moved = new Replay(id, groupId, request, startedWallMillis, range, next, status);
        return isRunning() && moved.isSent() && next.unsettled() == 0 ? moved.with(Status.of(State.DONE)) : moved;
    }

    public Replay withOneMoreSettled() {
        Progress was = progress;
        return with(new Progress(was.next, was.lowest, was.sent, was.settled + 1, was.fence, was.holdUntilMillis));
    }
}
