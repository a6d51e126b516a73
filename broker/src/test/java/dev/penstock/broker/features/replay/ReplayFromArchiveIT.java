package dev.penstock.broker.features.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.penstock.client.GroupSpec;
import dev.penstock.client.Message;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.Received;
import dev.penstock.client.Replays;
import dev.penstock.client.StartAt;
import dev.penstock.client.Transform;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The offsets 0 to 3 are only in archives: three inserts and an update of the first row. The log has an update and a delete. */
@OnSharedCluster
@Tag("slow")
class ReplayFromArchiveIT {

    private static final String GROUP = "billing";

    private final InProcessCluster cluster;
    private final PenstockClient client;
    private final Replays replays;

    @TempDir
    Path directory;

    ReplayFromArchiveIT(InProcessCluster cluster) {
        this.cluster = cluster;
        this.client = cluster.client();
        this.replays = client.replays(GROUP);
    }

    @Test
    void shouldReplayWhatTheLogHasLostThroughACrashAndLeaveNoStreamBehind() throws Exception {
        addArchive("hiding", Map.of("transform", Transform.none().exclude("public.notes", "note")));
        addArchive("lake", Map.of());
        Instant between = loseTheFirstEvents();
        cluster.postgres()
                .execute(
                        "alter table notes rename note to text",
                        "update notes set text = 'e' where id = 2",
                        "delete from notes where id = 3");
        client.createGroup(GroupSpec.named(GROUP)
                .inOrder()
                .from(StartAt.earliest())
                .transformedBy(Transform.none().mask("public.notes", "text")));
        take(2);
        Replays.Range inserts = Replays.Range.from(StartAt.offset("0")).until(StartAt.time(between));

        assertThat(replays.plan(inserts)).returns(3L, Replays.Replay::events).returns(3L, Replays.Replay::changedRows);
        assertThatThrownBy(() -> replays.begin(inserts)).hasMessageContaining("3 rows of the range have changed");
        assertThat(replays.plan(inserts).changedRowsPartial()).isFalse();
        assertThat(replays.plan(inserts.changedRows(Replays.ChangedRows.RANGE_ONLY)))
                .returns(2L, Replays.Replay::changedRows)
                .returns(true, Replays.Replay::changedRowsPartial);
        Replays.Range toPresent = inserts.changedRows(Replays.ChangedRows.TO_PRESENT);
        Long id = replays.begin(toPresent).id();
        assertThatThrownBy(() -> replays.plan(inserts)).hasMessageContaining("one replay at a time");
        List<Message> messages = new ArrayList<>(take(1));
        cluster.crashLeader(() -> {});
        assertThat(replays.begin(toPresent).id()).isEqualTo(id);
        messages.addAll(take(5));

        assertThat(messages)
                .allMatch(Message::replay)
                .map(message -> message.event().action())
                .containsExactly("insert", "insert", "insert", "update", "update", "delete");
        assertThat(messages.getFirst().event().rowAsJson()).contains("note").doesNotContain("secret");
        until(() -> replays.list().getFirst().state().equals("done")
                && client.fills().list().isEmpty());
        assertThat(replays.list()).hasSize(1);
        cluster.startStopped();

        client.sinks().delete("lake");
        Replays.Range alone = inserts.changedRows(Replays.ChangedRows.RANGE_ONLY);
        assertThatThrownBy(() -> replays.begin(alone)).hasMessageContaining("--archive hiding");
        Replays.Replay named = replays.begin(alone.inArchive("hiding"));
        assertThat(take(1).getFirst().event().rowAsJson()).isEqualTo("{\"id\":1}");
        assertThat(replays.cancel(named.id()).state()).isEqualTo("cancelled");
        until(() -> client.fills().list().isEmpty());
    }

    private void addArchive(String name, Map<String, Object> further) {
        Map<String, Object> settings = new HashMap<>(further);
        settings.putAll(Map.of("target", directory.resolve(name).toString(), "file_age", "1s"));
        client.sinks()
                .create(GroupSpec.named(name).ofTables(List.of("*.*")).from(StartAt.earliest()), "archive", settings);
    }

    /** Returns a time between the inserts and the update. */
    private Instant loseTheFirstEvents() throws Exception {
        cluster.postgres().execute("insert into notes values (1, 'secret'), (2, 'b'), (3, 'c')");
        Instant between = Instant.now();
        cluster.postgres().execute("update notes set note = 'd' where id = 1");
        cluster.awaitLogEnd(4);
        client.retain(cluster.stream(), null, 1L, 1L << 30);
        until(() -> Long.parseLong(client.stream(cluster.stream()).earliest()) == 4);
        client.retain(cluster.stream(), null, null, null);
        return between;
    }

    /** Receives through a follower, whose log lacks the events too. */
    private List<Message> take(int count) {
        List<Message> messages = new ArrayList<>();
        int next = cluster.follower();
        PenstockClient follower = cluster.client(
                cluster.isRunning(next) ? next : (next + 1) % cluster.urls().size());
        until(() -> {
            Received received = follower.receive(
                    GROUP, ReceiveOptions.upTo(count - messages.size()).waiting(Duration.ofSeconds(5)));
            if (messages.addAll(received.messages())) {
                client.ack(GROUP, received.receipts());
            }
            return messages.size() == count;
        });
        return messages;
    }

    private static void until(BooleanSupplier condition) {
        await().atMost(TestCluster.TIMEOUT).until(condition::getAsBoolean);
    }
}
