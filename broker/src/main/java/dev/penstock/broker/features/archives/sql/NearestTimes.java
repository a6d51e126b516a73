package dev.penstock.broker.features.archives.sql;

import dev.penstock.storage.archive.Archive;
import dev.penstock.storage.archive.ArchiveException;
import dev.penstock.storage.archive.ArchiveFile;
import dev.penstock.storage.archive.ArchivePositions;
import dev.penstock.storage.archive.Walk;
import dev.penstock.storage.model.TableName;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.OptionalLong;

/** Finds times on both sides of a refused one that have an answer. It tries each before it names it. */
final class NearestTimes {

    /** Each try is a search of its own. */
    private static final int MOST_TRIES = 16;

    private NearestTimes() {}

    /** Returns words to append to the refusal of a search, which are empty if it finds no such time. */
    static String of(Archive archive, TableName name, TableSearch refused) throws IOException {
        return named("earlier", earlier(archive, name, refused)) + named("later", later(archive, name, refused));
    }

    static String text(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS).toString();
    }

    private static String named(String side, OptionalLong micros) {
        return micros.isEmpty()
                ? ""
                : "\nthe nearest " + side + " time with an answer: --as-of " + text(micros.getAsLong());
    }

    private static OptionalLong earlier(Archive archive, TableName name, TableSearch refused) throws IOException {
        TableSearch search = refused;
        long last = Long.MAX_VALUE;
        try {
            for (int i = 0; i < MOST_TRIES; i++) {
                OptionalLong before = search.timeBeforeCause();
                if (before.isEmpty()) {
                    break;
                }
                // The cause can be in the same transaction as the event before it.
                last = Math.min(before.getAsLong(), last - 1);
                search = new TableSearch(archive, name);
                if (answers(search, last)) {
                    return OptionalLong.of(last);
                }
            }
            return OptionalLong.empty();
        } catch (ArchiveException lacksFiles) {
            return OptionalLong.empty();
        }
    }

    /** Only the end of a backfill makes a table known again. */
    private static OptionalLong later(Archive archive, TableName name, TableSearch refused) throws IOException {
        long end = archive.newest().to();
        long from = refused.endFound().orElse(end);
        if (from >= end) {
            return OptionalLong.empty();
        }
        int tries = MOST_TRIES + refused.tablesFound().size();
        try (Walk<ArchiveFile> walk = archive.files(from, end)) {
            for (Optional<ArchiveFile> file = walk.next(); file.isPresent() && tries > 0; file = walk.next()) {
                for (ArchiveFile.Backfill backfill : file.get().backfills()) {
                    long offset = archive.numbering().stored(backfill.end());
                    boolean isOfName = backfill.table().equals(name)
                            || refused.tablesFound().stream()
                                    .anyMatch(table -> table.name().equals(backfill.table()));
                    if (isOfName && offset > from && offset < end) {
                        tries--;
                        long micros = new ArchivePositions(archive).earlierMicros(offset);
                        if (answers(new TableSearch(archive, name), micros)) {
                            return OptionalLong.of(micros);
                        }
                    }
                }
            }
            return OptionalLong.empty();
        } catch (ArchiveException lacksFiles) {
            return OptionalLong.empty();
        }
    }

    private static boolean answers(TableSearch search, long micros) throws IOException {
        try {
            ArchivedTable unused = search.rowsAt(OptionalLong.of(micros));
            return true;
        } catch (ArchiveException refusal) {
            return false;
        }
    }
}
