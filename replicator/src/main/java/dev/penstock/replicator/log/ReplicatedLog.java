package dev.penstock.replicator.log;

import java.util.Optional;

/**
 * The replicated log of one source, with a part for each of its users. Code that needs only one part takes that. The broker implements
 * it with Raft, and tests implement it in memory.
 */
public interface ReplicatedLog extends SourceLog, VersionLog, BackfillLog {
    /** Empty for a log that cannot have documents. */
    Optional<DocumentLog> documents();
}
