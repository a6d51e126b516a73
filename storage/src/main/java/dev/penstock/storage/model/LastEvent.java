package dev.penstock.storage.model;

import java.util.ArrayList;
import java.util.List;

/**
 * Where the last event of one subject lies in its batch. It is kept beside the batch, so that a trim learns which tables it deletes events
 * of without reading the batch.
 *
 * @param subject the number of a table's version, {@link #MESSAGES} or {@link #ANY}
 * @param index of the event in the batch
 */
public record LastEvent(int subject, int index) {

    /** A gap, or a table without a version. Any reader may want it. */
    public static final int ANY = TableVersion.NONE;

    /** Logical messages with any prefix. No version and no table has this number. */
    public static final int MESSAGES = Integer.MAX_VALUE;

    /** Returns one for each subject of the batch, the last event first. */
    public static List<LastEvent> allOf(BatchHeader header, EventBatch.Columns columns) {
        boolean[] isSeen = new boolean[header.subjects().size()];
        List<LastEvent> all = new ArrayList<>(isSeen.length);
        boolean hasMessages = false;
        int seen = 0;
        for (int i = header.eventCount() - 1; i >= 0 && seen < isSeen.length; i--) {
            if (!isSeen[columns.subject(i)]) {
                isSeen[columns.subject(i)] = true;
                seen++;
                EventSubject subject = header.subjects().get(columns.subject(i));
                if (subject.kind() != EventSubject.Type.MESSAGE) {
                    all.add(new LastEvent(subject.version(), i));
                } else if (!hasMessages) {
                    hasMessages = true;
                    all.add(new LastEvent(MESSAGES, i));
                }
            }
        }
        return all;
    }
}
