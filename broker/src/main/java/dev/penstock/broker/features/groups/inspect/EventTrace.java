package dev.penstock.broker.features.groups.inspect;

import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.events.EventRenderer;
import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.broker.engine.events.StreamScan;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.CompiledFilters;
import dev.penstock.broker.engine.planning.GroupEvent;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.broker.features.deadletters.Replays;
import dev.penstock.broker.features.groups.inspect.GroupInspection.Unsettled;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BlockedKey;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupPast;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.UnsettledMessage;
import java.time.Clock;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Traces one event: its position at the source and in the log, and its state in each group. On a ready leader only;
 * changes nothing. Thread-safe; reads block on the store: call it from the reader pool. Refusals are thrown as {@link
 * Refused}.
 */
public final class EventTrace {

    private static final int LETTERS_AT_ONCE = 1_000;

    /** State of an event in a group. Acknowledged messages leave no row: that state is inferred. */
    public enum Standing {
        /** Delivered, or reached before its time; see its message. */
        UNSETTLED,
        /** A dead letter: its deliveries are exhausted. */
        DEAD,
        /** Blocked by an earlier event of its key. */
        PARKED,
        /** At or beyond the read position. */
        AHEAD,
        /** The group's filter, as it is now, does not want it. */
        NOT_MATCHED,
        /** The group was created at an offset behind the event, or moved there by a seek. */
        BEFORE_START,
        /** Acknowledged, unless a {@link Doubt} names another possibility. */
        SETTLED,
        /** Not found within the bounds of one request, or read with another filter. */
        UNKNOWN
    }

    /**
     * @param message of an unsettled event; without the event itself
     * @param why the key of a blocked event is blocked
     * @param blockedBy the unsettled message at the root of the block
     * @param deadLetter of a dead or redriven event
     */
    public record InGroup(
            String group,
            Standing standing,
            Optional<Unsettled> message,
            Optional<BlockedReason> why,
            Optional<Unsettled> blockedBy,
            Optional<DeadLetter> deadLetter,
            Causes causes) {

        public InGroup(
                String group,
                Standing standing,
                Optional<Unsettled> message,
                Optional<BlockedReason> why,
                Optional<Unsettled> blockedBy,
                Optional<DeadLetter> deadLetter) {
            this(
                    group,
                    standing,
                    message,
                    why,
                    blockedBy,
                    deadLetter,
                    new Causes(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty()));
        }

        private static InGroup of(GroupState group, Standing standing) {
            return new InGroup(
                    group.name(), standing, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
        }

        private InGroup with(Causes known) {
            return new InGroup(group, standing, message, why, blockedBy, deadLetter, known);
        }
    }

    /**
     * @param mismatch only if the event is not matched
     * @param filterError why the group's expression fails on the event, which makes it a dead letter
     * @param lastError only of a dead letter, because a message has its own
     */
    public record Causes(
            Optional<Mismatch> mismatch,
            Optional<String> filterError,
            Optional<String> lastError,
            Optional<Doubt> doubt) {}

    /**
     * @param logIndex applied on this node at the time
     * @param wallMillis wall-clock time of this node, to which the rest of a lease is to be added
     * @param event without its JSON
     * @param batch the one that holds it
     * @param groups of its stream, in order of name
     */
    public record Trace(
            long logIndex,
            long wallMillis,
            RenderedEvent event,
            SourcePosition position,
            LogBatch batch,
            List<InGroup> groups) {
        public Trace {
            groups = List.copyOf(groups);
        }
    }

    private final LeaderView leader;
    private final AppliedState state;
    private final BatchCache batches;
    private final CompiledFilters filters;
    private final Clock wallClock;
    private final LongSupplier nanoTime;

    public EventTrace(
            LeaderView leader,
            AppliedState state,
            BatchCache batches,
            CompiledFilters filters,
            Clock wallClock,
            LongSupplier nanoTime) {
        this.leader = leader;
        this.state = state;
        this.batches = batches;
        this.filters = filters;
        this.wallClock = wallClock;
        this.nanoTime = nanoTime;
    }

    /**
     * @param event its id, as ULID or UUID, or its offset
     * @param wanted tests the names of the groups
     */
    public Trace of(String stream, String event, Predicate<String> wanted) {
        if (!leader.leadership().leads()) {
            throw Refused.notLeading();
        }
        TimeLimit time = new TimeLimit(nanoTime);
        try (StreamScan scan = StreamScan.open(state, stream, time::isOver)) {
            MachineView view = scan.view();
            GroupEvent found = scan.event(event);
            GroupVerdicts verdicts = new GroupVerdicts(found, filters, time);
            // All groups share the time, so those with the most dead letters to search come last.
            List<InGroup> groups = view.groups().stream()
                    .filter(group -> group.streamId() == scan.stream().id() && wanted.test(group.name()))
                    .sorted(Comparator.comparingLong(group -> group.deadLetters() + group.redriven()))
                    .map(group -> new Look(view, group, found, time).explained(verdicts.of(group)))
                    .sorted(Comparator.comparing(InGroup::group))
                    .toList();
            return new Trace(
                    view.appliedIndex(),
                    wallClock.millis(),
                    EventRenderer.metadata(found),
                    found.batch().columns().position(found.index()),
                    found.batch(),
                    groups);
        }
    }

    /** Finds the state in one group. For the life of one view. */
    private final class Look {
        private final MachineView view;
        private final GroupState group;
        private final long offset;
        private final LogBatch batch;
        private final InspectedLog log;

        Look(MachineView view, GroupState group, GroupEvent event, TimeLimit time) {
            this.view = view;
            this.group = group;
            this.offset = event.offset();
            this.batch = event.batch();
            this.log = new InspectedLog(view, group, batches, time);
        }

        /** @param verdict of the group's filter; empty if there was no time for it */
        InGroup explained(Optional<GroupVerdicts.Verdict> verdict) {
            Optional<Mismatch> mismatch = verdict.flatMap(GroupVerdicts.Verdict::mismatch);
            InGroup likely = stored().orElseGet(() ->
                    verdict.isPresent() ? inferred(mismatch.isEmpty()) : InGroup.of(group, Standing.UNKNOWN));
            Optional<Doubt> doubt = doubt(likely.standing());
            InGroup found =
                    doubt.equals(Optional.of(Doubt.FILTER_CHANGED)) ? InGroup.of(group, Standing.UNKNOWN) : likely;
            return found.with(new Causes(
                    mismatch.filter(known -> found.standing() == Standing.NOT_MATCHED),
                    verdict.flatMap(GroupVerdicts.Verdict::filterError),
                    found.deadLetter()
                            .filter(dead -> found.standing() == Standing.DEAD)
                            .flatMap(view.deadLetters()::lastError),
                    doubt));
        }

        private Optional<Doubt> doubt(Standing standing) {
            if (standing == Standing.BEFORE_START) {
                return Optional.of(Doubt.MOVED).filter(moved -> isAfterFirstStart());
            }
            if (standing != Standing.SETTLED && standing != Standing.NOT_MATCHED) {
                return Optional.empty();
            }
            GroupPast past = view.past(group);
            if (offset < past.filterSince() && batch.logIndex() <= group.planVersion()) {
                return Optional.of(Doubt.FILTER_CHANGED);
            }
            if (standing == Standing.NOT_MATCHED) {
                return Optional.empty();
            }
            if (past.mayHaveFailed(offset) || mayBeDiscarded()) {
                return Optional.of(Doubt.FAILURES);
            }
            if (offset < group.startOffset()) {
                return Optional.of(Doubt.CLIENTS_FILTER);
            }
            return Optional.of(Doubt.NEWER_VERSION)
                    .filter(newer -> group.config().mode() == GroupConfig.Mode.ROWS);
        }

        private boolean mayBeDiscarded() {
            return filters.of(group)
                    .filter(filter -> filter.discards().has(batch, (int) (offset - batch.baseOffset())))
                    .isPresent();
        }

        /** Returns whether the group had the event before it when it was created. */
        private boolean isAfterFirstStart() {
            return group.requestedStart() instanceof StartPosition.Latest
                    ? batch.wallMillis() > group.createdWallMillis()
                    : offset >= group.requestedStart().resolve(0, Long.MAX_VALUE);
        }

        /** A stream of Prisma Pulse acknowledges by a seek, so only its first start counts. */
        private boolean isBeforeStart() {
            return offset < group.startOffset()
                    && !(isAfterFirstStart() && ConsumerKind.of(view, group) == ConsumerKind.PULSE);
        }

        /** Returns the standing if the group's rows tell it without the filter. */
        private Optional<InGroup> stored() {
            return view.unsettled(group, offset)
                    .map(row -> unsettled(row, Optional.empty()))
                    .or(() -> group.deadLetters() + group.redriven() == 0 ? Optional.empty() : deadLetter())
                    .or(() ->
                            isBeforeStart() ? Optional.of(InGroup.of(group, Standing.BEFORE_START)) : Optional.empty());
        }

        private InGroup inferred(boolean matches) {
            if (!matches) {
                return InGroup.of(group, Standing.NOT_MATCHED);
            }
            InGroup unblocked = InGroup.of(group, offset >= group.readPosition() ? Standing.AHEAD : Standing.SETTLED);
            boolean mayWait = group.config().ordering() == GroupConfig.Ordering.KEY
                    && group.unsettledRows() + group.blocked() > 0
                    && offset >= view.lowWatermark(group);
            if (!mayWait) {
                return unblocked;
            }
            return log.isTimeOver()
                    ? InGroup.of(group, Standing.UNKNOWN)
                    : blocked().orElse(unblocked);
        }

        private InGroup unsettled(UnsettledMessage row, Optional<DeadLetter> deadLetter) {
            return new InGroup(
                    group.name(),
                    Standing.UNSETTLED,
                    Optional.of(seen(row)),
                    Optional.empty(),
                    Optional.empty(),
                    deadLetter);
        }

        private Unsettled seen(UnsettledMessage row) {
            OptionalLong remaining = GroupInspection.remaining(view, row, state.logTimeMillis());
            return new Unsettled(
                    row,
                    log.shown(row.offset()),
                    remaining,
                    log.metadata(row.offset()),
                    log.lastError(row),
                    log.isReplay(row));
        }

        private Optional<InGroup> deadLetter() {
            Optional<DeadLetter> kept = deadLetter(
                    from -> view.deadLetters().kept(group, from, LETTERS_AT_ONCE),
                    letter -> !Replays.haveSettled(view, group, letter));
            if (kept.isPresent()) {
                return Optional.of(new InGroup(
                        group.name(), Standing.DEAD, Optional.empty(), Optional.empty(), Optional.empty(), kept));
            }
            Optional<DeadLetter> back =
                    deadLetter(from -> view.deadLetters().redriven(group, from, LETTERS_AT_ONCE), letter -> true);
            Optional<InGroup> unsettled = back.flatMap(
                            deadLetter -> view.unsettled(group, RedrivenOffset.of(deadLetter.number())))
                    .map(row -> unsettled(row, back));
            return unsettled.isEmpty() && log.isTimeOver()
                    ? Optional.of(InGroup.of(group, Standing.UNKNOWN))
                    : unsettled;
        }

        private Optional<DeadLetter> deadLetter(LongFunction<List<DeadLetter>> pages, Predicate<DeadLetter> counts) {
            long from = 0;
            while (!log.isTimeOver()) {
                List<DeadLetter> page = pages.apply(from);
                for (DeadLetter deadLetter : page) {
                    if (deadLetter.offset() == offset && counts.test(deadLetter)) {
                        return Optional.of(deadLetter);
                    }
                    from = deadLetter.number() + 1;
                }
                if (page.size() < LETTERS_AT_ONCE) {
                    break;
                }
            }
            return Optional.empty();
        }

        private Optional<InGroup> blocked() {
            Collection<BlockedKey> all = log.waitingKeys(group, view.blocked(group));
            return new WaitingReasons(view, group, log, all)
                    .ofEvent(offset)
                    .filter(reason -> offset < group.readPosition() || reason.why() != BlockedReason.NOTHING)
                    .findFirst()
                    .map(reason -> new InGroup(
                            group.name(),
                            Standing.PARKED,
                            Optional.empty(),
                            Optional.of(reason.why()),
                            reason.root().map(this::seen),
                            Optional.empty()));
        }
    }
}
