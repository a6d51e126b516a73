package dev.penstock.replicator.postgres.connection;

/** Thrown in place of a source's password, which every connection asks for before it opens a socket. */
public final class ClusterPaused extends RuntimeException {

    public static final String MESSAGE =
            "the cluster is paused, and connects to no source until you run 'penstock cluster resume'";

    private static final long serialVersionUID = 1;

    public ClusterPaused() {
        super(MESSAGE, null, false, false);
    }
}
