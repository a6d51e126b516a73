package dev.penstock.broker.engine.events;

import dev.penstock.expressions.transforms.Transform;
import dev.penstock.storage.model.TableVersion;

/**
 * The transforms for a reader of a stream.
 *
 * @param granted that of its token. All that the reader chooses itself, also its filter, sees only what this one shows
 * @param asked the reader's own
 * @param grantedSince the number of the stream's newest table version when the token was made
 * @param hidesUnmatched whether the token hides the old values of rows that its filter did not select
 * @param hidesFormerDocuments whether the token begins at a time, and so hides what a document had before an event
 */
public record ReaderTransforms(
        Transform granted, Transform asked, int grantedSince, boolean hidesUnmatched, boolean hidesFormerDocuments) {

    public static final ReaderTransforms NONE = new ReaderTransforms(Transform.NONE, Transform.NONE);

    public ReaderTransforms(Transform granted, Transform asked) {
        this(granted, asked, TableVersion.NONE, false, false);
    }
}
