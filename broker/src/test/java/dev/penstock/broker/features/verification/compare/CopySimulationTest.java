package dev.penstock.broker.features.verification.compare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.features.destinations.copies.Cause;
import dev.penstock.broker.features.destinations.copies.Copies;
import dev.penstock.broker.features.destinations.copies.CopyRecord;
import dev.penstock.broker.features.destinations.copies.CopyRecordCodec;
import dev.penstock.broker.features.destinations.copies.CopyStatus;
import dev.penstock.broker.features.destinations.copies.Ownership;
import dev.penstock.broker.features.destinations.copies.TableState;
import dev.penstock.expressions.transforms.Migrations;
import dev.penstock.sinks.SourceTables.Surplus;
import dev.penstock.sinks.types.settings.VerificationField;
import dev.penstock.testkit.Seed;
import java.util.ArrayDeque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Runs the states of a copy and the decisions to delete against a model of two targets, without a server. A comparison takes several steps, so
 * damage, other settings and new leaders fall between them.
 */
class CopySimulationTest {

    /** What is truly at the destination. */
    private enum Flaw {
        WRONG_FIRST_HALF,
        WRONG_SECOND_HALF,
        SURPLUS,
        /** Rows that a sink which is no mirror has kept as an archive. */
        ARCHIVED,
        /** Another program's rows. */
        FOREIGN
    }

    @Test
    void shouldCallOnlyAnEqualTableCurrentAndDeleteOnlyItsOwnRows() {
        AtomicInteger deletes = new AtomicInteger();
        Seed.simulate(
                100,
                LongStream.range(0, 300),
                seed -> deletes.addAndGet(deletesOf(seed)),
                () -> assertThat(deletes).hasValueGreaterThan(100));
    }

    private static int deletesOf(long seed) {
        Model model = new Model(seed);
        for (int step = 0; step < 150; step++) {
            model.step();
        }
        model.comeToRest();
        return model.deletes;
    }

    private static final class Model {
        private static final List<Integer> TABLES = List.of(1, 2);

        private final long seed;
        private final SplittableRandom random;
        private final boolean isMirror;
        private final Migrations history = new Migrations().run("create t1 id; create t2 id");
        private final Map<Integer, Set<Flaw>> flaws = new HashMap<>();
        private final Map<Integer, Queue<Runnable>> passes = Map.of(1, new ArrayDeque<>(), 2, new ArrayDeque<>());
        private Optional<byte[]> stored = Optional.empty();
        private long revision;
        private long server;
        private int deletes;

        Model(long seed) {
            this.seed = seed;
            random = new SplittableRandom(seed);
            isMirror = random.nextBoolean();
            store(CopyStatus::record);
            moveToAnotherServer();
        }

        private CopyStatus status() {
            return Copies.status(
                    history,
                    isMirror,
                    server,
                    stored.map(CopyRecordCodec::decode),
                    new TableState.Moment(revision + 1, revision));
        }

        private void store(Function<CopyStatus, CopyRecord> change) {
            CopyRecord record = change.apply(status());
            stored = Optional.of(CopyRecordCodec.encode(record));
            revision++;
            assertThat(status().record()).as("seed %d", seed).isEqualTo(record);
        }

        private void tell(int table, Cause cause) {
            store(now -> now.record().after(List.of(Map.entry(table, cause)), now.now()));
        }

        private void moveToAnotherServer() {
            server++;
            for (int table : TABLES) {
                flaws.put(table, EnumSet.of(Flaw.WRONG_FIRST_HALF, Flaw.WRONG_SECOND_HALF));
                if (isMirror && random.nextInt(3) == 0) {
                    flaws.get(table).add(Flaw.FOREIGN);
                }
            }
        }

        void step() {
            int table = 1 + random.nextInt(2);
            switch (random.nextInt(36)) {
                case 0 -> damage(table, Flaw.WRONG_FIRST_HALF, Surplus.NONE);
                case 1 -> damage(table, Flaw.SURPLUS, Surplus.POSSIBLE);
                case 2 -> damage(table, Flaw.SURPLUS, Surplus.OBSOLETE);
                case 3 -> damage(table, isMirror ? Flaw.SURPLUS : Flaw.ARCHIVED, Surplus.KEPT);
                case 4 -> {
                    history.run("add t%1$d c; drop t%1$d c".formatted(table));
                    flaws.get(table).addAll(List.of(Flaw.WRONG_FIRST_HALF, Flaw.WRONG_SECOND_HALF));
                }
                case 5 -> moveToAnotherServer();
                case 6 -> passes.values().forEach(Queue::clear);
                case 7 -> tell(table, new Cause.Compared(revision, Cause.Outcome.UNFINISHED, "lost", true, 0));
                default -> work(table);
            }
            status().record()
                    .tables()
                    .forEach((id, state) -> assertThat(state.phase() != TableState.Phase.CURRENT
                                    || flaws.get(id).isEmpty())
                            .as("seed %d: %s with %s", seed, state, flaws)
                            .isTrue());
        }

        private void damage(int table, Flaw flaw, Surplus surplus) {
            tell(table, new Cause.Doubted("damage", surplus));
            flaws.get(table).add(flaw);
        }

        private void work(int table) {
            Optional.ofNullable(passes.get(table).poll())
                    .orElse(() -> begin(table))
                    .run();
        }

        /** A pass keeps the destination with which it has begun. */
        private void begin(int table) {
            store(CopyStatus::record);
            Scope scope = new Scope(
                    status(),
                    new Assignment(
                            Assignment.Kind.RECONCILIATION,
                            new VerificationField.Request(0, true, 0, 0, List.of(table))));
            Ownership ownership = new Ownership(scope.copy());
            Set<Flaw> target = flaws.get(table);
            if (!ownership.mayWrite("t" + table)) {
                Ownership.Found found = target.contains(Flaw.FOREIGN)
                        ? Ownership.Found.OCCUPIED
                        : target.contains(Flaw.SURPLUS) ? Ownership.Found.OWN : Ownership.Found.EMPTY;
                passes.get(table)
                        .add(() -> store(now -> ownership.recording(
                                List.of(new Ownership.Look("t" + table, table, List.of(table), found)), now)));
                return;
            }
            assertThat(target).as("seed %d writes", seed).doesNotContain(Flaw.FOREIGN);
            scope.units(
                            scope.copy().plan().tables(),
                            one -> Optional.of(one.name().table()),
                            true)
                    .forEach(unit -> plan(table, scope, unit, target));
        }

        private void plan(int table, Scope scope, Scope.Unit unit, Set<Flaw> target) {
            long basis = revision;
            Queue<Runnable> steps = passes.get(table);
            boolean deletesSurplus = unit.searches() && scope.deletes(unit, false, false);
            assertThat(deletesSurplus && target.contains(Flaw.ARCHIVED))
                    .as("seed %d deletes an archive", seed)
                    .isFalse();
            if (scope.cursor(unit.tables().get(0)).isEmpty()) {
                steps.add(() -> target.remove(Flaw.WRONG_FIRST_HALF));
                steps.add(() -> tell(table, new Cause.Advanced(basis, new TableState.Cursor(List.of("middle"), 1, 0))));
            }
            steps.add(() -> {
                target.remove(Flaw.WRONG_SECOND_HALF);
                deletes += deletesSurplus && target.remove(Flaw.SURPLUS) ? 1 : 0;
                boolean differs = unit.searches() && (target.contains(Flaw.SURPLUS) || target.contains(Flaw.ARCHIVED));
                steps.add(() -> tell(
                        table,
                        new Cause.Compared(
                                basis,
                                scope.outcome(unit, differs ? Cause.Outcome.DIFFERENT : Cause.Outcome.EQUAL),
                                "left",
                                true,
                                0)));
            });
        }

        void comeToRest() {
            for (int table : TABLES) {
                IntStream.range(0, 15).forEach(step -> work(table));
                boolean needsOperator = flaws.get(table).contains(Flaw.FOREIGN)
                        || (!isMirror && !status().troubles().isEmpty());
                assertThat(needsOperator
                                || status().record().tables().get(table).phase() == TableState.Phase.CURRENT)
                        .as("seed %d comes to rest", seed)
                        .isTrue();
            }
        }
    }
}
