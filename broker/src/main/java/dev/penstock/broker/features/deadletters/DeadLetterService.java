package dev.penstock.broker.features.deadletters;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.GroupCommandExecutor;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.ports.Readers;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.events.EventRenderer;
import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.broker.engine.events.ResponseMemory;
import dev.penstock.broker.engine.planning.GroupEvent;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.expressions.FilterResult;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.DeadLetterCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.MoveTask;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Lists, redrives and drops the dead letters of a group, on a ready leader only. Each call does a bounded piece of work
 * and returns where to continue, so that callers can pace and repeat it; dead letters that are gone are skipped.
 * Thread-safe; reads on the executor given, {@link #list} on the caller's.
 */
public final class DeadLetterService {

    /** Dead letters in one page. */
    public static final int MAX_LISTED = 1_000;

    /** Dead letters that one call redrives or drops. */
    public static final int MAX_CHANGED = 10_000;

    /** Bounds the work of one command. */
    static final int MAX_PER_COMMAND = 1_000;

    /** Dead letters read for one command or search, of which few may match. */
    static final int MAX_LOOKED = 10_000;

    /** Time on a reader thread, about. */
    private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int ROWS_AT_ONCE = 200;

    private static final Set<Action> WITHOUT_ROWS = Set.of(Action.MESSAGE, Action.GAP, Action.SCHEMA);

    /**
     * @param from the first number wanted
     * @param limit 1 to {@link #MAX_LISTED}
     * @param events with their JSON
     * @param newestFirst by falling numbers
     * @param undecided also with the JSON of events on which the filter has failed, which may be rows of others
     */
    public record Query(String group, long from, int limit, boolean events, boolean newestFirst, boolean undecided) {

        public Query(String group, long from, int limit, boolean events) {
            this(group, from, limit, events, false, false);
        }
    }

    /** @param event without JSON unless that was asked for */
    public record Listed(DeadLetter deadLetter, RenderedEvent event, Optional<String> lastError) {}

    /**
     * In order of their numbers.
     *
     * @param next what to ask for next; empty at the end
     */
    public record Page(long logIndex, List<Listed> deadLetters, OptionalLong next) {
        public Page {
            deadLetters = List.copyOf(deadLetters);
        }
    }

    /**
     * Selects dead letters.
     *
     * @param filter tables, actions and expression; an event on which the expression fails is not among them
     * @param numbers only these, if not empty
     * @param from no lower number
     * @param max 1 to {@link #MAX_CHANGED}
     * @param diedUntil none that died later. A number would be no bound, because a redriven message keeps its number when it dies again.
     */
    public record Selection(
            String group, EventFilter filter, List<Long> numbers, long from, int max, Instant diedUntil) {
        public Selection {
            numbers = List.copyOf(numbers);
        }

        public Selection(String group, EventFilter filter, List<Long> numbers, long from, int max) {
            this(group, filter, numbers, from, max, Instant.MAX);
        }
    }

    /** @param lastDiedAt as a bound, it selects none that has died since the count; empty if there is no dead letter */
    public record Total(long count, Optional<Instant> lastDiedAt) {}

    /**
     * @param changed how many were redriven or dropped
     * @param looked how many were read
     * @param next where to continue; empty if all were read
     */
    public record Changed(
            long logIndex, int changed, int looked, OptionalLong next, LateChanges late, List<String> warnings) {

        public Changed(long logIndex, int changed, int looked, OptionalLong next, LateChanges late) {
            this(logIndex, changed, looked, next, late, List.of());
        }
    }

    private final GroupCommandExecutor commands;
    private final LeaderView leader;
    private final AppliedState state;
    private final Readers readers;
    private final LongSupplier nanoTime;

    public DeadLetterService(
            GroupCommandExecutor commands,
            LeaderView leader,
            AppliedState state,
            Readers readers,
            LongSupplier nanoTime) {
        this.commands = commands;
        this.leader = leader;
        this.state = state;
        this.readers = readers;
        this.nanoTime = nanoTime;
    }

    /** Blocks on the store. */
    public Page list(Query query) {
        return list(query, query.limit(), listed -> true);
    }

    /** Lists those that are wanted, among a bounded number. So a page can be empty without being the last. Blocks on the store. */
    public Page search(Query query, Predicate<Listed> wanted) {
        return list(query, MAX_LOOKED, wanted);
    }

    /**
     * Counts the dead letters. Among millions, the time may run out before it finds one that has died again after the one with the
     * highest number. The bound then spares that one. Blocks on the store.
     */
    public Total total(String name) {
        long until = nanoTime.getAsLong() + MAX_NANOS;
        try (MachineView view = openView()) {
            GroupState group = GroupCommandExecutor.named(view, name);
            List<DeadLetter> rows = NewestDeadLetters.read(view, group, Long.MAX_VALUE, 1);
            if (rows.isEmpty()) {
                return new Total(0, Optional.empty());
            }
            long last = rows.getFirst().deadLetteredWallMillis();
            rows = view.deadLetters().kept(group, 0, MAX_LISTED);
            while (!rows.isEmpty() && !isOver(until)) {
                for (DeadLetter deadLetter : rows) {
                    last = Math.max(last, deadLetter.deadLetteredWallMillis());
                }
                rows = view.deadLetters().kept(group, rows.getLast().number() + 1, MAX_LISTED);
            }
            return new Total(group.deadLetters(), Optional.of(Instant.ofEpochMilli(last)));
        }
    }

    private Page list(Query query, int maxLooked, Predicate<Listed> wanted) {
        long until = nanoTime.getAsLong() + MAX_NANOS;
        try (MachineView view = openView()) {
            GroupState group = GroupCommandExecutor.named(view, query.group());
            EventRenderer renderer = EventRenderer.forGroup(view, group);
            List<Listed> listed = new ArrayList<>();
            long bytes = 0;
            int looked = 0;
            List<DeadLetter> found = query.newestFirst()
                    ? NewestDeadLetters.read(view, group, query.from(), maxLooked + 1)
                    : view.deadLetters().kept(group, query.from(), maxLooked + 1);
            for (DeadLetter deadLetter : found) {
                boolean full = listed.size() == query.limit() || looked == maxLooked;
                if (full || (looked > 0 && (bytes > ResponseMemory.MAX_EVENT_BYTES || isOver(until)))) {
                    return new Page(view.appliedIndex(), listed, OptionalLong.of(deadLetter.number()));
                }
                GroupEvent event = event(view, deadLetter);
                boolean isShown = query.undecided() || !deadLetter.reason().equals(DeadLetter.FILTER_FAILED);
                RenderedEvent rendered =
                        query.events() && isShown ? renderer.renderOrMetadata(event) : EventRenderer.metadata(event);
                Listed one = new Listed(deadLetter, rendered, view.deadLetters().lastError(deadLetter));
                looked++;
                if (!wanted.test(one)) {
                    continue;
                }
                bytes += rendered.bytes();
                if (!listed.isEmpty() && bytes > ResponseMemory.MAX_EVENT_BYTES) {
                    return new Page(view.appliedIndex(), listed, OptionalLong.of(deadLetter.number()));
                }
                listed.add(one);
            }
            return new Page(view.appliedIndex(), listed, OptionalLong.empty());
        }
    }

    /**
     * Starts a task that moves dead letters: those that the group keeps, and those it has from other groups that are
     * not in flight. A leader task does the work. Empty if another task of the group runs. It is refused if one of the first dead letters is
     * a {@linkplain LateTruncates late truncate}, and leaves a later such one where it is.
     *
     * @param destination another group of the same stream; empty = each to the group whose deliveries it
     *     exhausted
     * @param perSecond at most so many; 0 = unlimited
     */
    public CompletableFuture<Optional<MoveTask>> startMove(String group, Optional<String> destination, int perSecond) {
        return readers.read(() -> checkedMove(group, destination.orElse(""), perSecond))
                .thenCompose(start -> commands.execute(start, (index, reply) -> taskOf(reply)));
    }

    private Command checkedMove(String name, String destination, int perSecond) {
        long until = nanoTime.getAsLong() + MAX_NANOS;
        try (MachineView view = openView()) {
            GroupState group = GroupCommandExecutor.named(view, name);
            LateTruncates late = new LateTruncates(view, group);
            Optional<Refused> refusal = Stream.concat(
                            view.deadLetters().kept(group, 0, MAX_LOOKED).stream(),
                            view.deadLetters().redriven(group, 0, MAX_LOOKED).stream()
                                    .filter(letter -> letter.origin() != group.id()))
                    .takeWhile(_ -> !isOver(until))
                    .flatMap(letter -> late.refusalOfMove(letter, destination).stream())
                    .findFirst();
            if (refusal.isPresent()) {
                throw refusal.get();
            }
            return new DeadLetterCommand.StartMove(group.id(), destination, perSecond);
        }
    }

    /** Empty if it does not run. */
    public CompletableFuture<Optional<MoveTask>> cancelMove(int groupId, long task) {
        return commands.execute(new DeadLetterCommand.CancelMove(groupId, task), (index, reply) -> taskOf(reply));
    }

    private static Optional<MoveTask> taskOf(Reply reply) {
        return reply instanceof Reply.Rejected rejected && rejected.reason() == Reply.Rejection.NOT_AVAILABLE
                ? Optional.empty()
                : Optional.of(
                        CommandExecutor.expect(Reply.MoveChanged.class, reply).task());
    }

    /** The running task and some finished ones, the newest first. Blocks on the store. */
    public List<MoveTask> moves(String group) {
        try (MachineView view = openView()) {
            return view.deadLetters().moves(GroupCommandExecutor.named(view, group));
        }
    }

    /**
     * Makes dead letters available again, as if never delivered. A call that meets a {@linkplain LateTruncates late truncate} is refused and changes
     * nothing. If it has changed something before, it ends early instead, so that the next call is refused.
     */
    public CompletableFuture<Changed> redrive(Selection selection) {
        return redrive(selection, LateChanges.NONE);
    }

    /** @param earlier what the earlier calls of the same redrive have sent, which the warning covers too */
    public CompletableFuture<Changed> redrive(Selection selection, LateChanges earlier) {
        return change(selection, Change.REDRIVE).thenApply(done -> warned(selection.group(), done, earlier));
    }

    /** Adds the warning for this call of a redrive and the earlier ones. */
    public Changed warned(String name, Changed done, LateChanges earlier) {
        LateChanges late = done.late().and(earlier);
        // The redrive is done, so a node that has ceased to lead still responds.
        try (MachineView view = state.openView()) {
            List<String> warnings =
                    view.group(name).map(group -> late.warnings(view, group)).orElse(List.of());
            return new Changed(done.logIndex(), done.changed(), done.looked(), done.next(), late, warnings);
        }
    }

    public CompletableFuture<Changed> drop(Selection selection) {
        return change(selection, Change.DROP);
    }

    private enum Change {
        REDRIVE,
        DROP;

        Command of(int groupId, long[] deadLetters) {
            return this == REDRIVE
                    ? new DeadLetterCommand.Redrive(groupId, groupId, deadLetters)
                    : new DeadLetterCommand.DropDeadLetters(groupId, deadLetters);
        }
    }

    private CompletableFuture<Changed> change(Selection selection, Change change) {
        GroupFilter filter;
        try {
            filter = GroupFilter.amongDelivered(selection.filter());
        } catch (IllegalArgumentException e) {
            return CompletableFuture.failedFuture(
                    new Refused(ErrorCode.INVALID_REQUEST, String.valueOf(e.getMessage())));
        }
        Changed nothing = new Changed(0, 0, 0, OptionalLong.of(selection.from()), LateChanges.NONE);
        return goOn(selection, filter, change, nothing, nanoTime.getAsLong() + MAX_NANOS);
    }

    /** Submits command by command, until nothing or enough is done. */
    private CompletableFuture<Changed> goOn(
            Selection selection, GroupFilter filter, Change change, Changed done, long untilNanos) {
        return readers.read(() -> pick(selection, filter, change, done)).thenCompose(picked -> {
            if (picked.deadLetters.length == 0) {
                return CompletableFuture.completedFuture(new Changed(
                        picked.logIndex, done.changed(), done.looked() + picked.looked, picked.next, done.late()));
            }
            return commands.execute(change.of(picked.groupId, picked.deadLetters), (index, reply) -> {
                        int count = CommandExecutor.expect(Reply.DeadLettersChanged.class, reply)
                                .count();
                        return new Changed(
                                index,
                                done.changed() + count,
                                done.looked() + picked.looked,
                                picked.next,
                                done.late().and(picked.late));
                    })
                    .thenCompose(now -> now.next().isEmpty() || now.changed() >= selection.max() || isOver(untilNanos)
                            ? CompletableFuture.completedFuture(now)
                            : goOn(selection, filter, change, now, untilNanos));
        });
    }

    /** @param next where to continue; empty if all were read */
    private record Picked(
            long logIndex, int groupId, long[] deadLetters, int looked, OptionalLong next, LateChanges late) {}

    private Picked pick(Selection selection, GroupFilter filter, Change change, Changed done) {
        long until = nanoTime.getAsLong() + MAX_NANOS;
        int max = Math.min(MAX_PER_COMMAND, selection.max() - done.changed());
        try (MachineView view = openView()) {
            GroupState group = GroupCommandExecutor.named(view, selection.group());
            Picking picking = new Picking(view, group, filter, change, selection.diedUntil(), max, until);
            OptionalLong next = selection.numbers().isEmpty()
                    ? picking.from(done.next().orElse(selection.from()))
                    : picking.of(selection.numbers(), done.next().orElse(selection.from()));
            if (picking.refusal.isPresent()) {
                if (done.changed() == 0) {
                    throw picking.refusal.get();
                }
                return new Picked(view.appliedIndex(), group.id(), new long[0], 0, done.next(), LateChanges.NONE);
            }
            long[] deadLetters =
                    picking.deadLetters.stream().mapToLong(Long::longValue).toArray();
            return new Picked(view.appliedIndex(), group.id(), deadLetters, picking.looked, next, picking.late);
        }
    }

    /** Picks the dead letters for one command. One thread. */
    private final class Picking {
        private final MachineView view;
        private final GroupState group;
        private final GroupFilter filter;
        private final Change change;
        private final Instant diedUntil;
        private final int max;
        private final long untilNanos;
        private final List<Long> deadLetters = new ArrayList<>();
        private int looked;
        private LateChanges late = LateChanges.NONE;
        private Optional<Refused> refusal = Optional.empty();

        Picking(
                MachineView view,
                GroupState group,
                GroupFilter filter,
                Change change,
                Instant diedUntil,
                int max,
                long untilNanos) {
            this.change = change;
            this.view = view;
            this.group = group;
            this.filter = filter;
            this.diedUntil = diedUntil;
            this.max = max;
            this.untilNanos = untilNanos;
        }

        OptionalLong from(long first) {
            long at = first;
            while (true) {
                List<DeadLetter> rows = view.deadLetters().kept(group, at, ROWS_AT_ONCE);
                for (DeadLetter deadLetter : rows) {
                    if (isEnough()) {
                        return OptionalLong.of(deadLetter.number());
                    }
                    look(deadLetter);
                    at = deadLetter.number() + 1;
                }
                if (rows.size() < ROWS_AT_ONCE) {
                    return OptionalLong.empty();
                }
            }
        }

        OptionalLong of(List<Long> numbers, long first) {
            for (long number : numbers.stream().distinct().sorted().toList()) {
                if (number >= first) {
                    if (isEnough()) {
                        return OptionalLong.of(number);
                    }
                    view.deadLetters().kept(group, number, 1).stream()
                            .filter(deadLetter -> deadLetter.number() == number)
                            .forEach(this::look);
                }
            }
            return OptionalLong.empty();
        }

        private boolean isEnough() {
            return refusal.isPresent()
                    || deadLetters.size() >= max
                    || looked >= MAX_LOOKED
                    || (looked > 0 && isOver(untilNanos));
        }

        private void look(DeadLetter deadLetter) {
            looked++;
            if (Instant.ofEpochMilli(deadLetter.deadLetteredWallMillis()).isAfter(diedUntil)) {
                return;
            }
            GroupEvent event = event(view, deadLetter);
            // ReplayedLetterTask deletes a settled one in a moment.
            if (matches(event) && !Replays.haveSettled(view, group, deadLetter)) {
                deadLetters.add(deadLetter.number());
                if (change == Change.REDRIVE) {
                    refusal = new LateTruncates(view, group).refusal(deadLetter, group);
                    if (!WITHOUT_ROWS.contains(event.batch().columns().action(event.index()))) {
                        long shown = view.numbering(group.streamId()).shown(deadLetter.offset());
                        late = late.and(new LateChanges(shown, shown + 1));
                    }
                }
            }
        }

        private boolean matches(GroupEvent event) {
            LogBatch batch = event.batch();
            return filter.subjects(batch)[batch.columns().subject(event.index())]
                    && filter.wants(batch, event.index())
                    && filter.evaluate(batch, event.index()).verdict() == FilterResult.Verdict.MATCHES;
        }
    }

    private static GroupEvent event(MachineView view, DeadLetter deadLetter) {
        return LogBatch.read(view, deadLetter.streamId(), deadLetter.number())
                .map(batch -> new GroupEvent(batch, 0, deadLetter.offset(), Optional.of(deadLetter)))
                .orElseThrow(
                        () -> new IllegalStateException("expected the payload of dead letter " + deadLetter.number()));
    }

    private boolean isOver(long untilNanos) {
        return nanoTime.getAsLong() - untilNanos >= 0;
    }

    private MachineView openView() {
        if (!leader.leadership().leads()) {
            throw Refused.notLeading();
        }
        return state.openView();
    }
}
