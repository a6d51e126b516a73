package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.machine.QueueFixture.Sent;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig.Ordering;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.QueueConfig;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.SendOptions;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.UnclaimedMessages;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A queue gets the messages from before its creation, and keeps those that still fail at the end of its retention. */
class KeptJobsTest {

    private static final long FOUR_DAYS = TimeUnit.DAYS.toMillis(4);

    private final MachineFixture f = new MachineFixture();
    private long lsn = 100;

    @BeforeEach
    void upgrade() {
        f.apply(new Command.RaiseFeatureLevel(Feature.KEPT_JOBS.level()));
    }

    private void send(String... queues) {
        send(Stream.of(queues).map(queue -> Sent.of(queue, 0)).toArray(Sent[]::new));
    }

    /** Returns the places of the duplicates. */
    private List<Integer> send(Sent... messages) {
        lsn += 10;
        Reply.Appended appended =
                (Reply.Appended) f.apply(QueueFixture.append(f.source().last(), lsn, messages));
        try (MachineView view = f.machine.openView()) {
            return view.batchAt(1, appended.baseOffset()).orElseThrow().duplicates();
        }
    }

    private GroupState create(String name, Ordering ordering) {
        f.apply(QueueFixture.queue(name, ordering));
        return f.group(name);
    }

    private void delete(String name) {
        f.apply(new GroupCommand.DeleteGroup(f.group(name).id(), f.group(name).generation()));
    }

    private List<UnclaimedMessages> unclaimed() {
        try (MachineView view = f.machine.openView()) {
            return view.unclaimed(1);
        }
    }

    @Test
    void shouldBeginAQueueWithTheFirstMessageThatWasSentToIt() {
        send("other", "jobs", "line.fifo");
        send("jobs", "line");
        assertThat(unclaimed()).contains(new UnclaimedMessages("jobs", 1, 3, 2, f.wallMillis));

        assertThat(create("jobs", Ordering.NONE).readPosition()).isEqualTo(1);
        assertThat(create("line", Ordering.KEY).readPosition()).isEqualTo(2);
        assertThat(create("idle", Ordering.NONE).readPosition()).isEqualTo(5);

        assertThat(unclaimed()).extracting(UnclaimedMessages::queue).containsExactly("other");
        assertThat(((Reply.GroupCreated) f.apply(QueueFixture.queue("jobs", Ordering.NONE))).existed())
                .isTrue();
    }

    @Test
    void shouldGiveAQueueNothingOfItsEarlierLife() {
        send("jobs", "jobs.fifo");
        create("jobs", Ordering.KEY);
        send("jobs");
        delete("jobs");
        send("jobs");

        assertThat(create("jobs", Ordering.KEY).readPosition()).isEqualTo(3);
    }

    @Test
    void shouldNotDeleteAQueueWhileMessagesWaitForTheOtherFormOfItsName() {
        create("jobs", Ordering.NONE);
        send("jobs", "jobs.fifo");

        delete("jobs");

        assertThat(create("jobs.fifo", Ordering.KEY).readPosition()).isEqualTo(1);
        send("jobs");
        assertThat(unclaimed()).as("the queue jobs still exists").isEmpty();
        delete("jobs");
        send("jobs");
        assertThat(unclaimed()).extracting(UnclaimedMessages::queue).containsExactly("jobs");
    }

    @Test
    void shouldKeepFromTheDiskShareWhatAQueueCanStillGet() {
        f.apply(new RetentionCommand.SetRetentionWithShare(
                new RetentionCommand.SetRetention(1, Retention.UNLIMITED), 70));
        send("no name");
        send("jobs");

        f.apply(new RetentionCommand.TrimAcknowledged(1, 2, List.of()));

        GroupState queue = create("jobs", Ordering.NONE);
        assertThat(queue.readPosition()).isEqualTo(1);
        assertThat(queue.losses().atMost()).isZero();
    }

    /** Adds a source whose stream gets the queues, and has the number 2. */
    private void addSource(String database) {
        f.apply(new Command.RaiseFeatureLevel(Feature.SHARED_DATABASES.level()));
        f.apply(new Command.SourceIntent("other", database, "other", "pub"));
        f.apply(new Command.SourceReady(2, "7:99", 1, new Lsn(5)));
        f.apply(new GroupCommand.CreateGroup(
                "jobs",
                2,
                new StartPosition.Latest(),
                QueueFixture.queue("jobs", Ordering.KEY).config()));
        f.apply(new RetentionCommand.SetRetentionWithShare(
                new RetentionCommand.SetRetention(1, Retention.UNLIMITED), 70));
    }

    private long earliestAfterATrim() {
        return ((Reply.Trimmed) f.apply(new RetentionCommand.TrimAcknowledged(1, 1, List.of()))).earliest();
    }

    @Test
    void shouldNotKeepWhatAQueueGetsFromAnotherSourceOfTheDatabase() {
        addSource("shop");
        send("jobs.fifo");

        assertThat(earliestAfterATrim()).isEqualTo(1);
    }

    @Test
    void shouldKeepWhatIsSentToTheQueueOfAnotherDatabase() {
        addSource("crm");
        send("jobs.fifo");

        assertThat(earliestAfterATrim()).isZero();
    }

    @Test
    void shouldGiveAQueueThatMovesToAnotherSourceTheMessagesThatItHasNotHad() {
        addSource("shop");
        send("jobs.fifo");

        delete("jobs");

        assertThat(create("jobs", Ordering.KEY).readPosition()).isZero();
    }

    @Test
    void shouldCountAsLostWhatTheStreamHasDeletedBeforeTheQueueCame() {
        send("jobs", "jobs");
        f.apply(new RetentionCommand.SetRetention(1, new Retention(1_000, 0, 0)));
        f.stampMillis += 2_000;
        send("jobs");
        f.apply(new RetentionCommand.Trim(1, 10));

        GroupState queue = create("jobs", Ordering.NONE);

        assertThat(queue.readPosition()).isEqualTo(2);
        assertThat(queue.losses().atMost()).isEqualTo(2);
    }

    @Test
    void shouldFindDuplicatesBeforeAndAcrossTheCreation() {
        Sent ofAnotherGroup = new Sent("penstock:m:jobs", 7, SendOptions.NO_DELAY, 1234);

        assertThat(send(Sent.of("jobs", 7), Sent.of("jobs", 7), ofAnotherGroup)).containsExactly(1);
        create("jobs", Ordering.NONE);

        assertThat(send(Sent.of("jobs", 7))).containsExactly(0);
    }

    @Test
    void shouldKeepOneRowForInvalidNamesAndForThoseAboveTheLimit() {
        send(IntStream.range(0, UnclaimedMessages.MAX_QUEUES + 2)
                .mapToObj(i -> "q" + i)
                .toArray(String[]::new));
        send("no name", "");

        assertThat(unclaimed()).hasSize(UnclaimedMessages.MAX_QUEUES + 1);
        assertThat(unclaimed().getFirst().count()).isEqualTo(4);
    }

    @Test
    void shouldMakeDeadLettersOfTheFailedMessagesAtTheEndOfAChosenRetention() {
        // given: one message is ready, one is delayed and one is leased after a delivery, and one was never delivered
        create("jobs", Ordering.NONE);
        send("jobs", "jobs", "jobs", "jobs");
        List<LeaseRef> leases = f.grant("jobs", 3, 2 * FOUR_DAYS);
        f.nack("jobs", leases.subList(0, 1), 0);
        f.nack("jobs", leases.subList(1, 2), FOUR_DAYS + 1);
        f.stampMillis += FOUR_DAYS + 1;

        GroupState queue = f.group("jobs");
        f.apply(new RetentionCommand.TrimQueue(queue.id(), queue.generation(), queue.readPosition(), 4, 1));
        f.expire();
        f.nack("jobs", leases.subList(2, 3), 0);
        f.moveToDeadLetters("jobs", 0, 1, 2);

        assertThat(f.deadLetters("jobs"))
                .extracting(DeadLetter::reason)
                .hasSize(3)
                .containsOnly(DeadLetter.RETENTION);
        assertThat(f.group("jobs").losses().atMost()).isEqualTo(1);
        assertThat(f.group("jobs").unsettledRows()).isZero();
    }

    @Test
    void shouldMakeDeadLettersOfTheMessagesThatStillWaitAtTheEndOfTheRetention() {
        GroupState queue = create("jobs", Ordering.NONE);
        send("jobs", "jobs");
        List<LeaseRef> leases = f.grant("jobs", 2, 2 * FOUR_DAYS);

        for (LeaseRef lease : leases) {
            Command.Release release = new Command.Release(queue.id(), queue.generation(), List.of(lease));
            f.apply(new Command.RetryLater(release, FOUR_DAYS, "busy"));
            f.stampMillis += FOUR_DAYS;
        }
        f.apply(new RetentionCommand.TrimQueue(queue.id(), queue.generation(), 2, 2, 0));
        f.expire();
        f.moveToDeadLetters("jobs", 0, 1);

        assertThat(f.deadLetters("jobs"))
                .extracting(DeadLetter::reason)
                .containsExactly(DeadLetter.RETENTION, DeadLetter.RETENTION);
        assertThat(f.group("jobs").losses().atMost()).isZero();
    }

    @Test
    void shouldDeleteNothingWithoutAChosenRetentionAndStopRetryingAfterFourDays() {
        create("jobs", Ordering.NONE);
        QueueConfig unchosen = QueueConfig.defaults().withRetention(QueueConfig.NO_RETENTION);
        f.apply(f.update("jobs", new GroupChange.Builder().queue(unchosen).build()));
        send("jobs", "jobs");
        f.stampMillis += FOUR_DAYS - 1;
        f.nack("jobs", f.grant("jobs", 1, 1_000), 0);
        assertThat(f.group("jobs").ready()).isEqualTo(1);
        f.stampMillis += 1;

        GroupState queue = f.group("jobs");
        Reply trim = f.apply(new RetentionCommand.TrimQueue(queue.id(), queue.generation(), 1, 2, 1));
        f.nack("jobs", f.retry("jobs", 1_000, 0), 0);
        f.moveToDeadLetters("jobs", 0);

        assertThat(trim).isInstanceOf(Reply.Rejected.class);
        assertThat(f.deadLetters("jobs")).extracting(DeadLetter::reason).containsExactly(DeadLetter.RETENTION);
        assertThat(f.group("jobs").readPosition()).isEqualTo(1);
        assertThat(f.group("jobs").losses().atMost()).isZero();
    }
}
