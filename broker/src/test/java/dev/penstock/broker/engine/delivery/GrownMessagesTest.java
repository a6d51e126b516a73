package dev.penstock.broker.engine.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.ports.LocalLog;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.events.ResponseMemory;
import dev.penstock.broker.engine.events.RowChanges;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.features.groups.SteppedGroups;
import dev.penstock.expressions.transforms.Transforms;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.StartPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A body of 15 kB makes 1,000 small events far larger than a response may be. */
class GrownMessagesTest {

    private static final int EVENTS = 1_000;

    private final LocalLog log = new LocalLog();
    private final SteppedGroups groups = new SteppedGroups(log, new BatchCache(1 << 20), EVENTS, () -> 0);

    @ParameterizedTest
    @CsvSource({"NONE, 30000", "KEY, 30000", "NONE, 0"})
    void shouldDeliverEachMessageOnceInResponsesOfTheStatedSize(GroupConfig.Ordering ordering, long visibilityMillis) {
        Events.open(log);
        GroupConfig config = Transforms.in(
                new GroupConfig.Builder().ordering(ordering).maxDeliveries(1).build(),
                "{'body':'[record.id, \\'" + "x".repeat(15_000) + "\\']'}");
        groups.service()
                .create("g", "main", new StartPosition.Earliest(), config)
                .join();
        RowChanges changes = new RowChanges(log);
        var users = changes.table("users", Relation.Identity.DEFAULT);
        IntStream.range(0, EVENTS).forEach(id -> users.insert(id, "new", ""));
        changes.commit();

        List<DeliveredMessage> all = new ArrayList<>();
        while (all.size() < EVENTS) {
            List<DeliveredMessage> messages = receive(visibilityMillis);
            assertThat(messages.stream()
                            .mapToLong(message -> message.event().body().length)
                            .sum())
                    .isBetween(1L, ResponseMemory.MAX_EVENT_BYTES);
            all.addAll(messages);
        }

        assertThat(all).allMatch(message -> message.deliveryCount() == 1);
        assertThat(all)
                .extracting(message -> message.event().offset())
                .isSorted()
                .doesNotHaveDuplicates();
    }

    private List<DeliveredMessage> receive(long visibilityMillis) {
        CompletableFuture<ReceiveResult> response = groups.service()
                .receive(new ReceiveRequest(
                        "g", EVENTS, 0, OptionalLong.of(visibilityMillis), ResponseMemory.MAX_EVENT_BYTES));
        groups.round();
        groups.round();
        assertThat(response).isDone();
        return response.join().deliveries();
    }
}
