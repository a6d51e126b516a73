package dev.penstock.broker.features.deadletters;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandSubmitter;
import dev.penstock.broker.engine.planning.GroupEvent;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.broker.engine.planning.Removals;
import dev.penstock.broker.engine.planning.UnmatchedRows;
import dev.penstock.broker.engine.settings.RemovalField;
import dev.penstock.broker.engine.tasks.LeaderTask;
import dev.penstock.broker.engine.tasks.TaskSchedule;
import dev.penstock.expressions.FilterResult;
import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.command.DeadLetterCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BatchHeader;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.ReplayedOffset;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.table.ExhaustedTable.Exhausted;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves messages whose deliveries are exhausted to the dead letters: reads their events and proposes them in one
 * command with the end of the messages. Exhausted messages are in the state, so the next leader continues where this
 * one stopped; apply skips those that are not exhausted any more, so nothing is stored twice. Groups take turns. At
 * most one proposal is on its way. Runs on the scheduler's thread.
 */
public final class DeadLetterTask implements LeaderTask {

    private static final Logger LOG = LoggerFactory.getLogger(DeadLetterTask.class);

    private static final long PERIOD_MILLIS = 100;

    /** Event bytes in one proposal, as far as a lease entry would hold them; a larger event goes alone. */
    private static final int MAX_COMMAND_BYTES = 512 << 10;

    private static final int MAX_MESSAGES = 1_000;

    /**
     * Limits one run, as the task that ends leases uses the same thread: events may lie in as many batches as there
     * are.
     */
    private static final long MAX_READ_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

    /** Limits the rate, so that a group that fails on every message cannot occupy the log. */
    private static final long MAX_BYTES_PER_SECOND = 16L << 20;

    private static final long UNDECIDED_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final CommandSubmitter submitter;
    private final AppliedState state;
    private final ScheduledExecutorService scheduler;
    private final LargeEventTurn turn;
    private final long term;
    private final LongSupplier nanoTime;
    private final TaskSchedule schedule;
    private volatile boolean proposing;
    private volatile boolean closed;
    private volatile long notBeforeNanos;
    /** The next turn is of what comes behind it. Scheduler thread only. */
    private @Nullable Exhausted last;

    private boolean failed;

    public DeadLetterTask(
            CommandSubmitter submitter,
            AppliedState state,
            ScheduledExecutorService scheduler,
            LargeEventTurn turn,
            long term,
            LongSupplier nanoTime) {
        this.submitter = submitter;
        this.state = state;
        this.scheduler = scheduler;
        this.turn = turn;
        this.term = term;
        this.nanoTime = nanoTime;
        this.notBeforeNanos = nanoTime.getAsLong();
        this.schedule = new TaskSchedule(scheduler, state, PERIOD_MILLIS, () -> {
            tick();
            return last == null && !failed ? Long.MAX_VALUE : 0;
        });
    }

    @Override
    public void close() {
        closed = true;
        schedule.close();
    }

    @Override
    public void applied() {
        schedule.applied();
    }

    /** One run, also for tests without a scheduler. */
    public void tick() {
        turn.runUrgent(this::storeNext);
    }

    private void storeNext() {
        if (closed || proposing || nanoTime.getAsLong() - notBeforeNanos < 0) {
            return;
        }
        failed = false;
        try {
            DeadLetterCommand.DeadLetter command = next();
            if (command != null) {
                propose(command);
            }
        } catch (RuntimeException | VirtualMachineError e) {
            failed = true;
            // Exhausted messages would stay so for ever.
            LOG.error(
                    "Reading messages with exhausted deliveries failed; it is tried again in {} ms", PERIOD_MILLIS, e);
        }
    }

    private DeadLetterCommand.@Nullable DeadLetter next() {
        try (MachineView view = state.openView()) {
            Exhausted from = last;
            List<Exhausted> rows = from == null
                    ? view.deadLetters().exhausted(MAX_MESSAGES)
                    : view.deadLetters().exhaustedAfter(from, MAX_MESSAGES);
            if (rows.isEmpty() && from != null) {
                last = null;
                rows = view.deadLetters().exhausted(MAX_MESSAGES);
            }
            for (int i = 0; i < rows.size(); i++) {
                Exhausted first = rows.get(i);
                // Behind all that this generation may have: the next turn is of another one.
                last = new Exhausted(first.groupId(), first.generation(), Long.MAX_VALUE);
                GroupState group = view.group(first.groupId()).orElse(null);
                if (group != null && group.generation() == first.generation()) {
                    DeadLetterCommand.DeadLetter command = commandOf(view, group, rows.subList(i, rows.size()));
                    if (command != null) {
                        return command;
                    }
                }
            }
            return null;
        }
    }

    /** Picks the group's first rows. */
    private DeadLetterCommand.@Nullable DeadLetter commandOf(MachineView view, GroupState group, List<Exhausted> rows) {
        long until = nanoTime.getAsLong() + MAX_READ_NANOS;
        List<DeadLetterCommand.Dead> dead = new ArrayList<>();
        Optional<GroupFilter> filter = GroupFilter.ifReadable(group);
        Optional<Removals> removals = filter.flatMap(GroupFilter::removals);
        // A sink that keeps rows needs the old values after a redrive.
        Optional<UnmatchedRows> unmatched = filter.filter(
                        _ -> !RemovalField.of(group.config()).keepsRows())
                .flatMap(found -> UnmatchedRows.of(group.config(), found));
        LogBatch batch = null;
        int bytes = 0;
        for (Exhausted row : rows) {
            boolean ofGroup = row.groupId() == group.id() && row.generation() == group.generation();
            if (!ofGroup || (!dead.isEmpty() && nanoTime.getAsLong() - until >= 0)) {
                break;
            }
            long offset = ReplayedOffset.event(row.offset());
            if (batch == null || offset < batch.baseOffset() || offset >= batch.endOffset()) {
                batch = LogBatch.read(view, view.replays().streamOf(group, row.offset()), offset)
                        .orElse(null);
            }
            if (batch == null) {
                LOG.error(
                        "Offset {} of group '{}' cannot become a dead letter: its event is not stored any more",
                        row.offset(),
                        group.name());
                continue;
            }
            GroupEvent event = new GroupEvent(batch, Math.toIntExact(offset - batch.baseOffset()), offset);
            String reason = view.deadLetters().rejection(row).orElseGet(() -> reasonOfExpiry(filter, event));
            GroupEvent delivered = removals.map(found -> found.delivered(event)).orElse(event);
            byte[] payload = payload(unmatched
                    .filter(_ -> !reason.equals(DeadLetter.FILTER_FAILED))
                    .map(found -> found.hiddenIn(delivered))
                    .orElse(delivered));
            if (!dead.isEmpty() && bytes + payload.length > MAX_COMMAND_BYTES) {
                break;
            }
            dead.add(new DeadLetterCommand.Dead(row.offset(), reason, payload));
            bytes += payload.length;
        }
        return dead.isEmpty() ? null : new DeadLetterCommand.DeadLetter(group.id(), group.generation(), dead);
    }

    /** The last lease of a message can run out before it is rejected, because its leader has died. */
    private static String reasonOfExpiry(Optional<GroupFilter> filter, GroupEvent event) {
        boolean fails = filter.map(found -> found.evaluate(event.batch(), event.index()))
                .filter(result -> result.verdict() == FilterResult.Verdict.FAILED)
                .isPresent();
        return fails ? DeadLetter.FILTER_FAILED : DeadLetter.MAX_DELIVERIES;
    }

    /** The event as a batch of its own. It is stored as the group has got it, a removal as its delete, because a group with another filter may get it. */
    private static byte[] payload(GroupEvent event) {
        BatchHeader header = event.batch().header();
        EventBatch.Builder alone = new EventBatch.Builder(header.source(), header.database(), SourcePosition.ORIGIN);
        alone.add(event.batch().decoded().event(event.index()));
        return BatchCodec.encode(alone.build());
    }

    private void propose(DeadLetterCommand.DeadLetter command) {
        long bytes = command.messages().stream()
                .mapToLong(message -> message.batch().length)
                .sum();
        long began = nanoTime.getAsLong();
        proposing = true;
        CompletableFuture<CommandSubmitter.SubmitResult> response;
        try {
            // The way of appends: it takes an event of any size, and leases do not wait behind it.
            response = submitter.append(command, term);
        } catch (RuntimeException | VirtualMachineError e) {
            proposing = false;
            throw e;
        }
        CompletableFuture<?> unused = response.whenComplete((result, failure) -> {
            long nanosOfBytes = bytes * TimeUnit.SECONDS.toNanos(1) / MAX_BYTES_PER_SECOND;
            notBeforeNanos = failure == null ? began + nanosOfBytes : nanoTime.getAsLong() + UNDECIDED_PAUSE_NANOS;
            proposing = false;
            if (failure == null && !closed) {
                if (result.replies().get(0) instanceof Reply.Rejected rejected) {
                    LOG.info("Dead letters of group {} were refused: {}", command.groupId(), rejected.detail());
                }
                scheduler.execute(this::tick);
            }
        });
    }
}
