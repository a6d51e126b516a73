package dev.penstock.broker.protocols.sqs.send;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.LocalLog;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.ServedGroups;
import dev.penstock.broker.protocols.sqs.send.SendService.Sent;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.model.Emitted;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.QueueConfig;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.SendOptions;
import dev.penstock.storage.model.StartPosition;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Responses to senders, by the arrival of their messages in the log. */
class SendServiceTest {

    private final LocalLog log = new LocalLog();
    private final BatchCache batches = new BatchCache(1 << 20);
    private final Events events = Events.open(log);
    private final GroupService groups = ServedGroups.over(log, 1_000);

    @AfterEach
    void close() {
        groups.close();
    }

    private void queue() {
        GroupConfig config =
                new GroupConfig.Builder().queue(QueueConfig.defaults()).build();
        groups.create("jobs", "main", new StartPosition.Latest(), config).join();
    }

    private static final class Postgres implements MessageWriter {
        CompletableFuture<Emitted> outcome = new CompletableFuture<>();

        @Override
        public CompletableFuture<Emitted> emit(
                String stream, String prefix, List<byte[]> contents, long deadlineNanos) {
            return outcome;
        }
    }

    private final Postgres postgres = new Postgres();
    private final SendService sending = new SendService(
            postgres,
            log,
            log,
            new LogArrivals(log, batches, Runnable::run),
            new RepeatedMessages(log, batches, Runnable::run));

    private CompletableFuture<Sent> send(int messages, long millis) {
        List<byte[]> envelopes = java.util.Collections.nCopies(messages, new byte[0]);
        return sending.send("jobs", envelopes, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis));
    }

    @Test
    void shouldAnswerWhenTheLogHasAllOfTheTransaction() {
        queue();
        CompletableFuture<Sent> sent = send(2, 60_000);
        events.message("penstock:m:jobs", "another's", 41, 77, SendOptions.NONE);
        events.message("penstock:m:jobs", "one", 42, 77, SendOptions.NONE);
        postgres.outcome.complete(new Emitted(42, 0));
        assertThat(sent).isNotDone();
        events.message("penstock:m:jobs", "two", 42, 77, SendOptions.NONE);

        assertThat(sent.join().offsets()).containsExactly(1L, 2L);
    }

    @Test
    void shouldGiveEachSenderOfATransactionItsOwnOffsets() {
        queue();
        CompletableFuture<Sent> first = send(10, 60_000);
        postgres.outcome.complete(new Emitted(42, 0));
        postgres.outcome = CompletableFuture.completedFuture(new Emitted(42, 10));
        CompletableFuture<Sent> second = send(2, 60_000);

        for (int i = 0; i < 11; i++) {
            events.message("penstock:m:jobs", "one", 42, 77, SendOptions.NONE);
        }
        assertThat(first.join().offsets()).hasSize(10).startsWith(0L).endsWith(9L);
        assertThat(second).isNotDone();
        events.message("penstock:m:jobs", "last", 42, 77, SendOptions.NONE);

        assertThat(second.join().offsets()).containsExactly(10L, 11L);
    }

    @Test
    void shouldAnswerWhatWasThereBeforePostgresAnswered() {
        queue();
        CompletableFuture<Sent> sent = send(1, 60_000);
        events.message("penstock:m:jobs", "one", 42, 77, SendOptions.NONE);
        postgres.outcome.complete(new Emitted(42, 0));

        assertThat(sent.join().offsets()).containsExactly(0L);
    }

    @Test
    void shouldSayWhichMessageOfBeforeIsRepeated() {
        GroupConfig config = new GroupConfig.Builder()
                .ordering(GroupConfig.Ordering.KEY)
                .queue(QueueConfig.defaults())
                .build();
        groups.create("jobs", "main", new StartPosition.Latest(), config).join();
        SendOptions same = new SendOptions(SendOptions.NO_DELAY, 5, 6);
        events.message("penstock:m:jobs.fifo", "first", 41, 77, same);
        CompletableFuture<Sent> sent = send(2, 60_000);
        events.message("penstock:m:jobs.fifo", "another", 42, 77, SendOptions.NONE);
        events.message("penstock:m:jobs.fifo", "again", 42, 77, same);
        postgres.outcome.complete(new Emitted(42, 0));

        assertThat(sent.join().offsets()).containsExactly(1L, 2L);
        assertThat(sent.join().originals()).containsOnlyKeys(1);
        assertThat(sent.join().originals().get(1)).satisfies(original -> {
            assertThat(original.offset()).isZero();
            assertThat(new String(original.json(), StandardCharsets.UTF_8)).contains("first");
        });
    }

    /** The reader is late, and retention has trimmed the events at which it would continue. */
    @Test
    void shouldAnswerThoughATrimPassedWhereItLooked() {
        // given
        ArrayDeque<Runnable> reader = new ArrayDeque<>();
        SendService late = new SendService(
                postgres,
                log,
                log,
                new LogArrivals(log, batches, reader::add),
                new RepeatedMessages(log, batches, Runnable::run));
        queue();
        CompletableFuture<Sent> sent =
                late.send("jobs", List.of(new byte[0]), System.nanoTime() + TimeUnit.SECONDS.toNanos(60));
        events.message("penstock:m:jobs", "another's", 41, 77, SendOptions.NONE);
        log.submit(List.of(
                        new RetentionCommand.SetRetention(1, new Retention(0, 1, 0)), new RetentionCommand.Trim(1, 10)))
                .join();

        // when
        events.message("penstock:m:jobs", "one", 42, 77, SendOptions.NONE);
        postgres.outcome.complete(new Emitted(42, 0));
        reader.forEach(Runnable::run);

        // then
        assertThat(sent.orTimeout(40, TimeUnit.SECONDS).join().offsets()).containsExactly(1L);
    }

    @Test
    void shouldAnswerAfterASecondThoughTheLogDoesNotHaveIt() {
        queue();
        CompletableFuture<Sent> sent = send(1, 60_000);
        postgres.outcome.complete(new Emitted(42, 0));

        assertThat(sent.orTimeout(40, TimeUnit.SECONDS).join().offsets()).isEmpty();
    }

    private static ErrorCode refusal(CompletableFuture<Sent> sent) {
        try {
            sent.join();
        } catch (java.util.concurrent.CompletionException e) {
            if (e.getCause() instanceof Refused refused) {
                return refused.code();
            }
        }
        throw new AssertionError("expected a refusal");
    }

    @Test
    void shouldNotKnowTheOutcomeWhenTheTimeIsOver() {
        queue();

        assertThat(refusal(send(1, 600))).isEqualTo(ErrorCode.OUTCOME_UNKNOWN);
    }

    @Test
    void shouldPassOnWhyItWasNotSent() {
        queue();
        postgres.outcome.completeExceptionally(new Refused(ErrorCode.SOURCE_UNAVAILABLE, "down"));

        assertThat(refusal(send(1, 60_000))).isEqualTo(ErrorCode.SOURCE_UNAVAILABLE);
    }

    /** A message committed while no slot reads it would never arrive. */
    @Test
    void shouldNotSendIntoASourceThatIsNotRead() {
        queue();
        try (var view = log.openView()) {
            log.submit(List.of(new Command.StopSource(
                            1, view.source("main").orElseThrow().last(), "slot_missing", new byte[0])))
                    .join();
        }

        assertThat(refusal(send(1, 60_000))).isEqualTo(ErrorCode.SOURCE_UNAVAILABLE);
    }

    @Test
    void shouldSendOnALeaderToAQueueOnly() {
        groups.create("jobs", "main", new StartPosition.Latest(), GroupConfig.defaults())
                .join();
        assertThat(refusal(send(1, 60_000))).isEqualTo(ErrorCode.INVALID_REQUEST);
        assertThatThrownBy(() -> groups.update(
                                "jobs",
                                new GroupChange.Builder()
                                        .queue(QueueConfig.defaults())
                                        .build())
                        .join())
                .hasMessageContaining("cannot become one");
        log.lead(false);
        assertThat(refusal(send(1, 60_000))).isEqualTo(ErrorCode.NO_LEADER);
    }
}
