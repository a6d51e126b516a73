package dev.penstock.replicator.flow;

import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.feed.SourceSession;
import dev.penstock.replicator.gaps.SourceIdentity;
import dev.penstock.replicator.log.BatchAssembler;
import dev.penstock.replicator.log.EventLimit;
import dev.penstock.replicator.log.PendingAppends;
import dev.penstock.replicator.log.ReplicatedLog;
import dev.penstock.replicator.versions.TableVersions;
import dev.penstock.storage.model.SourceState;

/** The parts through which the stream of one connection and its tasks write to the log. One thread. */
record ConnectionOutput(
        PendingAppends pendingAppends, BatchAssembler batches, TableVersions versions, EventLimit limit) {
    static ConnectionOutput open(
            SourceConfig config, ReplicatedLog log, SourceState state, SourceSession session, Runnable wake) {
        SourceConfig.Limits limits = config.limits();
        PendingAppends pending = new PendingAppends(log, limits.maxOutstandingBytes(), state.last(), wake);
        BatchAssembler batches = new BatchAssembler(config.name(), state.database(), limits, state.last(), pending);
        String systemId = SourceIdentity.parse(state.systemId()).systemId();
        return new ConnectionOutput(
                pending, batches, new TableVersions(log, session, batches, systemId), EventLimit.of(config, log));
    }
}
