package dev.penstock.storage.archive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.backup.MemoryTarget;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.Numbering;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.TimeSearch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Times in random archives with messages that were read late. The judge is a walk through all events, the expired ones included. */
class ArchiveTimesTest {

    private static final String HISTORY = FileName.history(new UUID(1, 2), 3);
    private static final Numbering NUMBERING = new Numbering(Numbering.PositionIds.NONE, false, List.of());
    private static final int LAG_MICROS = 5_000_000;
    private static final int FILE_EVENTS = 4;
    private static final int EVENTS = 32;
    private static final long REFUSED = -1;

    @Test
    void shouldLetNoMessageThatWasReadLateDecideWhichCommitsLieBeforeATime() throws IOException {
        for (long seed = 0; seed < 12; seed++) {
            Random random = new Random(seed);
            List<ChangeEvent> events = events(random);
            int earliest = FILE_EVENTS * random.nextInt(3);
            ArchivePositions positions = new ArchivePositions(archive(events, earliest));
            long wholeAfter = events.get(firstCommit(events, earliest, 0)).commitMicros() + TimeSearch.DISORDER_MICROS;

            for (int i = 0; i < 30; i++) {
                long micros = random.nextLong(events.getLast().commitMicros() + LAG_MICROS / 5);
                int commit = firstCommit(events, 0, micros);
                long found = resolve(positions, micros);
                boolean mayRefuse = micros <= wholeAfter
                        && events.stream().limit(earliest).anyMatch(one -> one.commitMicros() >= micros);

                if (found != REFUSED || !(mayRefuse || commit == EVENTS)) {
                    assertThat(found).as("seed %d, time %d", seed, micros).isEqualTo(first(events, commit, micros));
                    assertThat(positions.firstCommitAt(micros)).isEqualTo(commit);
                }
            }
        }
    }

    private static long resolve(ArchivePositions positions, long micros) throws IOException {
        try {
            return positions.resolve(new StartPosition.AtTime(micros, StartPosition.UNRESOLVED));
        } catch (ArchiveException refused) {
            assertThat(refused.kind()).isEqualTo(ArchiveException.Kind.OUT_OF_RANGE);
            return REFUSED;
        }
    }

    private static int firstCommit(List<ChangeEvent> events, int from, long micros) {
        return from
                + (int) events.stream()
                        .skip(from)
                        .takeWhile(one -> one.action() == Action.MESSAGE || one.commitMicros() < micros)
                        .count();
    }

    /** A message belongs to the time only if no earlier commit follows it. */
    private static int first(List<ChangeEvent> events, int commit, long micros) {
        int found = commit;
        for (int i = commit - 1; i >= 0 && events.get(i).action() == Action.MESSAGE; i--) {
            found = events.get(i).commitMicros() >= micros ? i : found;
        }
        return found;
    }

    private static List<ChangeEvent> events(Random random) {
        List<ChangeEvent> events = new ArrayList<>();
        long micros = 1_000;
        for (int i = 0; i < EVENTS; i++) {
            SourcePosition at = new SourcePosition(1, new Lsn(8L * i + 8), 0);
            micros += random.nextInt(LAG_MICROS / 5);
            events.add(
                    random.nextInt(3) == 0
                            ? new ChangeEvent.Builder(at, Action.MESSAGE, EventSubject.message("heartbeat"))
                                    .commitMicros(micros + random.nextInt(LAG_MICROS))
                                    .build()
                            : new ChangeEvent.Builder(at, Action.INSERT, EventSubject.table("public", "t", List.of()))
                                    .commitMicros(micros - random.nextInt(1_000))
                                    .build());
        }
        return events;
    }

    /** The files before the earliest offset have expired. */
    private static Archive archive(List<ChangeEvent> events, int earliest) throws IOException {
        MemoryTarget target = new MemoryTarget();
        ArchiveProgress progress = ArchiveProgress.none(0);
        for (int from = 0; from < EVENTS; from += FILE_EVENTS) {
            SourcePosition previous =
                    from == 0 ? SourcePosition.ORIGIN : events.get(from - 1).position();
            long earlierMicros =
                    progress.last().map(file -> file.commits().latestMicros()).orElse(0L);
            List<ChangeEvent> some = events.subList(from, from + FILE_EVENTS);
            EventBatch.Builder batch = new EventBatch.Builder("main", "shop", previous);
            some.forEach(batch::add);
            EventBatch built = batch.build();
            try (FileWriter writer = new FileWriter(Scratch.ofThisMachine(), from, previous, earlierMicros)) {
                for (ChangeEvent event : some) {
                    writer.add(built.header(), event, false, "{}".getBytes(UTF_8));
                }
                ArchiveFile file = writer.finish(new FileWriter.Context(
                        HISTORY, "main", progress.predecessors(HISTORY, from), NUMBERING, List.of()));
                progress = progress.uploading(file).uploaded();
                if (from >= earliest) {
                    writer.upload(file, target);
                    target.write(file.name().description(), file.encoded());
                }
            }
        }
        return Archive.open(target, Optional.empty(), Scratch.ofThisMachine());
    }
}
