package dev.penstock.broker.engine.sinks;

/** Sends the events of one sink. Only the loop calls it. */
sealed interface SinkRunner permits LogRunner, LeaseRunner, ArchiveRunner {

    /** Follows a change of the settings or the term. It must be called every second. */
    void follow(SinkSpec spec, long leaderTerm);

    void endPause();

    /** Sends nothing more. Returns true if nothing is in flight, in which case the runner must not be used again. */
    boolean stop(boolean atOnce);
}
