package dev.penstock.storage.model;

/**
 * Source that an operator added while the cluster ran, beside the one in the nodes' configuration.
 *
 * @param revision Raft index of the entry that changed it last
 * @param settings further settings, which the machine does not interpret
 */
public record AddedSource(String name, long revision, SourceSetup setup, TaggedFields settings) {

    public static final int MAX_SOURCES = 64;
    public static final int MAX_PASSWORD_BYTES = 1_024;

    public AddedSource(String name, long revision, SourceSetup setup) {
        this(name, revision, setup, TaggedFields.NONE);
    }
}
