package dev.penstock.peers.report;

/** The kinds of backlog that are drained, in the order in which they are measured. */
public enum Work {
    BY_10("by10", "16 consumers, 10 at a time", 16, 10),
    BY_500("by500", "4 consumers, 500 at a time", 4, 500),
    BY_SDK("sdk", "16 consumers with the AWS SDK, 10 at a time", 16, 10),
    WEBHOOK("webhook", "Postgres backlog to a webhook, one row a request", 1, 1),
    WEBHOOK_BY_KEY("webhook_ordered", "Postgres backlog to a webhook, ordered by key", 1, 1);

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
