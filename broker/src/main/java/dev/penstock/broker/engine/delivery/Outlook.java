package dev.penstock.broker.engine.delivery;

/** What a plan has learned about the messages after those that it grants. */
enum Outlook {
    /** More messages are probably available. */
    BACKLOG,
    /** The plan has found no match, and has not read the stream to its end. */
    UNREAD,
    /** The plan has found no match up to the end of the stream. */
    END,
    /** No further message is available at the moment. */
    NOTHING
}
