package dev.penstock.peers.report;

/** The kinds of backlog that are drained. */
public enum Work {
    CHANGES("changes", "Postgres backlog to acknowledged", 4, 500),
    BY_10("by10", "16 consumers, 10 at a time", 16, 10),
    BY_500("by500", "4 consumers, 500 at a time", 4, 500);

    /** Names its queue or table, and its figures. */
    public final String id;

    public final String title;
    public final int consumers;
    public final int batch;

    Work(String id, String title, int consumers, int batch) {
        this.id = id;
        this.title = title;
        this.consumers = consumers;
        this.batch = batch;
    }
}
