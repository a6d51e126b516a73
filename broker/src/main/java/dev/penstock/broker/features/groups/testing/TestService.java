package dev.penstock.broker.features.groups.testing;

import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.GroupCommandExecutor;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.delivery.ItemOutcome;
import dev.penstock.broker.engine.delivery.ReceiveRequest;
import dev.penstock.broker.engine.delivery.ReceiveResult;
import dev.penstock.broker.engine.events.ResponseMemory;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.waits.AwaitedDocuments;
import dev.penstock.broker.features.groups.waits.GroupWaits;
import dev.penstock.broker.features.groups.waits.WaitCursor;
import dev.penstock.broker.features.sources.DatabaseThreads;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.DocumentState;
import dev.penstock.storage.model.GroupState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Begins a test, and hands the messages of a group to it one by one. What it remembers is only in memory, because a throw-away node is alone and
 * never restarts. Thread-safe, and never blocks its caller.
 */
public final class TestService implements AutoCloseable {

    private static final int THREADS = 4;

    /** A handler may stand at a breakpoint. */
    private static final long LEASE_MILLIS = TimeUnit.HOURS.toMillis(1);

    private static final long RECEIVE_MILLIS = 100;

    private static final String NO_COMMIT =
            "this test has committed no change that Penstock captures. Frameworks run a test in a transaction that"
                    + " they roll back, as Django's TestCase and Spring's @Transactional do: let it commit, in the database for which this node was started."
                    + " If no commit is what you expect, see docs/get-started/development.md#tests-must-commit";

    private final GroupService groups;
    private final GroupWaits waits;
    private final Builders builders;
    private final Reset reset;
    private final TableLooks looks = new TableLooks();
    private final DatabaseThreads threads = new DatabaseThreads("penstock-tests", THREADS);

    /** The end of each stream when the test began, by the stream's id. */
    private final Map<Integer, Long> begins = new ConcurrentHashMap<>();

    /** Where the present drain of each group ends. */
    private final Map<String, WaitCursor> drains = new ConcurrentHashMap<>();

    public TestService(GroupService groups, GroupWaits waits, CommandExecutor commands) {
        this.groups = groups;
        this.waits = waits;
        this.builders = new Builders(groups.appliedState(), commands);
        this.reset = new Reset(groups, waits, builders);
    }

    public TableLooks looks() {
        return looks;
    }

    /** Completes with the index in the log. */
    public CompletableFuture<Long> reset() {
        return threads.run(() -> {
            drains.clear();
            Deadline deadline = new Deadline();
            looks.await(deadline);
            looks.forgetLateTables();
            reset.run(deadline);
            try (MachineView view = groups.appliedState().openView()) {
                view.streams().forEach(stream -> begins.put(stream.id(), stream.end()));
                return view.appliedIndex();
            }
        });
    }

    /** Begins a drain of all that is committed or due now, and leases its first message if it has one. Failed messages skip their backoff. */
    public CompletableFuture<ReceiveResult> first(String group, boolean requiresCommit) {
        return threads.run(() -> {
            Deadline deadline = new Deadline();
            groups.retries().retryNow(group, OptionalLong.empty()).join();
            looks.await(deadline);
            builders.awaitRecovery(buildersOf(group), deadline);
            reset.awaitDeadLetters(deadline);
            ReceiveResult first = lease(group, Optional.empty(), deadline);
            if (requiresCommit && first.deliveries().isEmpty()) {
                refuseUsualMistakes(group);
            }
            return first;
        });
    }

    /** Acknowledges a message of a drain, and leases the next one if there is one. */
    public CompletableFuture<ReceiveResult> next(String group, String receipt) {
        return threads.run(() -> {
            WaitCursor end = drains.get(group);
            if (end == null
                    || !groups.ack(group, List.of(receipt)).join().results().equals(List.of(ItemOutcome.OK))) {
                throw new Refused(
                        ErrorCode.WAIT_FAILED,
                        "group '" + group
                                + "' was reset while its handler ran: tests that share a node must run one after the other");
            }
            return lease(group, Optional.of(end), new Deadline());
        });
    }

    private List<String> buildersOf(String group) {
        try (MachineView view = groups.appliedState().openView()) {
            return AwaitedDocuments.of(view, GroupCommandExecutor.named(view, group)).stream()
                    .map(DocumentState::name)
                    .toList();
        }
    }

    private ReceiveResult lease(String group, Optional<WaitCursor> known, Deadline deadline) {
        ReceiveRequest one = new ReceiveRequest(
                group, 1, RECEIVE_MILLIS, OptionalLong.of(LEASE_MILLIS), ResponseMemory.MAX_EVENT_BYTES);
        Optional<WaitCursor> end = known;
        while (true) {
            Optional<GroupWaits.TimedOut> left =
                    deadline.unhandled(waits.awaitStored(group, deadline.leftMillis(), end, true));
            if (left.isEmpty()) {
                return ReceiveResult.nothing(
                        groups.appliedState().appliedIndex(), groups.clock().getAsLong());
            }
            end = Optional.of(left.get().cursor());
            drains.put(group, left.get().cursor());
            ReceiveResult received = groups.receive(one).join();
            if (!received.deliveries().isEmpty()) {
                return received;
            }
            deadline.require(
                    "group '" + group + "' has not finished: " + left.get().reason());
        }
    }

    /** A test that expects no message would pass for the wrong reason. */
    private void refuseUsualMistakes(String name) {
        List<String> late = looks.lateTables();
        if (!late.isEmpty()) {
            throw new Refused(
                    ErrorCode.WAIT_FAILED,
                    "this test has created " + String.join(", ", late)
                            + " and written rows before these could be captured, so they have arrived with the action read:"
                            + " reset the node after you create the tables, or give it a superuser");
        }
        try (MachineView view = groups.appliedState().openView()) {
            GroupState group = GroupCommandExecutor.named(view, name);
            if (view.stream(group.streamId()).orElseThrow().end() <= begins.getOrDefault(group.streamId(), 0L)) {
                throw new Refused(ErrorCode.WAIT_FAILED, NO_COMMIT);
            }
            for (DocumentState timer : AwaitedDocuments.of(view, group)) {
                if (timer.progress().held().count() > 0) {
                    throw new Refused(
                            ErrorCode.WAIT_FAILED,
                            "the timer '" + timer.name()
                                    + "' holds back rows that are more overdue than its max_overdue: give them a more recent time."
                                    + " If that is what you expect, see docs/get-started/development.md#tests-must-commit");
                }
            }
        }
    }

    @Override
    public void close() {
        threads.close();
    }
}
