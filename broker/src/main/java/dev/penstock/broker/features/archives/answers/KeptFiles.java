package dev.penstock.broker.features.archives.answers;

import dev.penstock.storage.archive.Archive;
import dev.penstock.storage.archive.ArchiveException;
import java.io.IOException;
import java.util.List;

/** Finds the backfills whose files a lifecycle rule has deleted or frozen. Stateless; it blocks on the target. */
final class KeptFiles {

    static final String REASON = "the files of its last backfill have expired, or are in cold storage";

    private KeptFiles() {}

    /** Such a rule takes the oldest files first, so usually one file is looked at, and else a binary search finds the last that is gone. */
    static AnswerRecord.Cut cutOf(Archive archive, AnswerRecord record) throws IOException {
        List<Long> firsts = record.tables().values().stream()
                .flatMap(table -> table.bases().stream())
                .map(AnswerRecord.Base::first)
                .distinct()
                .sorted()
                .toList();
        int gone = 0;
        int kept = firsts.size();
        for (int next = 0; gone < kept; next = (gone + kept) >>> 1) {
            if (isReadable(archive, firsts.get(next))) {
                kept = next;
            } else {
                gone = next + 1;
            }
        }
        return gone == 0 ? AnswerRecord.Cut.NONE : new AnswerRecord.Cut(firsts.get(gone - 1) + 1, REASON);
    }

    private static boolean isReadable(Archive archive, long offset) throws IOException {
        try {
            long unused = archive.bytesOf(offset, offset + 1);
            return true;
        } catch (ArchiveException lacking) {
            return false;
        }
    }
}
