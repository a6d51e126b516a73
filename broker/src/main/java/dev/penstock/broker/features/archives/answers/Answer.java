package dev.penstock.broker.features.archives.answers;

import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.TableName;
import java.util.OptionalLong;

/**
 * What an archive can tell about the past of one table, and what becomes of its next backfill.
 *
 * @param fromMillis each time from this one on has an answer
 * @param reason why no time has one, in words that can follow "because"; else empty
 * @param backfilledMillis the end of its newest backfill that counts
 * @param obstacle why the step is {@link Step#FAILED} or {@link Step#USELESS}; else empty
 */
public record Answer(
        TableName table,
        OptionalLong fromMillis,
        String reason,
        OptionalLong backfilledMillis,
        Step step,
        Failure obstacle) {

    public enum Step {
        /** It needs none now, or the archive takes none by itself. */
        NONE,
        DUE,
        /** It is due after a delay, or when a backfill with a condition has ended. */
        DELAYED,
        /** It is running or paused, or its last rows wait for their file. */
        RUNNING,
        /** The last one has not helped, and the next one comes much later. */
        FAILED,
        /** No backfill can help. */
        USELESS
    }

    public boolean isAnswered() {
        return fromMillis.isPresent();
    }
}
