package dev.penstock.broker.engine.tasks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.base.ports.CommandSubmitter.SubmitFailed;
import dev.penstock.base.ports.LocalLog;
import dev.penstock.base.ports.ScriptedSubmitter;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyPlan;
import dev.penstock.storage.model.StartPosition;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ExpiryTaskTest {

    private final LocalLog log = new LocalLog();
    private final ScriptedSubmitter submitter = new ScriptedSubmitter(log);
    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();

    @BeforeEach
    void leaseOneMessageThatIsOverdue() {
        Events events = Events.open(log);
        events.insert(Events.ORDERS, 1);
        log.submit(List.of(new GroupCommand.CreateGroup("g", 1, new StartPosition.Earliest(), GroupConfig.defaults())))
                .join();
        GroupState group = group();
        Reply granted = log.submit(List.of(new Command.Grant(
                        group.id(),
                        group.generation(),
                        group.planVersion(),
                        0,
                        1,
                        new long[] {0},
                        new long[0],
                        KeyPlan.NONE,
                        1)))
                .join()
                .replies()
                .get(0);
        assertThat(granted).isInstanceOf(Reply.Granted.class);
        log.advanceOnly(1_000);
    }

    @AfterEach
    void stop() {
        scheduler.shutdownNow();
    }

    private GroupState group() {
        try (MachineView view = log.openView()) {
            return view.group("g").orElseThrow();
        }
    }

    @Test
    void shouldTryAgainAfterASubmissionThatThrew() {
        // given
        submitter.breakDown();
        try (RepeatedProposal task = new RepeatedProposal(
                new ExpiryTask(), submitter, log, scheduler, log.leadership().term())) {
            assertThat(task).isNotNull();
            await().until(() -> submitter.calls() >= 2);

            // when
            submitter.repair();

            // then
            await().until(() -> group().leased() == 0);
        }
    }

    @Test
    void shouldTryAgainAfterARefusal() {
        // given
        submitter.refuse(SubmitFailed.Reason.OVERLOADED);
        try (RepeatedProposal task = new RepeatedProposal(
                new ExpiryTask(), submitter, log, scheduler, log.leadership().term())) {
            assertThat(task).isNotNull();
            await().until(() -> submitter.calls() >= 2);

            // when
            submitter.repair();

            // then
            await().until(() -> group().leased() == 0);
        }
    }
}
