package dev.penstock.broker.raft.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.raft.disk.DiskGuard;
import dev.penstock.broker.raft.disk.DurableFiles;
import dev.penstock.broker.raft.disk.Fsync;
import dev.penstock.storage.kv.KeyValueStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotKeeperTest {
    private static final int MIB = 1 << 20;

    @TempDir
    Path root;

    private final DurableFiles files = new DurableFiles(Fsync.DISK);
    private final CountingMachine.Disk disk = new CountingMachine.Disk();
    private final AtomicLong nanos = new AtomicLong();
    private final List<Runnable> work = new ArrayList<>();
    private final List<String> halts = new ArrayList<>();
    private ReplicatedState.Opener opener = disk;
    private final RecordingLog raftLog = new RecordingLog();
    private long freeBytes = 1L << 40;

    private static final class RecordingLog implements RaftLogControl {
        final List<Long> purged = new ArrayList<>();
        final Map<String, Long> members = new HashMap<>();
        long fedIndex = Long.MAX_VALUE;
        int advanced;

        @Override
        public long fedIndex() {
            return fedIndex;
        }

        @Override
        public Map<String, Long> commitIndexes() {
            return members;
        }

        @Override
        public void purge(long index) {
            purged.add(index);
        }

        @Override
        public void advance() {
            advanced++;
        }

        long firstIndex() {
            return purged.isEmpty() ? 0 : purged.get(purged.size() - 1) + 1;
        }
    }

    private record Parts(Snapshots snapshots, SnapshotKeeper keeper, ReplicatedState state, DiskGuard disk) {}

    @SuppressWarnings("NullAway.Init")
    private Parts parts;

    @BeforeEach
    void open() throws Exception {
        openWith(new SnapshotLimits(10 * MIB, 60_000, 20 * MIB));
    }

    private void openWith(SnapshotLimits limits) throws Exception {
        Snapshots snapshots = new Snapshots(files, root.resolve("sm"), root.resolve("tmp"));
        DiskGuard family = new DiskGuard(() -> freeBytes, 100 * MIB);
        SnapshotKeeper keeper = new SnapshotKeeper(
                limits,
                snapshots,
                opener,
                files,
                work::add,
                nanos::get,
                raftLog,
                family,
                (reason, cause) -> halts.add(reason + cause));
        ReplicatedState state = disk.open(root.resolve("db"));
        keeper.use(state);
        parts = new Parts(snapshots, keeper, state, family);
    }

    private void apply(int from, int to) {
        apply(from, to, MIB);
    }

    private void apply(int from, int to, int bytes) {
        for (int index = from; index <= to; index++) {
            parts.state.advancePast(1, index);
            parts.keeper.applied(index, bytes);
        }
    }

    private void runWork() {
        List<Runnable> now = List.copyOf(work);
        work.clear();
        now.forEach(Runnable::run);
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            nanos.addAndGet(1_000_000_000L);
            parts.keeper.tick();
            runWork();
        }
    }

    private void free(long bytes) {
        freeBytes = bytes;
        parts.disk.look();
    }

    /** Three snapshots, at 9, 19 and 29, with all of the log kept. Entry 30 then trims the streams to 5 MiB. */
    private void fillAndTrim() throws Exception {
        openWith(new SnapshotLimits(10 * MIB, 600_000, 1_000 * MIB));
        ((CountingMachine) parts.state).resize(30 * MIB);
        for (int from = 0; from < 30; from += 10) {
            apply(from, from + 9);
            runWork();
        }
        apply(30, 30, 10);
        ((CountingMachine) parts.state).resize(5 * MIB);
    }

    private List<Long> snapshotIndexes() throws IOException {
        return parts.snapshots.list().stream().map(s -> s.position().index()).toList();
    }

    @Test
    void shouldTakeASnapshotByBytesOneAtATime() throws Exception {
        // when
        apply(0, 8);
        assertThat(work).isEmpty();
        apply(9, 25);
        // then
        assertThat(work).hasSize(1);
        runWork();
        assertThat(raftLog.purged).containsExactly(5L);
        assertThat(parts.snapshots.latestIndex()).isEqualTo(25);
        assertThat(halts).isEmpty();
    }

    @Test
    void shouldTakeASnapshotByTimeIfAnythingWasApplied() throws Exception {
        // when
        nanos.addAndGet(120_000_000_000L);
        parts.keeper.tick();
        assertThat(work).isEmpty();
        apply(0, 0);
        parts.keeper.tick();
        // then
        assertThat(work).hasSize(1);
    }

    /** A killed node applies the rest again. */
    @Test
    void shouldPutWhatWasAppliedOnTheDiskEveryFiveSeconds() throws Exception {
        apply(0, 2);
        nanos.addAndGet(4_999_000_000L);
        parts.keeper.tick();
        assertThat(work).isEmpty();
        nanos.addAndGet(1_000_000L);
        parts.keeper.tick();
        parts.keeper.tick();
        assertThat(work).hasSize(1);
        runWork();
        assertThat(disk.inspect(root.resolve("db")).index()).isEqualTo(2);
        assertThat(raftLog.purged).isEmpty();

        // Nothing new: no work. A snapshot does it too.
        nanos.addAndGet(5_000_000_000L);
        parts.keeper.tick();
        assertThat(work).isEmpty();
        apply(3, 12);
        runWork();
        parts.keeper.tick();
        assertThat(work).isEmpty();
    }

    @Test
    void shouldKeepTwoSnapshots() throws Exception {
        for (int round = 0; round < 4; round++) {
            apply(round * 10, round * 10 + 9);
            runWork();
        }
        assertThat(parts.snapshots.list()).extracting(s -> s.position().index()).containsExactly(39L, 29L);
    }

    @Test
    void shouldPurgeByBytesBelowTheNewestSnapshotAndNeverBackwards() throws Exception {
        // given
        apply(0, 19);
        runWork();
        // then: all of it is to be kept
        assertThat(raftLog.purged).isEmpty();
        // when
        apply(20, 49);
        runWork();
        // then: 20 MiB stay, and the snapshot at 49 covers the rest
        assertThat(raftLog.purged).containsExactly(29L);
        // when: the disk is tight, and the newest snapshot is at 50
        apply(50, 50);
        runWork();
        apply(51, 55);
        free(101 * MIB);
        pass(2);
        // then
        assertThat(raftLog.purged).containsExactly(29L, 30L, 50L);
    }

    /** Ratis keeps a record in memory for each entry that it retains: a million of the smallest ended every node. */
    @Test
    void shouldBoundTheEntriesThatAreKeptHoweverSmallTheyAre() throws Exception {
        // given
        openWith(new SnapshotLimits(10 * MIB, 1_000, 60_000, 20 * MIB, 2_000));
        long first = 0;
        for (int from = 0; from < 20_000; from += 500) {
            // when
            apply(from, from + 499, 30);
            runWork();
            first = raftLog.firstIndex();
            // then
            assertThat(from + 499 - first).isLessThan(4_000);
        }
        assertThat(first).isEqualTo(18_000);
        assertThat(raftLog.purged).hasSizeGreaterThan(15);
    }

    private void writeLog(Path current, int segments, int entriesEach) throws Exception {
        Files.createDirectories(current);
        for (int i = 0; i < segments; i++) {
            long first = (long) i * entriesEach;
            String name =
                    i == segments - 1 ? "log_inprogress_" + first : "log_" + first + "-" + (first + entriesEach - 1);
            Files.write(current.resolve(name), LogFiles.segment(first, entriesEach));
        }
    }

    /** The log of a version that limited it by bytes alone. */
    @Test
    void shouldShortenALogThatIsTooLongBeforeRatisLoadsIt() throws Exception {
        // given: no snapshot, and most of it applied
        openWith(new SnapshotLimits(10 * MIB, 100, 60_000, 20 * MIB, 250));
        Path current = root.resolve("current");
        writeLog(current, 10, 100);
        parts.state.advancePast(1, 949);
        // when
        parts.keeper.prepareLog(current, parts.state);
        // then: a snapshot covers what is gone, and a follower finds what is to be kept
        assertThat(parts.snapshots.latestIndex()).isEqualTo(949);
        assertThat(LogTailRecovery.firstIndex(current)).isEqualTo(700);
        assertThat(LogTailRecovery.lastIndex(current)).isEqualTo(999);
    }

    /** Ratis would have all entries of the last ones in memory at once. */
    @Test
    void shouldKeepNoLongSegmentsThatASnapshotCovers() throws Exception {
        // given: segments as full as an earlier version left them, which the limits alone would keep
        openWith(new SnapshotLimits(1_000 * MIB, 100_000, 60_000, 1_000 * MIB, 200_000));
        Path current = root.resolve("current");
        Files.createDirectories(current);
        Files.write(current.resolve("log_0-59999"), LogFiles.segment(3, 0, 60_000, new byte[1]));
        Files.write(current.resolve("log_60000-119999"), LogFiles.segment(3, 60_000, 60_000, new byte[1]));
        Files.write(current.resolve("log_inprogress_120000"), LogFiles.segment(120_000, 100));
        parts.state.advancePast(1, 120_050);
        // when
        parts.keeper.prepareLog(current, parts.state);
        // then
        assertThat(parts.snapshots.latestIndex()).isEqualTo(120_050);
        assertThat(LogTailRecovery.firstIndex(current)).isEqualTo(120_000);
    }

    @Test
    void shouldKeepEveryEntryThatNoSnapshotCovers() throws Exception {
        // given
        openWith(new SnapshotLimits(10 * MIB, 100, 60_000, 20 * MIB, 250));
        Path current = root.resolve("current");
        writeLog(current, 10, 100);
        parts.state.advancePast(1, 320);
        // when
        parts.keeper.prepareLog(current, parts.state);
        // then
        assertThat(parts.snapshots.latestIndex()).isEqualTo(320);
        assertThat(LogTailRecovery.firstIndex(current)).isEqualTo(300);
    }

    /** Comparing a hundred million events takes half a minute, and a snapshot must not. */
    @Test
    void shouldCompareAllRowsSeldomWhenThatTakesLong() throws Exception {
        // given: each comparison takes ten seconds
        List<Path> compared = new ArrayList<>();
        opener = new ReplicatedState.Opener() {
            @Override
            public ReplicatedState open(Path directory) throws IOException {
                return disk.open(directory);
            }

            @Override
            public ReplicatedState.Position position(Path directory) throws IOException {
                return disk.inspect(directory);
            }

            @Override
            public ReplicatedState.Position inspect(Path directory) throws IOException {
                compared.add(directory);
                nanos.addAndGet(10_000_000_000L);
                return disk.inspect(directory);
            }

            @Override
            public KeyValueStore openRows(Path directory, boolean readOnly) {
                return disk.openRows(directory, readOnly);
            }
        };
        open();
        // when: a snapshot a minute, for an hour
        for (int minute = 0; minute < 60; minute++) {
            apply(minute * 10, minute * 10 + 9);
            runWork();
            nanos.addAndGet(60_000_000_000L);
        }
        // then
        assertThat(parts.snapshots.latestIndex()).isEqualTo(599);
        assertThat(compared).hasSize(4);
    }

    /** A peer that reads slowly would otherwise begin again with every other snapshot, for ever. */
    @Test
    void shouldKeepTheSnapshotThatAPeerReadsAndTheLogBehindIt() throws Exception {
        // given
        apply(0, 29);
        runWork();
        parts.snapshots.hold(parts.snapshots.list().get(0).position(), Duration.ofMinutes(1));
        // when
        for (int from = 30; from < 90; from += 20) {
            apply(from, from + 19);
            runWork();
        }
        // then
        assertThat(parts.snapshots.list()).extracting(s -> s.position().index()).containsExactly(89L, 69L, 29L);
        assertThat(raftLog.firstIndex()).isEqualTo(30);
    }

    @Test
    void shouldNotBotherRatisWhenThereIsNothingToPurge() throws Exception {
        // when: all of the log is to be kept
        apply(0, 15);
        runWork();
        // then
        assertThat(parts.snapshots.latestIndex()).isEqualTo(15);
        assertThat(raftLog.purged).isEmpty();
    }

    @Test
    void shouldNotPurgeAheadOfWhatRatisHasFedAgain() throws Exception {
        // given
        raftLog.fedIndex = 10;
        apply(0, 49);
        runWork();
        // then: right after a restart Ratis is still feeding what the live store has
        assertThat(raftLog.purged).isEmpty();
    }

    @Test
    void shouldThrowAwayACheckpointThatAnInstallOvertook() throws Exception {
        // given
        apply(0, 20);
        // when
        parts.snapshots.installBegins();
        runWork();
        parts.snapshots.installEnded();
        // then
        assertThat(raftLog.purged).isEmpty();
        assertThat(parts.snapshots.list()).isEmpty();
        assertThat(halts).isEmpty();
    }

    @Test
    void shouldHaltWhenTheStoreRefusesACheckpoint() throws Exception {
        // given
        apply(0, 20);
        DurableFiles.deleteTree(root.resolve("db"));
        // when
        runWork();
        // then
        assertThat(halts).hasSize(1);
    }

    @Test
    void shouldTakeNoSnapshotWithoutSpaceForIt() {
        // given
        freeBytes = MIB;
        parts.disk.look();
        // when
        apply(0, 25);
        // then
        assertThat(work).isEmpty();

        // and it makes up for it
        freeBytes = 1L << 40;
        parts.disk.look();
        apply(26, 26);
        assertThat(work).hasSize(1);
    }

    @Test
    void shouldKeepOneNewSnapshotAndAShortLogAfterALargeTrim() throws Exception {
        fillAndTrim();

        pass(1);

        assertThat(snapshotIndexes()).containsExactly(30L);
        assertThat(raftLog.firstIndex()).isEqualTo(28);
        pass(10);
        parts.keeper.tick();
        assertThat(work).as("work after all is freed").isEmpty();
    }

    @Test
    void shouldKeepTheLogThatAMemberNeedsAfterALargeTrimUntilItHasCaughtUp() throws Exception {
        raftLog.members.putAll(Map.of("n2", 30L, "n3", 12L));
        fillAndTrim();

        pass(60);
        assertThat(snapshotIndexes()).containsExactly(30L);
        assertThat(raftLog.firstIndex()).isEqualTo(12);

        raftLog.members.put("n3", 30L);
        pass(1);
        assertThat(raftLog.firstIndex()).isEqualTo(28);
    }

    @Test
    void shouldShortenTheLogOfAFullDiskBehindAMemberThatCatchesUpButNotOneThatIsDown() throws Exception {
        raftLog.members.putAll(Map.of("n2", 30L, "n3", 1L));
        fillAndTrim();
        free(10 * MIB);

        for (long index = 2; index <= 15; index++) {
            raftLog.members.put("n3", index);
            pass(1);
            assertThat(raftLog.firstIndex()).isEqualTo(index);
        }
        pass(10);

        assertThat(raftLog.firstIndex()).isEqualTo(28);
    }

    /** A source that is blocked appends nothing, so no regular snapshot would come. */
    @Test
    void shouldAskForAnEntryWhenAFullDiskNeedsASnapshotAndNothingWasApplied() throws Exception {
        apply(0, 9);
        runWork();
        free(99 * MIB);

        pass(5);
        assertThat(raftLog.advanced).isEqualTo(1);
        apply(10, 10, 10);
        pass(60);

        assertThat(snapshotIndexes()).containsExactly(10L);
        assertThat(raftLog.advanced).isEqualTo(1);
    }

    @Test
    void shouldKeepASnapshotWhileRatisSendsIt() throws Exception {
        fillAndTrim();
        assertThat(Objects.requireNonNull(parts.snapshots.getLatestSnapshot()).getFiles())
                .isNotEmpty();

        pass(1);

        assertThat(snapshotIndexes()).containsExactly(30L, 29L);
    }

    @Test
    void shouldMakeRoomForAStartByDeletingWhatTheNewestSnapshotCovers() throws Exception {
        fillAndTrim();
        Path current = root.resolve("current");
        writeLog(current, 5, 8);

        SpareFiles.delete(files, root);

        assertThat(snapshotIndexes()).containsExactly(29L);
        assertThat(LogTailRecovery.firstIndex(current)).isEqualTo(24);
        assertThat(LogTailRecovery.lastIndex(current)).isEqualTo(39);
    }
}
