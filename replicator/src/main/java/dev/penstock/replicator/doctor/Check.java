package dev.penstock.replicator.doctor;

import java.util.Locale;

/** Checks, in the order in which they run and are shown. The names are stable, for programs. */
public enum Check {
    CONNECTION(1, "connection"),
    SERVER_VERSION(2, "server version"),
    RECOVERY(3, "primary"),
    WAL_LEVEL(4, "wal_level"),
    REPLICATION_PRIVILEGE(5, "replication privilege"),
    REPLICATION_CONNECTION(6, "replication connection"),
    FREE_SLOTS(7, "free slots and walsenders"),
    SLOT_LIMITS(8, "limits of a slot"),
    WAL_SENDER_TIMEOUT(9, "wal_sender_timeout"),
    PUBLICATION(10, "publication"),
    TABLES(11, "tables"),
    SELECT_PRIVILEGE(12, "select privilege"),
    SLOT(13, "slot"),
    OPEN_TRANSACTIONS(14, "open transactions"),
    SYNCHRONOUS_STANDBYS(15, "synchronous standbys"),
    FAILOVER(16, "fail-over"),
    CLOCK(17, "clock"),
    ENCODING(18, "encoding"),
    OTHER_SLOTS(19, "other slots"),
    DRY_RUN(20, "dry run"),
    /** Runs only on request. */
    DRAINED(21, "drained"),
    /** Is shown only if the cluster would refuse to add the source. */
    SOURCE(22, "source");

    private final int number;
    private final String title;

    Check(int number, String title) {
        this.number = number;
        this.title = title;
    }

    /** Title, for people. */
    public String title() {
        return title;
    }

    /** Number, from 1. */
    public int number() {
        return number;
    }

    /** Stable id for programs, such as {@code wal_level}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }
}
