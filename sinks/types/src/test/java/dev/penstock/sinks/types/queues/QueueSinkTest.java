package dev.penstock.sinks.types.queues;

import static dev.penstock.sinks.types.queues.TestSinks.update;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.Sink;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.TestEvents;
import dev.penstock.storage.model.Action;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QueueSinkTest {

    private final TestEvents events = new TestEvents();

    /** Refuses some messages, and takes those after them. */
    private record Unreliable(Random random, List<SinkEvent> stored) implements Publisher {

        @Override
        public List<Outcome> publish(List<QueueMessage> messages) {
            List<QueueMessage> taken = new ArrayList<>(messages);
            taken.removeIf(any -> random.nextInt(20) == 0);
            Collections.shuffle(taken, random);
            taken.forEach(message -> stored.add(message.event()));
            return messages.stream()
                    .map(message -> taken.contains(message) ? Outcome.ACCEPTED : Outcome.unavailable("full"))
                    .toList();
        }

        @Override
        public void check(List<String> routes) {}

        @Override
        public void admit(QueueMessage message) {}

        @Override
        public boolean isOpen() {
            return true;
        }

        @Override
        public void close() {}
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldStoreEachChangeOnceAndInTheOrderOfItsRowDespitePartialFailures(long seed) throws Exception {
        Unreliable queue = new Unreliable(new Random(seed), new ArrayList<>());
        queue.random.ints(300, 0, 20).forEach(id -> update(events, id, 1));
        Sink sink = new QueueSink(
                messages(Map.of()), new QueueOptions(false, 60_000), CompletableFuture::completedFuture, () -> queue);

        int next = 0;
        while (next < 300) {
            next += (int) sink.send(new SinkBatch(events.range(next, Math.min(50, 300 - next)), 1, 1)).join().stream()
                    .takeWhile(Outcome::isAccepted)
                    .count();
        }

        assertThat(queue.stored).containsExactlyInAnyOrderElementsOf(events.range(0, 300));
        assertThat(queue.stored.stream().collect(Collectors.groupingBy(event -> new String(event.key(), UTF_8))))
                .allSatisfy((key, changes) ->
                        assertThat(changes).map(SinkEvent::offset).isSorted());
    }

    @Test
    void shouldOrderAChangedKeyAndATruncateOnlyWithinTheirTable() {
        update(events, 1, 1);
        events.add(Action.UPDATE, "orders", "{\"id\":2}", "{\"id\":2}", "{\"id\":1}", "[]");
        update(events, 3, 1);
        events.add(Action.TRUNCATE, "orders", "", "null", "{}", "[]");
        update(events, 4, 1);
        events.add(Action.INSERT, "log", "", "{\"a\":1}", "{}", "[]");
        events.add(Action.INSERT, "log", "", "{\"a\":2}", "{}", "[]");
        events.add(Action.DELETE, "log", "", "{\"a\":1}", "{}", "[]");

        assertThat(rounds(firstMessages(8, Map.of()))).hasToString("[[0, 2, 5, 6], [1, 7], [3], [4]]");
    }

    @Test
    void shouldSendNothingAsAFormerLeader() throws Exception {
        Unreliable queue = new Unreliable(new Random(1), new ArrayList<>());
        Sink sink = new QueueSink(
                messages(Map.of()),
                new QueueOptions(false, 60_000),
                term -> CompletableFuture.failedFuture(new IllegalStateException()),
                () -> queue);

        assertThat(TestSinks.send(sink, update(events, 1, 1)).get(0).reason()).contains("leader");
        assertThat(queue.stored).isEmpty();
    }

    @Test
    void shouldOrderAndGroupByKeyColumns() {
        Stream.of("7", "8", "7").forEach(note -> events.insert("orders", note));

        List<QueueMessage> all = firstMessages(3, Map.of("public.orders", List.of("note")));

        assertThat(rounds(all)).hasToString("[[0, 1], [2]]");
        assertThat(all.get(0).order().groupId())
                .isEqualTo(all.get(2).order().groupId())
                .isNotEqualTo(all.get(1).order().groupId());
    }

    private static QueueMessages messages(Map<String, List<String>> keyColumns) {
        return new QueueMessages("sink", Routing.to(""), keyColumns, true, false, true);
    }

    private List<QueueMessage> firstMessages(int count, Map<String, List<String>> keyColumns) {
        SinkBatch batch = new SinkBatch(events.range(0, count), 1, 1);
        return batch.events().stream().map(messages(keyColumns).in(batch)).toList();
    }

    private static List<List<Long>> rounds(List<QueueMessage> messages) {
        return Rounds.of(messages).stream()
                .map(round ->
                        round.stream().map(message -> message.event().offset()).toList())
                .toList();
    }
}
