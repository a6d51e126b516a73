package dev.penstock.broker.features.sources;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandSubmitter;
import dev.penstock.broker.features.groups.stats.Step;
import dev.penstock.expressions.lineage.DocumentNames;
import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.log.DocumentLog;
import dev.penstock.replicator.log.SourceLog;
import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.codec.SentPageCodec;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.DocumentCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.DocumentDefinition;
import dev.penstock.storage.model.DocumentState;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.SentDocument;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The documents of one stream in Raft, for the replicator of one term. Thread-safe. */
record RaftDocumentLog(int streamId, CommandSubmitter submitter, AppliedState state, long term) implements DocumentLog {

    @Override
    public List<DocumentState> definitions() {
        return read(view -> view.documents(streamId));
    }

    @Override
    public Optional<DocumentState> definition(String name) {
        return read(view -> view.documents(streamId, name));
    }

    @Override
    public DocumentDefinition today(DocumentDefinition written) {
        return DocumentNames.today(written, read(view -> view.tables(streamId)));
    }

    @Override
    public void requireMeantConditions(DocumentDefinition written) throws BackfillRefused {
        MisreadConditions.refuse(written, read(view -> view.tables(streamId)));
    }

    @Override
    public byte[] links(long linkSet, long page) {
        return read(view -> view.links(linkSet, page));
    }

    @Override
    public List<Long> pages(long set, long from, int limit) {
        return read(view -> view.pages(set, from, limit));
    }

    @Override
    public CompletableFuture<SourceLog.AppendOutcome> append(Step step, EventBatch documents) {
        return submit(step, BatchCodec.encode(documents)).thenApply(RaftReplicatedLog::appendOutcomeOf);
    }

    @Override
    public CompletableFuture<SourceLog.Outcome> advance(Step step) {
        return submit(step, new byte[0]).thenApply(RaftReplicatedLog::outcomeOf);
    }

    private CompletableFuture<Reply> submit(Step step, byte[] batch) {
        Command command = new DocumentCommand.AppendDocuments(
                streamId, step.name(), step.id(), step.previousToken(), step.progress(), step.pages(), batch);
        return submitter.append(command, term).handle(RaftReplicatedLog::reply);
    }

    private <T> T read(Function<MachineView, T> reading) {
        try (MachineView view = state.openView()) {
            return reading.apply(view);
        }
    }

    @Override
    public byte[] encodeSent(Map<String, SentDocument> page) {
        return SentPageCodec.encode(page);
    }

    @Override
    public Map<String, SentDocument> decodeSent(byte[] page) {
        return SentPageCodec.decode(page);
    }
}
