package dev.penstock.broker.engine.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.LocalLog;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.text.Offsets;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.HistoryCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.kv.InMemoryStore;
import dev.penstock.storage.machine.Machine;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.ClusterHistory;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.TimeSearch;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The judge is a walk through all events that a stream has ever had, the deleted ones included. */
class PositionsTest {

    private static final long NOW = 1_000_000_000_000L;

    /** How far the time of an event that was read late can be ahead. It is more than the disorder of commit times. */
    private static final int LAG_MICROS = 3_000_000;

    private record Stored(SourcePosition position, long micros, Action action) {
        boolean isGap() {
            return action == Action.GAP;
        }

        boolean isCommitted() {
            return action == Action.INSERT;
        }
    }

    /** A stream with random commits, messages outside of transactions, trims, gaps and restores. */
    private static final class Past {
        final LocalLog log = new LocalLog(new Machine(new InMemoryStore()));
        final Positions positions =
                new Positions(new BatchCache(1 << 20), Clock.fixed(Instant.ofEpochMilli(NOW / 1_000), ZoneOffset.UTC));
        final List<Stored> events = new ArrayList<>();
        final Random random;
        SourcePosition last = SourcePosition.ORIGIN;
        int epoch = 1;
        long begun = 0x1000;
        long lsn = begun;
        long micros = 1_000;
        int restores;
        boolean readsLate;

        Past(long seed, int level) {
            random = new Random(seed);
            run(new Command.RaiseFeatureLevel(level));
            Events.open(log);
        }

        void run(Command command) {
            assertThat(log.submit(List.of(command)).join().replies().get(0))
                    .isNotInstanceOfAny(Reply.Rejected.class, Reply.Mismatch.class);
        }

        void step() {
            switch (random.nextInt(12)) {
                case 0, 1 -> trim();
                case 2 -> gap();
                case 3 -> restore();
                default -> append();
            }
        }

        void append() {
            EventBatch.Builder batch = new EventBatch.Builder("main", "shop", last);
            for (int i = random.nextInt(5); i >= 0; i--) {
                if (readsLate && random.nextInt(3) == 0) {
                    add(batch, nextCommit(), readTime(), Action.MESSAGE);
                } else if (random.nextBoolean()
                        && last.epoch() == epoch
                        && events.getLast().isCommitted()) {
                    add(
                            batch,
                            new SourcePosition(epoch, last.commitLsn(), last.ordinal() + 1),
                            events.get(events.size() - 1).micros,
                            Action.INSERT);
                } else {
                    micros += random.nextInt(readsLate ? LAG_MICROS / 10 : 20);
                    // Commit times are not in the order of the WAL.
                    add(batch, nextCommit(), micros - random.nextInt(30), Action.INSERT);
                }
            }
            run(new Command.Append(1, BatchCodec.encode(batch.build())));
        }

        long readTime() {
            return readsLate && random.nextBoolean() ? micros + random.nextInt(LAG_MICROS) : micros;
        }

        SourcePosition nextCommit() {
            lsn += 8L * (1 + random.nextInt(3));
            return new SourcePosition(epoch, new Lsn(lsn), 0);
        }

        void add(EventBatch.Builder batch, SourcePosition position, long time, Action action) {
            EventSubject subject = switch (action) {
                case GAP -> EventSubject.SOURCE;
                case MESSAGE -> EventSubject.message("heartbeat");
                default -> Events.ORDERS;
            };
            batch.add(new ChangeEvent.Builder(position, action, subject)
                    .commitMicros(time)
                    .build());
            events.add(new Stored(position, time, action));
            last = position;
        }

        /** The next slot is on the same server, or on one whose WAL is shorter. */
        void gap() {
            SourcePosition previous = last;
            EventBatch.Builder batch = new EventBatch.Builder("main", "shop", last);
            add(batch, nextCommit(), readTime(), Action.GAP);
            run(new Command.StopSource(1, previous, "lost", BatchCodec.encode(batch.build())));
            begun = lsn += 8L * (random.nextInt(20) - 8);
            micros += 50;
            run(new Command.ResumeSource(1, last, ++epoch, "slot", "1", 1, new Lsn(begun)));
        }

        void trim() {
            run(new RetentionCommand.SetRetention(1, new Retention(0, 1, 0)));
            run(new RetentionCommand.Trim(1, 1 + random.nextInt(4)));
        }

        void restore() {
            log.advanceOnly(restores == 0 ? Restores.JUMP / 1_000 : 1_000);
            run(new HistoryCommand.BeginHistory(new UUID(1, ++restores), "new", ClusterHistory.Kind.RESTORED, "old"));
            run(new HistoryCommand.Diverge(1));
        }

        long firstWith(Predicate<Stored> isWanted) {
            return events.stream().takeWhile(isWanted.negate()).count();
        }

        /** Returns the offset of the gap's event instead, if one lies just before the event and is still stored. */
        long orGapBefore(long offset, MachineView view) {
            boolean followsGap = offset > view.stream(1).orElseThrow().earliest()
                    && events.get((int) offset - 1).isGap();
            return followsGap ? offset - 1 : offset;
        }

        long startAtTime(long asked, MachineView view) {
            return orGapBefore(atTime(asked), view);
        }

        /** Returns the first commit from the time on, or an event with such a time that lies after the commit before it. */
        long atTime(long asked) {
            int commit = (int) firstWith(one -> one.isCommitted() && one.micros >= asked);
            int found = commit;
            for (int i = commit - 1; i >= 0 && !events.get(i).isCommitted(); i--) {
                found = events.get(i).micros >= asked ? i : found;
            }
            return found;
        }

        long startAtLsn(long asked, MachineView view) {
            SourcePosition from = SourcePosition.firstOf(epochOf(asked), new Lsn(asked));
            long offset = firstWith(one -> !from.isAfter(one.position));
            boolean isOfEarlierEpoch =
                    offset > 0 && events.get((int) offset - 1).position.epoch() == from.epoch();
            return isOfEarlierEpoch ? orGapBefore(offset, view) : offset;
        }

        int epochOf(long asked) {
            int found = Math.max(1, last.epoch());
            while (found > 1 && asked < beginning(found)) {
                found--;
            }
            return found;
        }

        long beginning(int of) {
            return of == epoch
                    ? begun
                    : events.get((int) firstWith(one -> one.position.epoch() == of))
                            .position
                            .commitLsn()
                            .value();
        }

        /** Returns the offset, or the code of the refusal. */
        Object resolve(MachineView view, StartPosition position) {
            StreamState stream = view.stream(1).orElseThrow();
            try {
                return positions.resolved(view, stream, position).resolve(stream.earliest(), stream.end());
            } catch (Refused refused) {
                assertThat(refused.earliest()).isEqualTo(stream.shown(stream.earliest()));
                return refused.code();
            }
        }
    }

    private static StartPosition time(long micros) {
        return new StartPosition.AtTime(micros, StartPosition.UNRESOLVED);
    }

    private static StartPosition lsn(long value) {
        return new StartPosition.AtLsn(new Lsn(value), StartPosition.UNRESOLVED);
    }

    private static void inRandomPasts(int level, BiConsumer<Past, MachineView> check) {
        inRandomPasts(level, false, check);
    }

    private static void inRandomPasts(int level, boolean readsLate, BiConsumer<Past, MachineView> check) {
        for (long seed = 0; seed < 40; seed++) {
            Past past = new Past(seed, level);
            past.readsLate = readsLate;
            for (int step = 0; step < 25; step++) {
                try (MachineView view = past.log.openView()) {
                    check.accept(past, view);
                } catch (AssertionError wrong) {
                    throw new AssertionError("seed " + seed + ", step " + step, wrong);
                }
                past.step();
            }
        }
    }

    private static Object wholeOrTrimmed(MachineView view, long offset) {
        return offset < view.stream(1).orElseThrow().earliest() ? ErrorCode.OFFSET_TRIMMED : offset;
    }

    /** Promise 8: Replay is identical. */
    @Test
    void shouldGiveEveryEventFromAPositionOnOrRefuseIt() {
        inRandomPasts(Feature.TRIMMED_TIMES.level(), (past, view) -> {
            StreamState stream = view.stream(1).orElseThrow();
            for (int i = 0; i < 20; i++) {
                long micros = past.random.nextLong(900, past.micros + 20);
                assertThat(past.resolve(view, time(micros)))
                        .as("time %d", micros)
                        .isEqualTo(wholeOrTrimmed(view, past.startAtTime(micros, view)));

                long lsn = past.random.nextLong(0xe00, past.lsn + 200);
                assertThat(past.resolve(view, lsn(lsn)))
                        .as("LSN %d", lsn)
                        .isEqualTo(wholeOrTrimmed(view, past.startAtLsn(lsn, view)));

                long offset = past.random.nextLong(stream.end() + 1);
                assertThat(past.resolve(view, new StartPosition.AtOffset(stream.shown(offset))))
                        .isEqualTo(wholeOrTrimmed(view, offset));
            }
            assertThat(past.resolve(view, time(NOW + 1_000_000))).isEqualTo(past.orGapBefore(stream.end(), view));
            assertThat(List.of(time(NOW + 6_000_000), new StartPosition.AtOffset(stream.shown(stream.end()) + 1)))
                    .allMatch(beyond -> past.resolve(view, beyond) == ErrorCode.OFFSET_OUT_OF_RANGE);
        });
    }

    @Test
    void shouldLetNoMessageOrGapThatWasReadLateDecideWhichCommitsLieBeforeATime() {
        inRandomPasts(Feature.TRIMMED_TIMES.level(), true, (past, view) -> {
            StreamState stream = view.stream(1).orElseThrow();
            // The record of the deleted events includes those that were read late, so only a commit that is left can
            // tell more.
            long wholeAfter = past.events.stream()
                    .skip(stream.earliest())
                    .filter(Stored::isCommitted)
                    .mapToLong(one -> one.micros + TimeSearch.DISORDER_MICROS)
                    .findFirst()
                    .orElse(Long.MAX_VALUE);
            for (int i = 0; i < 20; i++) {
                long micros = past.random.nextLong(900, past.micros + LAG_MICROS);
                Object found = past.resolve(view, time(micros));
                boolean mayRefuse =
                        micros <= wholeAfter && past.firstWith(one -> one.micros >= micros) < stream.earliest();
                if (mayRefuse && found == ErrorCode.OFFSET_TRIMMED) {
                    continue;
                }
                boolean isFinal = past.events.stream().anyMatch(one -> one.isCommitted() && one.micros >= micros);

                assertThat(found).as("time %d", micros).isEqualTo(past.startAtTime(micros, view));
                assertThat(past.positions.end(view, stream, time(micros)))
                        .isEqualTo(new Positions.Found(past.atTime(micros), isFinal));
                assertThat(past.positions.after(view, stream, time(micros))).isEqualTo(past.atTime(micros + 1));
            }
        });
    }

    @Test
    void shouldRefuseATimeRatherThanGuessWhereAnEarlierVersionHasTrimmed() {
        inRandomPasts(Feature.TRIMMED_TIMES.level() - 1, (past, view) -> {
            StreamState stream = view.stream(1).orElseThrow();
            for (int i = 0; i < 20; i++) {
                long micros = past.random.nextLong(900, past.micros + 20);
                assertThat(past.resolve(view, time(micros)))
                        .isIn(wholeOrTrimmed(view, past.startAtTime(micros, view)), ErrorCode.OFFSET_TRIMMED);
            }
            if (stream.earliest() < stream.end()) {
                assertThat(past.resolve(view, time(past.micros + 1_000_001)))
                        .isEqualTo(past.orGapBefore(stream.end(), view));
            }
        });
    }

    @Test
    void shouldNameATimeThatIsWhole() {
        inRandomPasts(Feature.TRIMMED_TIMES.level(), (past, view) -> {
            StreamState stream = view.stream(1).orElseThrow();
            if (stream.earliest() > 0) {
                String refusal = catchThrowable(() -> past.positions.first(view, stream, time(0)))
                        .getMessage();
                Instant named = Instant.parse(refusal.replaceAll(".*or from the time (\\S+);.*", "$1"));
                long micros = ChronoUnit.MICROS.between(Instant.EPOCH, named);

                assertThat(past.resolve(view, time(micros))).isInstanceOf(Long.class);
                assertThat(past.resolve(view, time(micros - 1))).isEqualTo(ErrorCode.OFFSET_TRIMMED);
            }
        });
    }

    @Test
    void shouldNameTheGapsOfARangeAndTheOneInWhichItMayBegin() {
        inRandomPasts(Feature.TRIMMED_TIMES.level(), (past, view) -> {
            StreamState stream = view.stream(1).orElseThrow();
            long from = past.random.nextLong(stream.earliest(), stream.end() + 1);
            long to = past.random.nextLong(from, stream.end() + 1);
            List<String> gaps = LongStream.range(from, to)
                    .filter(offset -> past.events.get((int) offset).isGap())
                    .mapToObj(offset -> Offsets.format(stream.shown(offset)))
                    .limit(5)
                    .toList();

            String said =
                    String.join("", past.positions.warnings(view, stream, new StartPosition.AtOffset(from), from, to));

            assertThat(Pattern.compile("\\d{16}").matcher(said).results().map(MatchResult::group))
                    .isEqualTo(gaps);
            if (from < stream.end()) {
                assertThat(past.positions.warnings(view, stream, time(0), from, from))
                        .hasSize(
                                from > 0
                                                && from == stream.earliest()
                                                && past.events
                                                        .get((int) from - 1)
                                                        .isGap()
                                        ? 1
                                        : 0);
            }
        });
    }

    @Test
    void shouldBeginWithTheGapInWhichAnLsnLiesAndEndAfterIt() {
        Past past = new Past(1, Feature.TRIMMED_TIMES.level());
        past.append();
        do {
            past.gap();
        } while (past.begun <= past.last.commitLsn().value() + 8);
        long gap = past.events.size() - 1L;
        past.append();

        try (MachineView view = past.log.openView()) {
            StreamState stream = view.stream(1).orElseThrow();
            assertThat(List.of(lsn(past.begun - 1), lsn(past.begun)))
                    .allMatch(asked -> past.positions.inside(view, stream, asked) == gap + 1)
                    .map(asked -> past.positions.first(view, stream, asked))
                    .containsExactly(gap, gap + 1);
        }
    }

    @Test
    void shouldFindAMessageByTheLsnThatPostgresHasReturnedForIt() {
        Past past = new Past(1, Feature.TRIMMED_TIMES.level());
        EventBatch.Builder batch = new EventBatch.Builder("main", "shop", SourcePosition.ORIGIN);
        batch.add(new ChangeEvent.Builder(
                        new SourcePosition(1, new Lsn(799), 0), Action.MESSAGE, EventSubject.message("q"))
                .build());
        past.run(new Command.Append(1, BatchCodec.encode(batch.build())));

        try (MachineView view = past.log.openView()) {
            assertThat(List.of(799L, 800L, 801L))
                    .map(lsn -> past.resolve(view, lsn(lsn)))
                    .containsExactly(0L, 0L, 1L);
        }
        past.trim();
        try (MachineView view = past.log.openView()) {
            assertThat(List.of(800L, 801L))
                    .map(lsn -> past.resolve(view, lsn(lsn)))
                    .containsExactly(ErrorCode.OFFSET_TRIMMED, 1L);
        }
    }
}
