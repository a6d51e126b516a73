package dev.penstock.broker.sim;

/** Faults built in on purpose: each must be found, and by the check that is there for it. */
enum Sabotage {
    NONE("nothing"),

    // ---- the stream ----
    /** The machine stores a batch wherever the source stands. */
    NO_COMPARE("of the stream: expected"),
    /** The machine stores every batch that ends above what it has, also what of it is stored already. */
    STORE_OVERLAPS("of the stream: expected", 53),
    /** An append of unknown outcome is taken as not applied, and its events go out again after whatever the log has. */
    RELABEL_UNKNOWN("of the stream: expected", 8),
    /** An append of unknown outcome is taken as applied. */
    UNKNOWN_IS_STORED("Postgres was told", 13),
    /** The replicator hears "stored" as soon as it has proposed. */
    CONFIRM_EARLY("Postgres was told"),
    /** A bound that the log refused, because it stands elsewhere, is taken for accepted. */
    MISMATCH_IS_ACCEPTED("Postgres was told", 61),
    /** Raft counts what a member has received, whether or not it is on the disk. */
    COUNT_UNSYNCED("the made-up Raft is broken", 43),

    // ---- rows of tables ----
    /** Rows are read as they were, and said to be the latest. */
    STALE_ROWS("a row is not in its latest state", 53),

    // ---- plans and leases ----
    /** Plans are stamped with the present term, whenever they were made. */
    IGNORE_PLANNED_TERM("a grant planned in term", 30),
    /** The machine does not compare the term of a plan with that of its entry. */
    APPLY_ANY_TERM("a grant planned in term", 67),
    /** The machine does not compare the generation and the read position of a plan with the group's. */
    APPLY_STALE_PLANS(" grant"),
    /** The machine does not compare the plan version: what was planned under another filter, or before a pause, is done. */
    APPLY_OLD_PLAN_VERSIONS("[plan version of a grant", 11),
    /** The planner evaluates that the last event of a grant does not match. */
    SKIP_A_MATCH("is skipped for ever, but it matches", 3),
    /** Messages go out as soon as their grant is proposed. */
    HAND_OUT_EARLY("but the log says null", 5),
    /** Log time is advanced from the last applied stamp, which contains the time elapsed already. */
    CLOCK_RUNS_AWAY("before the lease on it ends", 1),
    /** Entries are applied with a stamp that is ahead, by up to a third of a second. */
    STAMP_AHEAD("before the lease on it ends", 28),

    // ---- what holders do ----
    /** A client is told that it is done as soon as its ack is proposed: a change of leaders forgets it. */
    ACK_EARLY("but a client had been told", 4),
    /** A client whose ack has an unknown outcome is told that it is done. */
    ACK_UNKNOWN_IS_OK("but a client had been told", 38),
    /** A lease that is extended ends at once. */
    CUT_EXTENDS("before the lease on it ends", 2),
    /** A release counts as a delivery. */
    COUNT_RELEASES("[deliveries of", 2),

    // ---- repeated receives ----
    /** The machine does not remember which attempt has got a grant. */
    FORGET_ATTEMPTS("has a lease that no handler has seen", 44),
    /** A request that comes after its repetition is served. */
    ACCEPT_LATE_ORIGINALS("has a lease that no handler has seen", 49),
    /** The response to an original that nobody takes is released, although a repetition has got its messages. */
    RELEASE_WHAT_IS_REPEATED(" is released, but ", 44),
    /** The row of an attempt stays when its leases are gone. */
    KEEP_ATTEMPTS("is stored, but has no lease in flight"),

    // ---- dead letters ----
    /** The machine lets no message die. */
    IMMORTAL("is granted, but it is dying", 4),
    /** What is exhausted is settled, and not kept. */
    DEAD_IS_DROPPED("did not settle offset", 8),
    /** A dead letter is stored with the event of another one. */
    DEAD_LETTER_OF_ANOTHER("has the event", 1),
    /** Whoever does the work of a dead message late is told that it is done, and the dead letter stays. */
    KEEP_WHAT_IS_DONE("but is still a dead letter", 13),

    // ---- order ----
    /** Messages go out under keys that nobody else has. */
    FORGET_KEYS("goes out while an earlier one is unsettled"),
    /** A group that is to be ordered by a column is ordered by the keys of rows, so a change without that column holds nothing back. */
    FORGET_COLUMNS("has to be alone of its table", 12),
    /** The state does not say which keys wait. */
    FORGET_WAITING("goes out while an earlier one is waiting", 1),
    /** Of an ordered group, too, every receipt settles what it names. */
    FORGET_DEADLINES("an ack by a receipt that is void", 21),

    // ---- queues ----
    /** What is reached before its time is delivered at once. */
    FORGET_DELAYS("us before the delay of it ends"),
    /** Messages to queues come without that by which their repetitions are known. */
    FORGET_REPETITIONS("repeats another one", 19),

    // ---- rows and retention ----
    /** A version of a row is left out for a newer one of another row. */
    LEAVE_OUT_OTHERS("is skipped for ever, but it matches", 6),
    /** Retention takes more than it may. */
    TRIM_TOO_MUCH("but retention keeps", 39),
    /** Groups hold nothing. */
    FORGET_HOLD("though the group holds the log", 71),
    /** What is given back after it was trimmed is not counted. */
    FORGET_LOSSES("to retention, but only", 52),

    // ---- replicas ----
    /** A replica that restarts misses one entry of those fed again. */
    REPLAY_MISSES_ONE("digest, clock and replies at index");

    /** What the check that is meant to find it says. */
    final String sign;

    /** The seed that found it when it was looked for last: tried first. */
    final int firstSeed;

    Sabotage(String sign) {
        this(sign, 0);
    }

    Sabotage(String sign, int firstSeed) {
        this.sign = sign;
        this.firstSeed = firstSeed;
    }
}
