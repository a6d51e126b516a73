package dev.penstock.broker.engine.events;

import dev.penstock.broker.expressions.transforms.Transform;
import java.util.List;
import java.util.stream.Stream;

/**
 * The transforms for a reader of a stream.
 *
 * @param granted that of its token. All that the reader chooses itself, also its filter, sees only what this one shows
 * @param asked the reader's own
 */
public record ReaderTransforms(Transform granted, Transform asked) {

    public static final ReaderTransforms NONE = new ReaderTransforms(Transform.NONE, Transform.NONE);

    List<Transform> inOrder() {
        return Stream.of(granted, asked).filter(one -> !one.isNone()).toList();
    }
}
