package dev.penstock.replicator.documents;

import dev.penstock.replicator.feed.DocumentSource;
import dev.penstock.replicator.log.DocumentLog;
import dev.penstock.replicator.log.ReplicatedLog;

/** What the builder of one definition reads from and writes to. */
record Ports(ReplicatedLog log, DocumentLog documents, DocumentSource source, Outbox outbox, LargeTurn largeTurn) {}
