package dev.penstock.broker.features.deadletters;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.base.ports.LocalLog;
import dev.penstock.base.ports.ScriptedSubmitter;
import dev.penstock.broker.engine.delivery.ReceiveRequest;
import dev.penstock.broker.engine.delivery.ReceiveResult;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.broker.features.deadletters.DeadLetterService.Page;
import dev.penstock.broker.features.deadletters.DeadLetterService.Query;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.ServedGroups;
import dev.penstock.storage.machine.Machine;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupConfig.Ordering;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StartPosition;
import java.util.OptionalLong;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Groups whose deliveries are exhausted, with the task that makes dead letters. */
final class DeadLetterFixture implements AutoCloseable {

    final LocalLog log;
    final ScriptedSubmitter submitter;
    final Events events;
    final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
    final GroupService groups;

    DeadLetterFixture() {
        log = new LocalLog(new Machine(LocalLog.emptyStore(Feature.LATEST_LEVEL)));
        submitter = new ScriptedSubmitter(log);
        events = Events.open(log);
        groups = ServedGroups.over(log, 1_000);
    }

    @Override
    public void close() {
        groups.close();
        scheduler.shutdownNow();
    }

    DeadLetterTask task() {
        return new DeadLetterTask(
                submitter,
                log,
                scheduler,
                new LargeEventTurn(),
                log.leadership().term(),
                System::nanoTime);
    }

    void create(String name, Ordering ordering, int maxDeliveries) {
        GroupConfig config = new GroupConfig.Builder()
                .maxDeliveries(maxDeliveries)
                .ordering(ordering)
                .build();
        groups.create(name, "main", new StartPosition.Earliest(), config).join();
    }

    ReceiveResult receive(String group, int max) {
        return groups.receive(new ReceiveRequest(group, max, 0, OptionalLong.empty(), 64 << 20))
                .orTimeout(40, TimeUnit.SECONDS)
                .join();
    }

    /** Receives with a visibility timeout of 0. */
    ReceiveResult receiveUnhidden(String group) {
        return groups.receive(new ReceiveRequest(group, 1, 0, OptionalLong.of(0), 64 << 20))
                .orTimeout(40, TimeUnit.SECONDS)
                .join();
    }

    void deadLettersGo(String from, String to) {
        groups.update(from, new GroupChange.Builder().deadLetterGroup(to).build())
                .join();
    }

    void fail(String group, int messages) {
        groups.nack(group, ServedGroups.receipts(receive(group, messages)), 0).join();
    }

    GroupState state(String group) {
        return groups.describe(group).group();
    }

    Page list(String group) {
        return groups.deadLetters().list(new Query(group, 0, 1_000, true));
    }

    void awaitDead(String group, long count) {
        await().until(() -> state(group).deadLetters() == count);
    }

    /** Runs the task until the group has so many dead letters. */
    void moveToDeadLetters(String group, long count) {
        try (DeadLetterTask task = task()) {
            assertThat(task).isNotNull();
            awaitDead(group, count);
        }
    }
}
