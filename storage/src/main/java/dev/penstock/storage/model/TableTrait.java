package dev.penstock.storage.model;

/** A fact that decides whether the events of a table tell all its rows. Versions have these from feature level 11 on. */
public enum TableTrait implements Coded {
    NO_INSERTS(1),
    NO_UPDATES(2),
    NO_DELETES(3),
    NO_TRUNCATES(4),
    ROW_FILTER(5),
    /** It has an unlogged or foreign partition, or other tables inherit from it. The changes of their rows do not come under its name. */
    UNSENT_PARTS(6),
    /** It is a partition, and the publication sends the changes of all partitions of its root. */
    WHOLE_ROOT(7),
    /** A row has announced the version, and the catalog had other ancestors by then. A later version marks where they have changed at the latest. */
    EARLY_ANCESTORS(8),
    /** It is a partition that had no rows where this version begins. Only the first version of a table can have this. */
    BEGINS_EMPTY(9),
    /**
     * A row has announced the version, and the catalog had other files or another membership by then. So its rows may be from after a
     * migration that only a later version shows. From feature level 12 on, like the following ones.
     */
    CATALOG_AHEAD(10),
    /** It has got a new file without a truncate. The catalog does not tell VACUUM FULL from a time as an unlogged table. */
    NEW_FILE(11),
    /** The source had found the catalog unchanged at most {@link #WATCHED_MICROS} before it noticed this version. */
    WATCHED(12);

    public static final long WATCHED_MICROS = 3_000_000;

    private final int code;

    TableTrait(int code) {
        this.code = code;
    }

    @Override
    public int code() {
        return code;
    }
}
