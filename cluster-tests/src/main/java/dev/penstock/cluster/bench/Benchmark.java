package dev.penstock.cluster.bench;

/** A measurement in several rounds, with a Postgres and nodes of its own. */
public interface Benchmark {

    Report run() throws Exception;
}
