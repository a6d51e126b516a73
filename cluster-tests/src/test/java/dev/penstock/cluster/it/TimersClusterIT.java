package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.client.Event;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.Received;
import dev.penstock.client.StartAt;
import dev.penstock.client.Timers;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.Seed;
import dev.penstock.testkit.TestCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The judge of timers, which compares their firings with a query. {@code -Djudge.rounds=50} runs it for longer. */
@Tag("slow")
@OnSharedCluster(value = SampleTables.class, perTest = true)
class TimersClusterIT {
    private static final String NAME = "reminders";

    /** By offset, because a message can be delivered twice. */
    private final Map<String, Event> received = new TreeMap<>();

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void shouldFireEachRowThatStaysDueOnceAndNoneEarly(InProcessCluster cluster) throws Exception {
        try (ReminderWorkload jobs = new ReminderWorkload(cluster.postgres(), Seed.VALUE)) {
            cluster.addSource();
            PenstockClient client = cluster.client();
            Timers.Rule rule = Timers.Rule.of("jobs", "time0 + 1s", "state0 = 'open'");
            assertThat(client.timers().add(NAME, cluster.stream(), rule).overdue())
                    .isEqualTo(40);
            client.createGroup(
                    cluster.group(NAME).ofTables(List.of("timers." + NAME)).from(StartAt.earliest()));
            judge(cluster, jobs);

            for (int round = 0; round < Integer.getInteger("judge.rounds", 3); round++) {
                jobs.change(300);
                judge(cluster, jobs);
                // No migration follows this late commit, so no build can hide a missed row.
                jobs.endLongTransaction();
                judge(cluster, jobs);
                jobs.change(100);
                jobs.migrate();
                jobs.change(100);
                judge(cluster, jobs);
                cluster.crashLeader(() -> jobs.change(50));
                jobs.change(100);
                jobs.migrate();
                judge(cluster, jobs);
            }
            assertThat(received).hasSizeGreaterThan(20);
        }
    }

    private void judge(InProcessCluster cluster, ReminderWorkload jobs) throws Exception {
        List<String> due = jobs.due();
        List<Event> firings = receiveAll(cluster.client());

        List<String> fired = firings.stream()
                .map(event -> event.row().path("id") + " " + dueAt(event))
                .toList();
        assertThat(fired).as("seed %d", Seed.VALUE).doesNotHaveDuplicates().isSubsetOf(jobs.allowed());
        assertThat(due).as("seed %d", Seed.VALUE).isSubsetOf(fired);
        assertThat(firings)
                .allMatch(event -> event.action().equals("insert")
                        && !event.commitTimestamp().isBefore(dueAt(event)));
    }

    private List<Event> receiveAll(PenstockClient client) {
        CompletableFuture<?> wait = CompletableFuture.runAsync(
                () -> client.waitFor(NAME, TestCluster.TIMEOUT), task -> new Thread(task).start());
        while (!wait.isDone()) {
            Received some = client.receive(NAME, ReceiveOptions.upTo(100).waiting(Duration.ofMillis(200)));
            some.messages().forEach(message -> received.put(message.event().offset(), message.event()));
            if (!some.messages().isEmpty()) {
                client.ack(NAME, some.receipts());
            }
        }
        wait.join();
        return List.copyOf(received.values());
    }

    private static Instant dueAt(Event firing) {
        return Instant.parse(firing.row().path("_due_at").asText());
    }
}
