package dev.penstock.broker.engine.tasks;

/** Work of the leader, for one leadership term. */
public interface LeaderTask extends AutoCloseable {

    /** An entry was applied. On the thread that applies: must not wait. */
    void applied();

    @Override
    void close();
}
