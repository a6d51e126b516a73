package dev.penstock.storage.archive;

import static dev.penstock.storage.archive.AgedBucket.EVENTS;
import static dev.penstock.storage.archive.AgedBucket.micros;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.StartPosition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the age of an archive in a bucket may change. */
class ArchiveAgeTest {

    private static final int DAY = 288;
    private static final int WEEK = 7 * DAY;
    private static final int SEVEN_YEARS = 7 * 365 * DAY;

    @Test
    void shouldCostAtMostTwiceAsMuchForTheLastDayOfSevenYearsAsOfAWeek() throws IOException {
        AgedBucket week = new AgedBucket(WEEK);
        AgedBucket years = new AgedBucket(SEVEN_YEARS);

        readLast(DAY, week, WEEK);
        readLast(DAY, years, SEVEN_YEARS);

        assertThat(years.requests.get()).isLessThanOrEqualTo(2 * week.requests.get());
        assertThat(years.bytes.get()).isLessThanOrEqualTo(2 * week.bytes.get());
        // The fill reads three files of each range and the query one. The rest are searches and listings.
        assertThat(years.requests.get()).isLessThan(4 * DAY + 150);
    }

    @Test
    void shouldFindAnOldRangeWithFewRequests() throws IOException {
        AgedBucket years = new AgedBucket(SEVEN_YEARS);

        Archive archive = open(years);
        long from = new ArchivePositions(archive).resolve(time(micros(1_001)));

        assertThat(from).isEqualTo(1_001);
        assertThat(archive.bytesOf(from, from + EVENTS)).isEqualTo(4);
        assertThat(years.requests.get()).isLessThan(120);
    }

    @Test
    void shouldReadARecentRangeThatBeginsRightAfterColdOrExpiredFiles() throws IOException {
        AgedBucket cold = new AgedBucket(SEVEN_YEARS);
        cold.warm = SEVEN_YEARS - 10;
        cold.warmDescriptions = SEVEN_YEARS - 10;
        AgedBucket expired = new AgedBucket(SEVEN_YEARS);
        expired.kept = SEVEN_YEARS - 10;

        readLast(10, cold, SEVEN_YEARS);
        readLast(10, expired, SEVEN_YEARS);

        List<String> problems = new ArrayList<>();
        assertThat(ArchiveCheck.of(open(cold), (SEVEN_YEARS - 11L) * EVENTS, problems::add, problems::add))
                .isEqualTo(new ArchiveCheck(10, 10 * EVENTS, 1));
        assertThat(problems).singleElement().asString().contains("is in cold storage");
    }

    @Test
    void shouldNameTheColdFileThatARangeNeeds() throws IOException {
        AgedBucket bucket = new AgedBucket(WEEK);
        bucket.warm = 200;
        bucket.warmDescriptions = 100;
        Archive archive = open(bucket);
        ArchivePositions positions = new ArchivePositions(archive);

        assertThatThrownBy(() -> archive.bytesOf(199 * EVENTS, 300 * EVENTS))
                .hasMessageMatching("events/.*0995-.* is in cold storage; restore the files of the range, .*");
        assertThatThrownBy(() -> positions.resolve(time(micros(150 * EVENTS))))
                .hasMessageMatching("index/.*0750-.* is in cold storage.*");
        bucket.warm = 100;
        for (StartPosition old : List.of(time(micros(7)), lsn(7))) {
            assertThatThrownBy(() -> positions.resolve(old))
                    .hasMessageStartingWith(AgedBucket.name(99).description() + " is in cold storage");
        }
    }

    /** The heartbeat raises the times in the descriptions of the next eight files. */
    @Test
    void shouldLetOnlyCommitTimesDecide() throws IOException {
        AgedBucket bucket = new AgedBucket(20);
        bucket.isHeartbeat = offset -> offset == 12 || offset == 99;
        bucket.lagMinutes = 40;
        ArchivePositions whole = new ArchivePositions(open(bucket));

        for (long offset = 14; offset < 60; offset++) {
            assertThat(whole.resolve(time(micros(offset)))).isEqualTo(offset);
        }
        assertThat(whole.resolve(time(micros(13)))).isEqualTo(12);
        assertThat(whole.firstCommitAt(micros(13))).isEqualTo(13);
        assertThatThrownBy(() -> whole.resolve(time(micros(99)))).hasMessageContaining("no commit from then on");

        bucket.kept = 4;
        ArchivePositions rest = new ArchivePositions(open(bucket));
        assertThat(rest.resolve(time(micros(30)))).isEqualTo(30);
        assertThatThrownBy(() -> rest.resolve(time(micros(19)))).hasMessageContaining("is not whole at");
    }

    /** Does what a fill does, and then what a query of a table at a time does. */
    private static void readLast(int files, AgedBucket bucket, long count) throws IOException {
        long end = count * EVENTS;
        long first = end - (long) files * EVENTS;
        Archive archive = open(bucket);
        ArchivePositions positions = new ArchivePositions(archive);
        assertThat(positions.resolve(time(micros(first)))).isEqualTo(first);
        assertThat(positions.resolve(lsn(first))).isEqualTo(first);
        assertThat(positions.endOfTransactions()).isEqualTo(end);
        assertThat(positions.earlierMicros(first)).isEqualTo(micros(first - 1));
        assertThat(archive.bytesOf(first, end)).isEqualTo(2L * files);

        long next = first;
        try (Walk<ArchiveFile> described = archive.files(first, end);
                Walk<FetchedFile> fetched = FetchedFile.of(archive, described)) {
            for (Optional<FetchedFile> one = fetched.next(); one.isPresent(); one = fetched.next()) {
                try (FetchedFile file = one.get()) {
                    IndexEntry entry = file.index().next().orElseThrow();
                    assertThat(entry.skeleton().columns().commitMicros(0)).isEqualTo(micros(next));
                    next = entry.endOffset();
                }
            }
        }
        assertThat(next).isEqualTo(end);

        try (Walk<ArchiveFile> back = archive.filesBackFrom(end)) {
            for (; next > first; next -= EVENTS) {
                assertThat(back.next().orElseThrow().to()).isEqualTo(next);
            }
        }
    }

    private static Archive open(AgedBucket bucket) throws IOException {
        return Archive.open(bucket, Optional.empty(), Scratch.ofThisMachine());
    }

    private static StartPosition time(long micros) {
        return new StartPosition.AtTime(micros, StartPosition.UNRESOLVED);
    }

    private static StartPosition lsn(long offset) {
        return new StartPosition.AtLsn(new Lsn(8 * offset + 8), StartPosition.UNRESOLVED);
    }
}
