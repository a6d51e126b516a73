package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.penstock.storage.command.BackfillCommand;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.CommandBatch;
import dev.penstock.storage.command.CommandCodec;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.kv.BufferedStore;
import dev.penstock.storage.kv.InMemoryStore;
import dev.penstock.storage.kv.KeyValueStore;
import dev.penstock.storage.kv.Transaction.Checks;
import dev.penstock.storage.kv.rocks.RocksStore;
import dev.penstock.storage.kv.rocks.RocksTuning;
import dev.penstock.testkit.Seed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random commands against the machine on two kinds of store and a simple model. The seed decides everything.
 * {@code -Dpenstock.sim.steps=N} sets the number of commands for each seed.
 */
@Order(1)
class MachineSimulatorTest {

    private static final long COMMANDS = Long.getLong("penstock.sim.steps", 30_000);

    /** Seeds in which a sabotage must be found. */
    private static final long SABOTAGED_SEEDS = 4;

    private static final long SABOTAGED_COMMANDS = 30_000;

    /** Minimum counts: about two thirds of what the four fixed seeds reach. */
    private static final Map<String, Long> ALWAYS_SEEN = Map.ofEntries(
            Map.entry("Appended", 3_000L),
            Map.entry("Duplicate", 600L),
            Map.entry("Mismatch", 400L),
            Map.entry("SOURCE_STOPPED", 120L),
            Map.entry("Granted", 14_000L),
            Map.entry("NOT_AVAILABLE", 5_000L),
            Map.entry("STALE_GENERATION", 1_200L),
            Map.entry("STALE_PLAN", 900L),
            Map.entry("STALE_READ_POSITION", 4_000L),
            Map.entry("STALE_TERM", 1_400L),
            Map.entry("Expired", 4_000L),
            Map.entry("SeekDone", 500L),
            Map.entry("settled OK", 100_000L),
            Map.entry("settled LEASE_LOST", 60_000L),
            Map.entry("settled SETTLED", 50_000L),
            Map.entry("trims that removed", 550L),
            Map.entry("groups overtaken", 130L),
            Map.entry("BackfillStarted", 20L),
            Map.entry("BACKFILL_CHANGED", 20L),
            Map.entry("receives repeated", 60L),
            Map.entry("groups ordered with messages", 12L),
            Map.entry("states with ranges", 3_400L),
            Map.entry("checkpoints", 120L),
            Map.entry("restarts", 70L));

    @TempDir
    Path directory;

    private int runs;

    private static KeyValueStore openMemory(Path where) {
        return Files.exists(where) ? InMemoryStore.open(where) : new InMemoryStore();
    }

    /** As in a node, with a buffer that is full every few entries. */
    private static KeyValueStore openRocks(Path where) {
        return new BufferedStore(RocksStore.open(where, RocksTuning.small(), failure -> {}), 200);
    }

    private Replica memory(String name, Replica.Feed feed) {
        return new Replica(name, directory, MachineSimulatorTest::openMemory, Checks.FULL, feed);
    }

    @Test
    void shouldAgreeWithTheModelOnAShortRun() {
        Map<String, Long> happened = new TreeMap<>();

        agree(0, 10_000, happened);

        assertThat(happened).containsKeys("Appended", "Granted", "Expired", "restarts");
    }

    @Test
    @Tag("slow")
    void shouldAgreeWithTheModelOnEveryStore() {
        Map<String, Long> happened = new TreeMap<>();

        Seed.simulate(
                1,
                LongStream.range(0, 4),
                seed -> agree(seed, COMMANDS, happened),
                () -> ALWAYS_SEEN.forEach((what, atLeast) -> assertThat(happened)
                        .hasEntrySatisfying(
                                what, seen -> assertThat(seen).as(what).isGreaterThan(atLeast))));

        System.out.println("The machine answered: " + happened);
    }

    private void agree(long seed, long commands, Map<String, Long> happened) {
        // A drawn seed can equal a fixed one, so the seed does not name the directories.
        runs++;
        try (Replica memory = memory("memory" + runs, Machine::apply);
                Replica rocks = new Replica(
                        "rocks" + runs, directory, MachineSimulatorTest::openRocks, Checks.TRUSTING, Machine::apply)) {
            Simulation simulation = new Simulation(seed, List.of(memory, rocks));
            simulation.run(commands);
            simulation.happened().forEach((what, times) -> happened.merge(what, times, Long::sum));
        }
    }

    @Test
    void shouldGiveTheSameHistoryForTheSameSeed() {
        try (Replica one = memory("one", Machine::apply);
                Replica other = memory("other", Machine::apply)) {
            Simulation first = new Simulation(5, List.of(one));
            Simulation second = new Simulation(5, List.of(other));

            first.run(5_000);
            second.run(5_000);

            assertThat(second.digest()).isEqualTo(first.digest());
            assertThat(other.machine().stateDigest()).isEqualTo(one.machine().stateDigest());
        }
    }

    // ---- sabotage: the simulator must find each of these faults ----

    private void shouldFind(Replica.Feed sabotage) {
        boolean found = false;
        for (long seed = 0; seed < SABOTAGED_SEEDS && !found; seed++) {
            try (Replica memory = memory("memory" + seed, sabotage)) {
                Simulation simulation = new Simulation(seed, List.of(memory));
                found = catchThrowable(() -> simulation.run(SABOTAGED_COMMANDS)) instanceof AssertionError;
            }
        }

        assertThat(found)
                .as("the fault, found by one of " + SABOTAGED_SEEDS + " seeds")
                .isTrue();
    }

    private interface Rewrite {
        Command of(Machine machine, Command command);
    }

    private static ApplyResult rewritten(Machine machine, long term, long index, byte[] entry, Rewrite rewrite) {
        CommandBatch envelope = CommandCodec.decode(entry);
        List<byte[]> commands = new ArrayList<>();
        for (Command command : envelope.commands()) {
            commands.add(CommandCodec.encodeCommand(rewrite.of(machine, command)));
        }
        byte[] changed =
                CommandCodec.envelope(envelope.planningTerm(), envelope.stampMillis(), envelope.wallMillis(), commands);
        return machine.apply(term, index, changed);
    }

    @Test
    void shouldFindAMachineThatTakesAcksOfAnyGeneration() {
        shouldFind((machine, term, index, entry) -> rewritten(machine, term, index, entry, (m, command) -> {
            if (command instanceof Command.Ack ack) {
                try (MachineView view = m.openView()) {
                    return view.group(ack.groupId())
                            .map(g -> new Command.Ack(ack.groupId(), g.generation(), ack.leases()))
                            .orElse(ack);
                }
            }
            return command;
        }));
    }

    @Test
    void shouldFindAMachineThatCountsReleasedDeliveries() {
        shouldFind((machine, term, index, entry) -> rewritten(
                machine,
                term,
                index,
                entry,
                (m, command) -> command instanceof Command.Release c
                        ? new Command.Nack(c.groupId(), c.generation(), c.leases(), 0)
                        : command));
    }

    @Test
    void shouldFindAMachineThatIgnoresThePlanningTerm() {
        shouldFind((machine, term, index, entry) -> {
            CommandBatch e = CommandCodec.decode(entry);
            List<byte[]> commands =
                    e.commands().stream().map(CommandCodec::encodeCommand).toList();
            return machine.apply(term, index, CommandCodec.envelope(term, e.stampMillis(), e.wallMillis(), commands));
        });
    }

    @Test
    void shouldFindAMachineThatTrimsMoreThanItMay() {
        shouldFind((machine, term, index, entry) -> rewritten(
                machine,
                term,
                index,
                entry,
                (m, command) -> command instanceof RetentionCommand.Trim c && c.max() > 0
                        ? new RetentionCommand.Trim(c.streamId(), c.max() + 1)
                        : command));
    }

    @Test
    void shouldFindAMachineThatMovesABackfillWithoutItsRows() {
        shouldFind((machine, term, index, entry) -> rewritten(
                machine,
                term,
                index,
                entry,
                (m, command) -> command instanceof BackfillCommand.BackfillChunk c
                        ? new BackfillCommand.BackfillChunk(
                                c.streamId(),
                                c.id(),
                                c.chunk(),
                                c.cursor(),
                                c.rows(),
                                c.estimate(),
                                c.last(),
                                new byte[0])
                        : command));
    }

    @Test
    void shouldFindAMachineThatStoresADuplicateBatch() {
        shouldFind(DuplicateStoring::apply);
    }

    @Test
    void shouldFindAMachineWhoseClockRunsAhead() {
        shouldFind((machine, term, index, entry) -> {
            CommandBatch e = CommandCodec.decode(entry);
            List<byte[]> commands =
                    e.commands().stream().map(CommandCodec::encodeCommand).toList();
            return machine.apply(
                    term,
                    index,
                    CommandCodec.envelope(e.planningTerm(), e.stampMillis() + 1, e.wallMillis(), commands));
        });
    }
}
