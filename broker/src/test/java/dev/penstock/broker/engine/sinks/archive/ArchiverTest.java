package dev.penstock.broker.engine.sinks.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.base.ports.LocalLog;
import dev.penstock.base.ports.Readers;
import dev.penstock.base.ports.SourceView;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.broker.engine.delivery.LogAccess;
import dev.penstock.broker.engine.events.Restores;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.broker.features.destinations.ServedSinks;
import dev.penstock.broker.features.destinations.SinkService;
import dev.penstock.broker.http.InMemoryGroups;
import dev.penstock.sinks.types.archive.ArchiveAccess;
import dev.penstock.sinks.types.archive.ArchiveSinkType;
import dev.penstock.sinks.types.spi.ArchiveFiles;
import dev.penstock.sinks.types.spi.SinkType;
import dev.penstock.storage.archive.Archive;
import dev.penstock.storage.archive.ArchiveCheck;
import dev.penstock.storage.archive.Scratch;
import dev.penstock.storage.backup.BackupTarget;
import dev.penstock.storage.backup.DirectoryTarget;
import dev.penstock.storage.command.HistoryCommand;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.machine.Machine;
import dev.penstock.storage.model.ClusterHistory;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.StartPosition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sinks over logs in memory write to a real directory, and a reading of all its files judges them. */
class ArchiverTest {

    private static final SinkType TYPE = new ArchiveSinkType();

    @TempDir
    Path directory;

    private final List<Lake> lakes = new ArrayList<>();
    private Instant now = Instant.parse("2030-01-01T00:00:00Z");
    private Path target;

    @BeforeEach
    void mount() throws IOException {
        target = Files.createDirectory(directory.resolve("mount"));
    }

    @AfterEach
    void close() throws IOException {
        for (Lake lake : lakes) {
            lake.crash();
            lake.groups.close();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldLeaveNoHoleAndNothingBeneathAMountThatGoesAwayBeforeAnyRequest(int earlierFiles) throws IOException {
        int requests = requestsOfAFile().size();
        for (int at = 0; at < requests; at++) {
            target = Files.createDirectory(directory.resolve("mount" + at));
            Lake lake = new Lake(1).withFiles(earlierFiles);
            AtomicInteger left = new AtomicInteger(at);
            lake.watcher = request -> left.getAndDecrement() != 0 || unmount();

            lake.groups.insert(2);
            assertThatThrownBy(lake::work).isInstanceOf(IOException.class);
            assertThatThrownBy(lake::work).hasMessageContaining(target + " lacks ");

            assertThat(lake.position()).isEqualTo(2L * earlierFiles);
            assertThat(lake.test()).contains(target + " lacks ");
            assertThat(target).isEmptyDirectory();
            remount();
            lake.withFiles(1);
            assertWhole(2L * earlierFiles + 4);
        }
    }

    @Test
    void shouldMakeTheSameFewRequestsForEachFile() throws IOException {
        assertThat(requestsOfAFile())
                .map(request -> request.split("/", -1)[0])
                .containsExactly(
                        "has files",
                        "write index",
                        "write events",
                        "read events",
                        "read index",
                        "write files",
                        "read files",
                        "has files");
    }

    @ParameterizedTest
    @ValueSource(strings = {"index/", "events/", "files/"})
    void shouldNotCountAFileThatWasAcceptedButNotKept(String folder) throws IOException {
        Lake lake = new Lake(1).withFiles(1);
        lake.watcher = request -> !request.startsWith("write " + folder);

        assertThatThrownBy(() -> lake.withFiles(1)).hasMessageContainingAll("has accepted " + folder, "not return");
        assertThat(lake.position()).isEqualTo(2);

        lake.watcher = request -> true;
        lake.work();
        assertWhole(4);
    }

    @Test
    void shouldNotCountAFileThatWasKeptWithOtherBytes() throws IOException {
        Lake lake = new Lake(1).withFiles(1);
        lake.watcher = request -> {
            if (request.startsWith("read events/")) {
                Path file = target.resolve(request.substring("read ".length()));
                Files.write(file, new byte[(int) Files.size(file)]);
            }
            return true;
        };

        assertThatThrownBy(() -> lake.withFiles(1)).hasMessageContaining("has accepted events/");

        lake.watcher = request -> true;
        lake.work();
        assertWhole(4);
    }

    @Test
    void shouldContinueInAnotherTargetOnlyWhenTheLastFileWasCopiedThere() throws IOException {
        Lake lake = new Lake(1).withFiles(1);
        Path old = target;
        Path moved = directory.resolve("moved");
        copy(old, moved);
        lake.withFiles(1);

        for (Path other : List.of(directory.resolve("empty"), moved)) {
            target = other;
            lake.crash();
            assertThatThrownBy(() -> lake.withFiles(1)).hasMessageContaining("-0000000000000003.json, which");
            assertThat(lake.test()).contains("-0000000000000003.json, which");
        }

        assertThat(directory.resolve("empty")).doesNotExist();
        copy(old, moved);
        lake.work();
        assertWhole(8);
    }

    @Test
    void shouldBuildAFileAgainThatWentToTheOldTargetAfterTheCopy() throws IOException {
        Lake lake = new Lake(1).withFiles(1);
        Path moved = directory.resolve("moved");
        copy(target, moved);
        lake.watcher = request -> !request.startsWith("write files/");
        assertThatThrownBy(() -> lake.withFiles(1)).isInstanceOf(IOException.class);

        lake.watcher = request -> true;
        target = moved;
        lake.withFiles(1);

        assertWhole(6);
    }

    @Test
    void shouldDescribeAFileWhoseEventsTheStreamHasLostMeanwhile() throws IOException {
        Lake lake = new Lake(1).withFiles(1);
        lake.watcher = request -> !request.startsWith("write files/");
        assertThatThrownBy(() -> lake.withFiles(1)).isInstanceOf(IOException.class);
        lake.groups.insert(2);
        int stream = lake.groups.state("lake").streamId();
        lake.groups
                .log
                .submit(List.of(
                        new RetentionCommand.SetRetention(stream, new Retention(0, 1, 1)),
                        new RetentionCommand.Trim(stream, 2)))
                .join();
        assertThat(lake.position()).isEqualTo(4);

        lake.watcher = request -> true;
        lake.work();

        assertWhole(6);
    }

    @Test
    void shouldTakeAnotherTargetBeforeTheFirstFile() throws IOException {
        Lake lake = new Lake(1).withFiles(0);
        target = directory.resolve("other");
        lake.crash();

        assertThat(lake.test()).isEmpty();
        lake.withFiles(1);
        assertWhole(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void shouldOutliveALifecycleRuleThatDeletesAllFilesOfAQuietStream(int files) throws IOException {
        Lake lake = new Lake(1).withFiles(files);

        for (int day = 0; day < 3; day++) {
            List<Path> expiring = filesIn(target);
            now = now.plus(Duration.ofHours(23));
            lake.work();
            for (Path file : expiring) {
                Files.delete(file);
            }
            lake.crash();
        }

        assertThat(lake.test()).isEmpty();
        assertThatThrownBy(new Lake(2)::work).hasMessageContaining("another cluster or sink");
        lake.withFiles(1);
        assertThat(lake.position()).isEqualTo(2L * files + 2);
    }

    @Test
    void shouldReadNoOlderFileBecauseItMayBeInColdStorage() throws IOException {
        Lake lake = new Lake(1).withFiles(2);
        List<Path> cold = filesIn(target);
        lake.watcher = request -> {
            assertThat(cold).noneMatch(file -> request.equals("read " + target.relativize(file)));
            return true;
        };

        lake.crash();
        lake.withFiles(1);

        assertWhole(6);
    }

    @Test
    void shouldNoticeAnEmptiedTargetWhileTheStreamIsQuiet() throws IOException {
        Lake lake = new Lake(1).withFiles(1);
        unmount();

        now = now.plus(Duration.ofMinutes(10));

        assertThatThrownBy(lake::work).hasMessageContaining("which was archived last");
        assertThat(target).isEmptyDirectory();
    }

    /** One sink does all its work between any two requests of the other. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void shouldLetOneOfTwoNewSinksHaveATarget(int cluster) throws IOException {
        for (int at = 0; at < 12; at++) {
            target = directory.resolve("shared" + at);
            Lake first = new Lake(2);
            Lake second = new Lake(cluster);
            AtomicInteger left = new AtomicInteger(at);
            first.groups.insert(2);
            second.groups.insert(2);
            first.watcher = request -> left.getAndDecrement() != 0 || second.tryToWork();

            Stream.of(first, second, first, second).forEach(Lake::tryToWork);

            assertThat(List.of(first.position(), second.position())).containsExactlyInAnyOrder(0L, 2L);
            assertThat(first.test() + second.test()).containsOnlyOnce("another cluster or sink");
            assertThat(filesIn(target.resolve("index"))).hasSize(1);
            assertWhole(2);
        }
    }

    @Test
    void shouldLetTheSmallerNameWinIfBothSinksHaveLeftAMark() throws IOException {
        Lake smaller = new Lake(1);
        Lake greater = new Lake(2);
        smaller.watcher = request -> !request.startsWith("write marks/") || greater.stopAfterItsMark();
        assertThatThrownBy(smaller::work).hasMessageContaining("another cluster or sink");

        assertThatThrownBy(greater::work).hasMessageContaining("another cluster or sink");
        smaller.withFiles(1);

        assertWhole(2);
    }

    @Test
    void shouldIgnoreTheMarkOfADeletedSinkThatWroteNoFile() throws IOException {
        Lake lake = new Lake(1).withFiles(0);
        lake.crash();
        lake.sinks.service.delete("lake").join();
        lake.create();

        lake.withFiles(1);

        assertWhole(2);
    }

    @Test
    void shouldContinueAfterARestoreWhoseLastFileHasExpired() throws IOException {
        Lake restored = new Lake(1).withFiles(1);
        Path atBackup = target;
        target = directory.resolve("later");
        new Lake(1).withFiles(2);
        for (Path file : filesIn(atBackup)) {
            Files.deleteIfExists(target.resolve(atBackup.relativize(file)));
        }
        for (Path mark : filesIn(target.resolve("marks"))) {
            Files.delete(mark);
        }

        restored.crash();
        Restores.restore(restored.groups.log);
        restored.withFiles(1);

        assertThat(restored.position()).isEqualTo(4);
    }

    private List<String> requestsOfAFile() throws IOException {
        Lake lake = new Lake(1).withFiles(3);
        List<String> requests = new ArrayList<>();
        lake.watcher = requests::add;
        lake.withFiles(1);
        return requests;
    }

    private boolean unmount() throws IOException {
        Files.move(target, directory.resolve("share"));
        Files.createDirectory(target);
        return true;
    }

    private void remount() throws IOException {
        Files.delete(target);
        Files.move(directory.resolve("share"), target);
    }

    private void assertWhole(long events) throws IOException {
        Archive archive = Archive.open(new DirectoryTarget(target), Optional.empty(), new Scratch(directory));
        List<String> findings = new ArrayList<>();
        ArchiveCheck check = ArchiveCheck.of(archive, 0, findings::add, findings::add);
        assertThat(findings).isEmpty();
        assertThat(check.events()).isEqualTo(events);
    }

    private static void copy(Path from, Path to) throws IOException {
        for (Path file : filesIn(from)) {
            Path copy = to.resolve(from.relativize(file));
            Files.createDirectories(copy.getParent());
            Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private static List<Path> filesIn(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }

    /** A cluster with one archive, which writes to the test's present target. */
    private final class Lake {
        final InMemoryGroups groups;
        final ServedSinks sinks;
        WatchedTarget.Watcher watcher = request -> true;
        private @Nullable Archiver archiver;

        Lake(int cluster) {
            groups = new InMemoryGroups(new LocalLog(new Machine(LocalLog.emptyStore(Feature.LATEST_LEVEL))), 100);
            groups.log
                    .submit(List.of(new HistoryCommand.BeginHistory(
                            new UUID(cluster, 1), "old", ClusterHistory.Kind.FOUNDED, "")))
                    .join();
            sinks = new ServedSinks(groups.service, groups.log, Optional.empty(), List.of(TYPE));
            create();
            lakes.add(this);
        }

        void create() {
            GroupConfig holding = new GroupConfig.Builder().hold(true).build();
            sinks.service
                    .create(
                            new SinkService.Wanted("lake", "main", TYPE, holding, place()),
                            new StartPosition.Earliest())
                    .join();
        }

        private SettingValues place() {
            return SettingValues.NONE.with(ArchiveAccess.TARGET, target.toString());
        }

        /** Archives this many files of two events. */
        Lake withFiles(int count) throws IOException {
            for (int i = 0; i < count; i++) {
                groups.insert(2);
                work();
            }
            work();
            return this;
        }

        void work() throws IOException {
            if (archiver == null) {
                BackupTarget watched =
                        new WatchedTarget(new DirectoryTarget(target), request -> watcher.before(request));
                LocalLog log = groups.log;
                archiver = new Archiver(
                        new LogAccess(log, new BatchCache(1 << 20), log, new Readers(Runnable::run)),
                        new LargeEventTurn(),
                        new Archiving(
                                new ArchiveFiles(() -> watched, 1 << 20, 0), target.hashCode(), new Scratch(directory)),
                        "lake",
                        1);
            }
            try {
                for (boolean hasMore = true; hasMore; ) {
                    hasMore = archiver.step(now).hasMore();
                }
            } catch (IOException e) {
                crash();
                throw e;
            }
        }

        boolean tryToWork() {
            try {
                work();
            } catch (IOException e) {
                assertThat(e).hasMessageContaining("another cluster or sink");
            }
            return true;
        }

        boolean stopAfterItsMark() {
            watcher = request -> {
                if (request.startsWith("read marks/")) {
                    throw new IOException("the leader has died");
                }
                return true;
            };
            assertThatThrownBy(this::work).hasMessage("the leader has died");
            watcher = request -> true;
            return true;
        }

        void crash() throws IOException {
            if (archiver != null) {
                archiver.close();
            }
            archiver = null;
        }

        long position() {
            return groups.state("lake").readPosition();
        }

        /** Returns why the sink's test fails with the present target, or the empty text. */
        String test() {
            SinkService.Change change =
                    new SinkService.Change(groups.state("lake").id(), SinkService.NO_CHANGE, place());
            return sinks.service
                    .test(sinks.service.named("lake"), change, SourceView.Published.UNKNOWN)
                    .join()
                    .outcome()
                    .reason();
        }
    }
}
