package dev.penstock.storage.model;

/**
 * A stored definition of documents, with its progress.
 *
 * @param id Raft index of its creation
 * @param revision from 1 on. It rises with each change of the tree and each request for a rebuild.
 */
public record DocumentState(
        int streamId, long id, long revision, DocumentDefinition definition, DocumentProgress progress) {

    public String name() {
        return definition.name();
    }

    /** Returns whether all documents are being built, or are about to be. */
    public boolean isBuilding() {
        return progress.revision() != revision || progress.backlog().building();
    }

    /** Returns the stored offset below which the log has the documents for all events, or -1 during a build. */
    public long settledOffset() {
        return isBuilding() ? -1 : progress.settled();
    }

    public DocumentState with(DocumentProgress next) {
        return new DocumentState(streamId, id, revision, definition, next);
    }
}
