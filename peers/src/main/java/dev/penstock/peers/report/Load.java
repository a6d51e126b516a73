package dev.penstock.peers.report;

/** The loads of the production setup. */
public enum Load {
    HIGHEST("At the highest rate", 0),
    BUSY("At 2,000 rows/s", 2000),
    ORDINARY("At 200 rows/s", 200);

    public final String title;

    /** Zero for as many as the system takes. */
    public final int rowsPerSecond;

    Load(String title, int rowsPerSecond) {
        this.title = title;
        this.rowsPerSecond = rowsPerSecond;
    }
}
