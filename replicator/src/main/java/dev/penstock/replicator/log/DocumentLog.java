package dev.penstock.replicator.log;

import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.storage.model.DocumentDefinition;
import dev.penstock.storage.model.DocumentProgress;
import dev.penstock.storage.model.DocumentState;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.LinkPage;
import dev.penstock.storage.model.SentDocument;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The part of a {@link ReplicatedLog} for builders of documents. Any thread reads what this node has applied. The source's thread writes. */
public interface DocumentLog {

    /** The next progress of the definition with this name and id. */
    record Step(String name, long id, long previousToken, DocumentProgress progress, List<LinkPage> pages) {}

    List<DocumentState> definitions();

    Optional<DocumentState> definition(String name);

    /** Returns a definition with the names that its tables and columns have in the newest versions. */
    DocumentDefinition today(DocumentDefinition written);

    /** Refuses a definition whose stored conditions select other rows than their texts do. */
    void requireMeantConditions(DocumentDefinition written) throws BackfillRefused;

    /** Returns no bytes if the page does not exist. */
    byte[] links(long linkSet, long page);

    /** Returns the rising numbers of the pages of a set. */
    List<Long> pages(long set, long from, int limit);

    byte[] encodeSent(Map<String, SentDocument> page);

    Map<String, SentDocument> decodeSent(byte[] page);

    /** Stores documents and the step atomically, in the order of the source's appends. */
    CompletableFuture<SourceLog.AppendOutcome> append(Step step, EventBatch documents);

    /** Stores a step without documents, in the same order. */
    CompletableFuture<SourceLog.Outcome> advance(Step step);
}
