package dev.penstock.broker.engine.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.base.ports.LocalLog;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.ServedGroups;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.StartPosition;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Repeated receive attempts after a lost response, over the real machine. */
class ReceiveAttemptsTest {

    private final LocalLog log = new LocalLog();
    private final Events events = Events.open(log);
    private final GroupService first = ServedGroups.over(log, 50);
    /** Knows of the first service only what is in the log, as after a change of leader. */
    private final GroupService next = ServedGroups.over(log, 50);

    @BeforeEach
    void group() throws Exception {
        GroupConfig ordered =
                new GroupConfig.Builder().ordering(GroupConfig.Ordering.KEY).build();
        first.create("g", "main", new StartPosition.Earliest(), ordered).get(40, TimeUnit.SECONDS);
        events.insert(Events.ORDERS, 10);
    }

    @AfterEach
    void close() {
        first.close();
        next.close();
    }

    private static CompletableFuture<ReceiveResult> start(
            GroupService groups, String attempt, int max, long waitMillis) {
        return groups.receive(request(new Attempt(attempt, 1), max, waitMillis));
    }

    private static ReceiveRequest request(Attempt attempt, int max, long waitMillis) {
        return new ReceiveRequest("g", max, waitMillis, OptionalLong.empty(), 1 << 20).withAttempt(attempt);
    }

    private static List<String> receipts(CompletableFuture<ReceiveResult> response) throws Exception {
        return ServedGroups.receipts(response.get(40, TimeUnit.SECONDS));
    }

    private static List<String> receive(GroupService groups, String attempt) throws Exception {
        return ServedGroups.receipts(start(groups, attempt, 3, 0).get(40, TimeUnit.SECONDS));
    }

    @Test
    void shouldGiveTheSameAttemptTheSameMessagesOverAChangeOfTheLeader() throws Exception {
        ReceiveResult got = start(first, "a", 3, 0).get(40, TimeUnit.SECONDS);
        List<String> other = receive(first, "b");

        ReceiveResult again = start(next, "a", 3, 0).get(40, TimeUnit.SECONDS);

        assertThat(again.deliveries())
                .usingRecursiveFieldByFieldElementComparator()
                .isEqualTo(got.deliveries());
        assertThat(receive(next, "b")).isEqualTo(other).doesNotContainAnyElementsOf(ServedGroups.receipts(got));
        assertThat(first.ack("g", ServedGroups.receipts(got))
                        .get(40, TimeUnit.SECONDS)
                        .results())
                .containsOnly(ItemOutcome.OK);
    }

    /** A client keeps the messages of any of its responses when another one was not read. */
    @Test
    void shouldTakeNothingBackFromAClientThatRepeatedItsReceive() throws Exception {
        ReceiveResult got = start(first, "a", 3, 0).get(40, TimeUnit.SECONDS);
        ReceiveResult again = start(next, "a", 3, 0).get(40, TimeUnit.SECONDS);

        first.releaseMessages(got).run();
        next.releaseMessages(again).run();

        assertThat(first.ack("g", ServedGroups.receipts(got))
                        .get(40, TimeUnit.SECONDS)
                        .results())
                .containsOnly(ItemOutcome.OK);
    }

    @Test
    void shouldReceiveNewMessagesOnceAMessageOfTheAttemptWasSettled() throws Exception {
        List<String> got = receive(first, "a");
        first.ack("g", got.subList(1, 2)).get(40, TimeUnit.SECONDS);

        List<String> anew = receive(first, "a");

        assertThat(anew).hasSize(3).doesNotContainAnyElementsOf(got);
        assertThat(receive(next, "a")).isEqualTo(anew);
    }

    @Test
    void shouldGiveTheNextMessageToTheRepetitionOfAReceiveThatStillWaits() throws Exception {
        List<String> all = receipts(start(first, "all", 10, 0));
        CompletableFuture<ReceiveResult> original = first.receive(request(new Attempt("a", 1), 10, 60_000), all);
        CompletableFuture<ReceiveResult> again = first.receive(request(new Attempt("a", 2), 10, 60_000), all);

        events.insert(Events.ORDERS, 1);

        assertThat(receipts(again)).hasSize(1);
        assertThatThrownBy(() -> receipts(original)).hasMessageContaining("another request has repeated");
    }

    /** A frozen node has held the original until its client was done with the repetition. */
    @Test
    void shouldRefuseAnOriginalThatComesAfterItsRepetition() throws Exception {
        first.ack("g", receipts(first.receive(request(new Attempt("a", 2), 3, 0))))
                .get(40, TimeUnit.SECONDS);

        assertThatThrownBy(() -> receive(first, "a")).hasMessageContaining("another request has repeated");
        assertThat(receipts(start(first, "b", 10, 0))).hasSize(7);
    }

    @Test
    void shouldRepeatTheMessagesThatWereNotWithheld() throws Exception {
        List<String> got = receipts(start(first, "a", 3, 0));
        first.release("g", got.subList(2, 3)).get(40, TimeUnit.SECONDS);

        assertThat(receipts(next.receive(request(new Attempt("a", 2), 3, 0)))).isEqualTo(got.subList(0, 2));
    }

    @Test
    void shouldRepeatAtTheLimitOfMessagesInFlight() throws Exception {
        events.insert(Events.ORDERS, 50);
        List<String> got = receipts(start(first, "a", 100, 0));

        assertThat(got).hasSize(50);
        assertThat(receipts(next.receive(request(new Attempt("a", 2), 100, 0)))).isEqualTo(got);
    }

    /** Its client hung up while it waited for new messages. */
    @Test
    void shouldGiveNothingToARepetitionThatWasCancelled() throws Exception {
        List<String> got = ServedGroups.receipts(start(first, "a", 10, 0).get(40, TimeUnit.SECONDS));
        first.ack("g", got).get(40, TimeUnit.SECONDS);
        start(first, "a", 10, 60_000).cancel(false);

        events.insert(Events.ORDERS, 1);

        assertThat(receive(first, "b")).hasSize(1);
    }
}
