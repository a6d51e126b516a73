package dev.penstock.broker.features.groups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.alerts.UnusedQueue;
import dev.penstock.broker.engine.delivery.ReceiveRequest;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.QueueConfig;
import dev.penstock.storage.model.StartPosition;
import java.util.Collection;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which queues the leader reports, against the real delivery in simulated time. The group of changes is the queue g.fifo. */
class UnusedQueuesTest extends OnOneGroup {

    private UnusedQueues queues = ofNewLeader();

    private UnusedQueues ofNewLeader() {
        log.lead(true);
        return new UnusedQueues(groups.activities(), log, new LargeEventTurn(), log::logTimeMillis);
    }

    @BeforeEach
    void haveChanges() {
        create(byCustomer());
        groups.create("invoices", "main", new StartPosition.Latest(), GroupConfig.defaults())
                .join();
        events.insert(Events.ORDERS, 1);
    }

    private void queue(String name) {
        GroupConfig config =
                new GroupConfig.Builder().queue(QueueConfig.defaults()).build();
        groups.create(name, "main", new StartPosition.Latest(), config).join();
        events.insert(Events.ORDERS, 1);
    }

    private void send(String queue) {
        events.message("penstock:q:" + queue, new byte[] {'x'}, 1);
        events.insert(Events.ORDERS, 1);
    }

    private Collection<UnusedQueue> afterPolls(String... polled) {
        for (String queue : polled) {
            groups.receive(new ReceiveRequest(queue, 1, 0, OptionalLong.empty(), 1 << 20))
                    .join();
        }
        log.advance(61_000);
        try (MachineView view = log.openView()) {
            return queues.of(view, view.groups()).values();
        }
    }

    @Test
    void shouldReportQueuesOnlyWhileTheyArePolled() {
        queue("invoice");
        queue("mails");
        assertThat(afterPolls()).isEmpty();

        assertThat(afterPolls("invoice", "mails", "invoices"))
                .containsExactlyInAnyOrder(
                        new UnusedQueue("invoice", Optional.of("invoices")),
                        new UnusedQueue("mails", Optional.empty()));
        assertThat(afterPolls()).isEmpty();
    }

    @Test
    void shouldFindTheMessagesOfEarlierLeadersAlsoBeforeAPurge() {
        queue("mails");
        queue("jobs");
        send("mails");
        groups.seek("mails", new StartPosition.Latest(), false).join();
        queues = ofNewLeader();

        assertThat(afterPolls("mails", "jobs")).extracting(UnusedQueue::name).containsExactly("jobs");
    }

    @Test
    void shouldLeaveOutADeadLetterQueue() {
        queue("failed");
        GroupConfig config = new GroupConfig.Builder()
                .maxDeliveries(3)
                .deadLetterGroup("failed")
                .build();
        groups.create("work", "main", new StartPosition.Latest(), config).join();

        assertThat(afterPolls("failed")).isEmpty();
    }
}
