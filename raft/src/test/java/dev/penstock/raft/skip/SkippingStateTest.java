package dev.penstock.raft.skip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.raft.disk.DataDirectory;
import dev.penstock.raft.disk.FailStop;
import dev.penstock.raft.disk.StartRefused;
import dev.penstock.raft.skip.FailedEntries.Skip;
import dev.penstock.raft.state.MachineFactory;
import dev.penstock.raft.state.ReplicatedState;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.CommandCodec;
import dev.penstock.storage.kv.rocks.RocksTuning;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.SkippedEntry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One node after the other, with the real machine and an entry that it cannot apply. */
class SkippingStateTest {

    private static final EntryId POISON = new EntryId(1, 2);
    private static final FailStop FAIL = (reason, cause) -> {
        throw new AssertionError(reason, cause);
    };

    @TempDir
    Path root;

    private static byte[] entry(Command command) {
        return CommandCodec.envelope(1, 10, 20, List.of(CommandCodec.encodeCommand(command)));
    }

    private static ReplicatedState open(DataDirectory directory, Map<String, SkipReport> others) throws Exception {
        FailedEntries failed = new FailedEntries(directory, "c1");
        MachineFactory machines = new SkipDecisions(failed, "n1", Set.of("n1", "n2", "n3"), () -> others)
                .await(Duration.ZERO, MachineFactory.rocks(RocksTuning.small(), FAIL));
        directory.files().createDirectories(directory.liveState());
        return machines.opener().open(directory.liveState());
    }

    @Test
    void shouldSkipOnceAMajorityWasAskedTo() throws Exception {
        try (DataDirectory directory = DataDirectory.open(root)) {
            // given: an entry that ends this node, again and again
            ReplicatedState state = open(directory, Map.of());
            state.apply(1, 1, entry(new Command.SourceIntent("main", "shop", "slot", "publication")));
            for (int start = 0; start < 2; start++) {
                ReplicatedState failing = state;
                assertThatThrownBy(() -> failing.apply(1, 2, entry(new Command.RaiseFeatureLevel(999))))
                        .isInstanceOf(ReplicatedState.EntryFailed.class)
                        .hasMessageContaining("feature level 999")
                        .hasMessageContaining("skip-entry --term 1 --index 2");
                state.close();
                state = open(directory, Map.of());
            }
            state.close();

            // when: asked to skip it, alone
            new FailedEntries(directory, "c1").skip(POISON, false);
            assertThatThrownBy(() -> open(directory, Map.of()))
                    .isInstanceOf(StartRefused.class)
                    .hasMessageContaining("a majority has to be")
                    .hasMessageContaining("n2, n3");

            // then: with another node it is skipped, for good
            open(directory, Map.of("n3", new SkipReport(Set.of(POISON), Set.of(), -1)))
                    .close();
            ReplicatedState skipping = open(directory, Map.of());
            assertThat(skipping.apply(1, 2, entry(new Command.RaiseFeatureLevel(999)))
                            .replies())
                    .isEmpty();
            assertThat(skipping.apply(1, 3, entry(new Command.Mark())).replies())
                    .hasSize(1);
            try (MachineView view = skipping.openView()) {
                assertThat(view.skippedEntries()).containsExactly(new SkippedEntry(1, 2, 10));
            }
            skipping.close();

            // and: earlier failures are not asked about again
            open(directory, Map.of()).close();
            assertThat(new FailedEntries(directory, "c1").failure()).isEmpty();
        }
    }

    /** A node of a cluster without Raft: all get the same log. */
    private record Node(String id, DataDirectory directory, FailedEntries failed) {
        static Node of(Path root, String id) throws StartRefused {
            DataDirectory directory = DataDirectory.open(root.resolve(id));
            return new Node(id, directory, new FailedEntries(directory, "c1"));
        }

        SkipReport report() {
            return new SkipReport(skips(false), skips(true), -1);
        }

        private Set<EntryId> skips(boolean agreed) {
            try {
                return failed.skips().values().stream()
                        .filter(skip -> skip.agreed() == agreed)
                        .map(Skip::entry)
                        .collect(Collectors.toSet());
            } catch (StartRefused e) {
                throw new IllegalStateException(e);
            }
        }
    }

    /** Applies the missing entries; returns the state then. */
    private static long run(Node node, List<Node> all, List<byte[]> log) throws Exception {
        Map<String, SkipReport> others = all.stream()
                .filter(other -> !other.id().equals(node.id()))
                .collect(Collectors.toMap(Node::id, Node::report));
        ReplicatedState state = open(node.directory(), others);
        try {
            for (int index = (int) Math.max(1, state.appliedIndex() + 1); index <= log.size(); index++) {
                state.apply(1, index, log.get(index - 1));
            }
            try (MachineView view = state.openView()) {
                assertThat(view.skippedEntries())
                        .extracting(SkippedEntry::index)
                        .containsExactly(POISON.index());
                return view.stateDigest();
            }
        } finally {
            state.close();
        }
    }

    @Test
    void shouldKeepAllNodesTheSame() throws Exception {
        List<byte[]> log = List.of(
                entry(new Command.SourceIntent("main", "shop", "slot", "publication")),
                entry(new Command.RaiseFeatureLevel(999)),
                entry(new Command.SourceIntent("crm", "crm", "slot", "publication")));
        List<Node> all = List.of(Node.of(root, "n1"), Node.of(root, "n2"), Node.of(root, "n3"));
        try {
            // given: all end at the same entry, and two of them are asked to skip it
            for (Node node : all) {
                assertThatThrownBy(() -> run(node, all, log)).isInstanceOf(ReplicatedState.EntryFailed.class);
            }
            all.get(0).failed().skip(POISON, false);
            all.get(1).failed().skip(POISON, false);

            // when
            Set<Long> digests = new HashSet<>();
            for (Node node : all) {
                digests.add(run(node, all, log));
            }

            // then: the third follows
            assertThat(digests).hasSize(1);
        } finally {
            all.forEach(node -> node.directory().close());
        }
    }
}
