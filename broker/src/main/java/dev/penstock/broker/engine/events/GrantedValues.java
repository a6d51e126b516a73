package dev.penstock.broker.engine.events;

import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.expressions.EventAt;
import dev.penstock.expressions.FilterResult;
import dev.penstock.expressions.Where;
import dev.penstock.expressions.lineage.ColumnNames;
import dev.penstock.expressions.transforms.ColumnRewriter;
import dev.penstock.expressions.transforms.ContextRule;
import dev.penstock.expressions.transforms.EventBody;
import dev.penstock.expressions.transforms.TransformFailed;
import dev.penstock.storage.model.ContextColumn;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.MessageColumns;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Evaluates the expression of a reader on events as its token shows them. On the stored values an expression such as {@code
 * record.secret < 'm'} would reveal a hidden column bit by bit. One thread.
 */
final class GrantedValues {

    private final ColumnRewriter rewriter;
    private final ContextRule contextRule;

    /** By the number of a version. A hidden column must look like one that the table does not have. */
    private final Map<Integer, ColumnNames> names = new HashMap<>();

    GrantedValues(BoundTransform granted) {
        this.rewriter = new ColumnRewriter(List.of(granted.rules()));
        this.contextRule = granted.transform().context();
    }

    boolean differFromStored(LogBatch batch, int i) {
        return !rewriter.rules(subject(batch, i)).isEmpty()
                || contextRule.masks(subject(batch, i))
                || (contextRule.hides() && batch.columns().contexts().length(i) > 0);
    }

    /** An event that cannot be transformed is selected, so that the reader gets the error. */
    FilterResult evaluate(Where where, LogBatch batch, int i) {
        try {
            EventBody body = rewriter.rewrite(subject(batch, i), EventRenderer.storedBody(batch, i));
            EventAt shown = shown(batch, i, contextRule.rewrite(subject(batch, i), body));
            return where.evaluate(shown);
        } catch (TransformFailed failed) {
            return new FilterResult(FilterResult.Verdict.MATCHES, "", 0);
        }
    }

    private EventAt shown(LogBatch batch, int i, EventBody body) {
        ColumnNames shownNames = rewriter.shown(subject(batch, i), batch.version(i))
                .map(version -> names.computeIfAbsent(version.number(), _ -> ColumnNames.asWritten(version)))
                .orElse(ColumnNames.AS_WRITTEN);
        byte[] context = contextRule.shown(EventRenderer.storedContext(batch, i));
        if (context.length == 0) {
            return new EventAt(batch.header(), alone(batch.columns(), i, body), 0, body::bytes, shownNames);
        }
        int length = body.to() - body.from();
        byte[] both = ByteBuffer.allocate(length + context.length)
                .put(body.bytes(), body.from(), length)
                .put(context)
                .array();
        EventBatch.Columns index = alone(batch.columns(), i, new EventBody(both, 0, length, false))
                .with(MessageColumns.NONE, new ContextColumn(new int[] {1}, new int[] {0, context.length}));
        return new EventAt(batch.header(), index, 0, () -> both, shownNames);
    }

    private static EventSubject subject(LogBatch batch, int i) {
        return batch.header().subjects().get(batch.columns().subject(i));
    }

    /** Returns the index of a batch that has only this event, without the hashes of its key. */
    private static EventBatch.Columns alone(EventBatch.Columns all, int i, EventBody body) {
        return new EventBatch.Columns(
                new int[] {all.epochs()[i]},
                new long[] {all.commitLsns()[i]},
                new long[] {all.ordinals()[i]},
                new byte[] {all.actions()[i]},
                new int[] {all.subject(i)},
                new long[] {all.commitMicros(i)},
                new int[] {all.xid(i)},
                new long[1],
                new long[1],
                new boolean[] {all.barrier(i)},
                new int[] {body.from(), body.to()},
                MessageColumns.NONE,
                ContextColumn.NONE);
    }
}
