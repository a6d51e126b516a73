package dev.penstock.broker.features.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.base.ports.CommandSubmitter.SubmitFailed;
import dev.penstock.base.ports.LocalLog;
import dev.penstock.base.ports.ScriptedSubmitter;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.tasks.RepeatedProposal;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.StartPosition;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

@Order(2)
class RetentionTaskTest {

    private final LocalLog log = new LocalLog();
    private final ScriptedSubmitter submitter = new ScriptedSubmitter(log);
    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();

    @BeforeEach
    void storeMoreBatchesThanOneTrimTakes() {
        Events events = Events.open(log);
        for (int i = 0; i < 450; i++) {
            events.insert(Events.ORDERS, 1);
        }
        log.submit(List.of(new RetentionCommand.SetRetention(1, new Retention(1_000, 0, 0))))
                .join();
    }

    @AfterEach
    void stop() {
        scheduler.shutdownNow();
    }

    private long earliest() {
        try (MachineView view = log.openView()) {
            return view.stream(1).orElseThrow().earliest();
        }
    }

    private RepeatedProposal start() {
        return new RepeatedProposal(
                new RetentionTask(), submitter, log, scheduler, log.leadership().term());
    }

    @Test
    void shouldTrimAllThatIsOverAgeOnceItIs() {
        try (RepeatedProposal task = start()) {
            assertThat(task).isNotNull();
            await().during(Duration.ofMillis(1_500)).until(() -> earliest() == 0 && submitter.calls() == 0);

            log.advanceOnly(1_000);

            await().until(() -> earliest() == 450);
            assertThat(submitter.calls()).isEqualTo(3);
        }
    }

    @Test
    void shouldRestUntilTheOldestBatchIsOverAge() {
        try (MachineView view = log.openView()) {
            assertThat(new RetentionTask().nextMillis(view)).isEqualTo(log.logTimeMillis() + 1_000);
        }

        log.submit(List.of(new RetentionCommand.SetRetention(1, new Retention(0, 1L << 40, 0))))
                .join();

        try (MachineView view = log.openView()) {
            assertThat(new RetentionTask().nextMillis(view)).isEqualTo(Long.MAX_VALUE);
        }
    }

    @Test
    void shouldTryAgainAfterASubmissionThatThrewAndAfterARefusal() {
        log.advanceOnly(1_000);
        submitter.breakDown();
        try (RepeatedProposal task = start()) {
            assertThat(task).isNotNull();
            await().until(() -> submitter.calls() >= 2);
            submitter.refuse(SubmitFailed.Reason.OVERLOADED);
            await().until(() -> submitter.calls() >= 4);

            submitter.repair();

            await().until(() -> earliest() == 450);
        }
    }

    @Test
    void shouldNotTrimAfterItsTerm() {
        log.advanceOnly(1_000);
        try (RepeatedProposal task = new RepeatedProposal(
                new RetentionTask(), submitter, log, scheduler, log.leadership().term() - 1)) {
            assertThat(task).isNotNull();
            await().until(() -> submitter.calls() >= 2);
        }
        assertThat(earliest()).isZero();
    }

    @Test
    void shouldSayOnceAMinuteWhatAGroupLost() {
        // given
        log.submit(List.of(new GroupCommand.CreateGroup(
                        "workers", 1, new StartPosition.Earliest(), GroupConfig.defaults())))
                .join();
        RetentionTask task = new RetentionTask();

        try (MachineView view = log.openView()) {
            int group = view.group("workers").orElseThrow().id();
            List<Reply> trimmed = List.of(new Reply.Trimmed(10, 1, List.of(new Reply.Overtaken(group, 20)), false));

            // when
            task.isThereMore(trimmed);
            assertThat(task.losses(view, 5)).singleElement().asString().contains("'workers': at most 20 messages lost");
            task.isThereMore(trimmed);
            task.isThereMore(trimmed);

            // then
            assertThat(task.losses(view, 59_000)).isEmpty();
            assertThat(task.losses(view, 60_005)).singleElement().asString().contains("at most 40 messages");
            assertThat(task.losses(view, 200_000)).isEmpty();
        }
    }
}
