package dev.penstock.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
@Execution(ExecutionMode.CONCURRENT)
class GroupConsumerTest {

    private final FakeNode node = new FakeNode();
    private final PenstockClient client = new PenstockClient(node.url(), "id.secret");
    private final CountDownLatch drained = new CountDownLatch(1);
    private final CountDownLatch extendedTwice = new CountDownLatch(2);
    private final AtomicInteger refusedExtensions = new AtomicInteger();
    private volatile String extended = "";

    /** Further members of the group, and of its first response. */
    private String ofGroup = "";

    private String ofResponse = "";

    @AfterEach
    void close() {
        node.close();
    }

    /** Its clock stands still, so no message waits too long. Its socket never opens. */
    private GroupConsumer consumer(MessageHandler handler, ConsumeOptions options) {
        return new GroupConsumer(
                client,
                repeater -> InMemorySocket.listener(Duration.ZERO, () -> {}),
                "work",
                handler,
                options,
                () -> 0);
    }

    /** The first receive gets this many messages, and the next one waits. */
    private void group(int messages, String visibilityTimeout) {
        AtomicInteger receives = new AtomicInteger();
        node.otherwise(request -> {
            String body = "{\"results\":[]}";
            if (request.startsWith("GET")) {
                body = "{\"visibility_timeout\":\"" + visibilityTimeout + "\"" + ofGroup + "}";
            } else if (request.contains("/receive")) {
                if (receives.getAndIncrement() > 0) {
                    drained.countDown();
                    return new FakeNode.Response(-1, "", List.of());
                }
                body = IntStream.rangeClosed(1, messages)
                        .mapToObj(GroupConsumerTest::message)
                        .collect(Collectors.joining(",", "{\"messages\":[", "]" + ofResponse + "}"));
            } else if (request.contains("/extend")) {
                extendedTwice.countDown();
                body = "{\"results\":[" + extended + "]}";
                refusedExtensions.addAndGet(body.contains("LEASE_LOST") ? 1 : 0);
            }
            return new FakeNode.Response(200, body, List.of());
        });
    }

    private static String message(int number) {
        return "{\"receipt\":\"r" + number + "\",\"delivery_count\":" + number
                + ",\"first_delivered_at\":\"2026-11-21T10:00:01Z\",\"event\":{\"id\":\"e" + number + "\"}}";
    }

    private List<String> asked(String action) {
        return node.asked().stream()
                .filter(request -> request.contains("/" + action + " "))
                .toList();
    }

    @Test
    void shouldAcknowledgeWhatSucceedsAndReleaseWhatFailsForLongerEachTime() throws Exception {
        // given
        group(3, "30s");
        List<String> failed = Collections.synchronizedList(new ArrayList<>());
        GroupConsumer consumer = consumer(
                message -> {
                    if (!message.receipt().equals("r2")) {
                        throw new IllegalStateException("no");
                    }
                },
                ConsumeOptions.defaults().onError((error, message) -> failed.add(message.receipt())));
        Thread thread = new Thread(consumer);

        // when
        thread.start();
        drained.await();
        consumer.close();

        // then
        assertThat(asked("ack")).containsExactly("POST /v1/groups/work/ack {\"receipts\":[\"r2\"]}");
        assertThat(asked("nack")).hasSize(2);
        assertThat(asked("nack"))
                .filteredOn(nack -> nack.contains("[\"r1\"]"))
                .singleElement()
                .asString()
                .contains("\"1s\"", "\"error\":\"java.lang.IllegalStateException: no\"");
        assertThat(asked("nack"))
                .filteredOn(nack -> nack.contains("[\"r3\"]"))
                .singleElement()
                .asString()
                .contains("\"4s\"");
        assertThat(failed).containsExactly("r1", "r3");
    }

    @Test
    void shouldAcknowledgeOnlyWhatHasSucceededInsideItsWrapper() throws Exception {
        group(3, "30s");
        List<String> seen = Collections.synchronizedList(new ArrayList<>());
        Around careless = (message, next) -> {
            try {
                if (message.deliveryCount() < 3) {
                    next.handle(message);
                }
            } catch (IllegalStateException e) {
                seen.add("hidden");
            }
        };
        GroupConsumer consumer = consumer(
                message -> {
                    if (message.deliveryCount() == 2) {
                        throw new IllegalStateException("no");
                    }
                },
                ConsumeOptions.defaults().around(careless).onError((error, message) -> seen.add(error.getMessage())));

        new Thread(consumer).start();
        drained.await();
        consumer.close();

        assertThat(asked("ack")).containsExactly("POST /v1/groups/work/ack {\"receipts\":[\"r1\"]}");
        assertThat(seen).containsExactly("hidden", "no", "around has returned without a finished call of next.handle");
    }

    @Test
    void shouldExtendAllLeasesWhileHandlersRunAndFinishOnlyThoseAfterAStop() {
        // given
        group(3, "90ms");
        CyclicBarrier bothRun = new CyclicBarrier(2);
        GroupConsumer[] consumer = new GroupConsumer[1];
        consumer[0] = consumer(
                message -> {
                    if (!message.receipt().equals("r3")) {
                        bothRun.await();
                        extendedTwice.await();
                        consumer[0].stop();
                    }
                },
                ConsumeOptions.defaults().concurrency(2));

        // when
        consumer[0].run();

        // then
        assertThat(asked("extend").get(0)).contains("r1", "r2", "r3");
        assertThat(String.join("", asked("ack"))).contains("r1", "r2").doesNotContain("r3");
        assertThat(asked("release")).singleElement().asString().contains("r3");
        assertThat(asked("nack")).isEmpty();
    }

    /** While an acknowledgement is under way, at least one more message is finished. */
    @Test
    void shouldExtendLeasesAlsoWhileMessagesFinishAllTheTime() {
        // given
        Semaphore begun = new Semaphore(0);
        AtomicInteger received = new AtomicInteger();
        node.otherwise(request -> {
            String body = "{\"results\":[]}";
            if (request.startsWith("GET")) {
                body = "{\"visibility_timeout\":\"90ms\"}";
            } else if (request.contains("/receive")) {
                body = "{\"messages\":[" + message(received.incrementAndGet()) + "]}";
            } else if (request.contains("/extend")) {
                extendedTwice.countDown();
            } else if (request.contains("/ack")) {
                begun.drainPermits();
                boolean unused = tryAcquire(begun, 2);
            }
            return new FakeNode.Response(200, body, List.of());
        });
        GroupConsumer[] consumer = new GroupConsumer[1];
        consumer[0] = consumer(
                message -> {
                    begun.release();
                    if (message.receipt().equals("r1")) {
                        extendedTwice.await();
                        consumer[0].stop();
                    }
                },
                ConsumeOptions.defaults().concurrency(2).batch(1));

        // when
        consumer[0].run();

        // then
        assertThat(asked("extend")).hasSizeGreaterThan(1);
    }

    private static boolean tryAcquire(Semaphore semaphore, int permits) {
        try {
            return semaphore.tryAcquire(permits, 1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void shouldReportALostLeaseWhileTheHandlerRuns() {
        // given
        group(1, "90ms");
        CompletableFuture<Message> lost = new CompletableFuture<>();
        GroupConsumer[] consumer = new GroupConsumer[1];
        consumer[0] = consumer(
                message -> {
                    extended = "{\"ok\":false,\"error\":\"LEASE_LOST\"}";
                    assertThat(lost.join()).isEqualTo(message);
                    consumer[0].stop();
                },
                ConsumeOptions.defaults().onLost(lost::complete));

        // when
        consumer[0].run();

        // then
        assertThat(refusedExtensions).hasValue(1);
    }

    @Test
    void shouldStartNoHandlerForALostLease() throws Exception {
        group(3, "90ms");
        extended = String.join(",", Collections.nCopies(3, "{\"ok\":false,\"error\":\"LEASE_LOST\"}"));
        CompletableFuture<Message> lost = new CompletableFuture<>();
        List<String> begun = Collections.synchronizedList(new ArrayList<>());
        GroupConsumer consumer = consumer(
                message -> {
                    begun.add(message.receipt());
                    lost.join();
                },
                ConsumeOptions.defaults().onLost(lost::complete));

        new Thread(consumer).start();
        drained.await();
        consumer.close();

        assertThat(begun).doesNotContain("r2", "r3");
    }

    @Test
    void shouldAskTheLeaderToWithholdLastDeliveries() throws Exception {
        group(1, "30s");
        node.responses(200, "{\"visibility_timeout\":\"30s\",\"max_deliveries\":3}");
        GroupConsumer consumer = consumer(message -> {}, ConsumeOptions.defaults());

        new Thread(consumer).start();
        drained.await();
        consumer.close();

        assertThat(asked("receive").get(0)).contains("\"max_delivery_count\":2", "\"withhold_only_expired\":true");
    }

    @Test
    void shouldReleaseWhatItHasNotFinishedWhenItIsInterruptedTwice() throws Exception {
        // given
        group(2, "30s");
        CountDownLatch working = new CountDownLatch(1);
        Thread thread = new Thread(consumer(
                message -> {
                    working.countDown();
                    new CountDownLatch(1).await();
                },
                ConsumeOptions.defaults().onError((error, message) -> {})));
        thread.start();
        working.await();

        // when
        thread.interrupt();
        while (asked("release").isEmpty()) {
            Thread.onSpinWait();
        }
        thread.interrupt();
        thread.join();

        // then
        assertThat(String.join("", asked("release"))).contains("r1", "r2");
        assertThat(asked("nack")).isEmpty();
        assertThat(asked("ack")).isEmpty();
    }

    @Test
    void shouldInterruptAHandlerAndReleaseItsMessageAfterTheStopTimeout() throws Exception {
        group(1, "30s");
        CountDownLatch working = new CountDownLatch(1);
        GroupConsumer consumer = consumer(
                message -> {
                    working.countDown();
                    // With the default timeout, this handler would finish.
                    boolean unused = new CountDownLatch(1).await(7, TimeUnit.SECONDS);
                },
                ConsumeOptions.defaults().stopTimeout(Duration.ZERO));
        new Thread(consumer).start();
        working.await();

        consumer.close();

        assertThat(asked("release")).singleElement().asString().contains("r1");
        assertThat(asked("ack")).isEmpty();
    }

    @Test
    void shouldGoOnAfterAHandlerThatLeavesItsThreadInterrupted() throws Exception {
        // given
        group(1, "30s");
        GroupConsumer consumer = consumer(message -> Thread.currentThread().interrupt(), ConsumeOptions.defaults());

        // when
        CompletableFuture<Void> run = CompletableFuture.runAsync(consumer, Thread::startVirtualThread);
        drained.await();
        consumer.stop();

        // then
        run.join();
        assertThat(String.join("", asked("ack"))).contains("r1");
    }

    @Test
    void shouldNotWaitForTheHandlerThatClosesIt() {
        // given
        group(1, "30s");
        GroupConsumer[] consumer = new GroupConsumer[1];
        consumer[0] = consumer(
                message -> consumer[0].close(), ConsumeOptions.defaults().stopTimeout(Duration.ofHours(1)));

        // when
        consumer[0].run();

        // then
        assertThat(String.join("", asked("ack"))).contains("r1");
    }

    @Test
    void shouldEndWithAnErrorOfAnObserver() {
        group(1, "30s");
        GroupConsumer consumer = consumer(
                message -> {
                    throw new IllegalStateException("no");
                },
                ConsumeOptions.defaults().onError((error, message) -> {
                    throw new AssertionError("unexpected", error);
                }));

        assertThatThrownBy(consumer::run).isInstanceOf(AssertionError.class).hasMessage("unexpected");
    }

    @Test
    void shouldRefuseOptionsBeyondTheirLimits() {
        assertThatThrownBy(() -> ConsumeOptions.defaults().batch(1_001)).hasMessageContaining("1 to 1,000");
        assertThatThrownBy(() -> ConsumeOptions.defaults().timeout(Duration.ofSeconds(-1)))
                .hasMessageContaining("1 ms to 24 days");
    }

    @Test
    void shouldFetchAndReleaseTheMessagesOfALostResponseWhenItStops() {
        node.responses(200, "{\"visibility_timeout\":\"300s\"}")
                .responses(500, "{\"code\":\"INTERNAL\"}")
                .responses(200, "{\"messages\":[" + message(1) + "]}")
                .responses(200, "{\"results\":[]}");
        GroupConsumer[] consumer = new GroupConsumer[1];
        consumer[0] = consumer(message -> {}, ConsumeOptions.defaults().onRetry(fault -> consumer[0].stop()));

        consumer[0].run();

        assertThat(asked("receive")).map(request -> request.contains("wait")).containsExactly(true, false);
        assertThat(asked("release")).singleElement().asString().contains("r1");
        assertThat(asked("ack")).isEmpty();
    }

    @Test
    void shouldThrowWhatDoesNotPass() {
        node.responses(404, "{\"code\":\"UNKNOWN_GROUP\"}");
        GroupConsumer consumer = consumer(message -> {}, ConsumeOptions.defaults());

        assertThatThrownBy(consumer::run)
                .isInstanceOfSatisfying(
                        PenstockException.class, e -> assertThat(e.code()).isEqualTo("UNKNOWN_GROUP"));
    }

    /** Returns the receipts that the handler has got from a first response with five messages. */
    private List<String> handleInOrder(String lanes, String visibilityTimeout, MessageHandler handler)
            throws InterruptedException {
        ofGroup = ",\"ordering\":\"key\",\"lanes\":true";
        ofResponse = lanes.isEmpty() ? "" : ",\"lanes\":" + lanes;
        group(5, visibilityTimeout);
        List<String> handled = new CopyOnWriteArrayList<>();
        try (GroupConsumer consumer = consumer(
                message -> {
                    handled.add(message.receipt());
                    handler.handle(message);
                },
                ConsumeOptions.defaults().onError((error, message) -> {}))) {
            new Thread(consumer).start();
            drained.await();
        }
        return handled;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"[0,1,0,0,1] | r1 r3 r2 r5 | [\"r4\"]", "'' | r1 r2 r3 | [\"r4\",\"r5\"]"})
    void shouldReleaseTheRestOfALaneAfterAFailure(String lanes, String expected, String released) throws Exception {
        List<String> handled = handleInOrder(
                lanes, "30s", message -> assertThat(message.receipt()).isNotEqualTo("r3"));

        assertThat(String.join(" ", handled)).isEqualTo(expected);
        assertThat(asked("nack")).singleElement().asString().contains("[\"r3\"]");
        assertThat(asked("release")).singleElement().asString().contains(released);
    }

    @Test
    void shouldHandleNoChangeOfARowWhoseLeaseNoNodeHasExtended() throws Exception {
        assertThat(handleInOrder("[0,1,0,0,1]", "3s", message -> extendedTwice.await()))
                .containsExactly("r1");
    }
}
