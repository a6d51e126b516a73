package dev.penstock.broker.features.deadletters;

import dev.penstock.base.alerts.Words;
import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.text.Offsets;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the dead truncates that would erase later rows at a consumer if they were redriven. A truncate passes only if the log shows that it would
 * not. It serves one look at the dead letters of one group, and blocks on the store.
 */
final class LateTruncates {

    /** The log after a truncate is read up to these bounds. */
    private static final int MAX_BATCHES = 10_000;

    private static final int MAX_EVENTS = 1_000_000;

    private static final Set<Action> WRITES = Set.of(Action.INSERT, Action.UPDATE, Action.READ);

    private final MachineView view;
    private final GroupState holder;

    /** @param holder the group that has the dead letters */
    LateTruncates(MachineView view, GroupState holder) {
        this.view = view;
        this.holder = holder;
    }

    /** Returns the refusal of a move task's dead letter. Without the name of a destination, it goes to the group in which it has failed. */
    Optional<Refused> refusalOfMove(DeadLetter letter, String destination) {
        return (destination.isEmpty() ? view.group(letter.origin()) : view.group(destination))
                .flatMap(to -> refusal(letter, to));
    }

    Optional<Refused> refusal(DeadLetter letter, GroupState to) {
        // A sink compares each redriven event with the log itself.
        ConsumerKind kind = ConsumerKind.ofConfig(to.config());
        boolean isOfARow = letter.order().key() != 0 && !letter.order().isBarrier();
        if (isOfARow || !kind.can(Ability.LEASE) || !kind.can(Ability.FILTER)) {
            return Optional.empty();
        }
        return LogBatch.read(view, letter.streamId(), letter.number())
                .filter(payload -> payload.columns().action(0) == Action.TRUNCATE && mayErase(letter, payload, to))
                .map(payload -> refused(letter, payload, to));
    }

    private boolean mayErase(DeadLetter letter, LogBatch truncate, GroupState to) {
        // With an order the truncate goes before all that the group has not read, and before the dead letters after it.
        boolean goesFirst = isOrdered(to) && letter.order().isBarrier();
        long end = goesFirst
                ? to.readPosition()
                : view.stream(to.streamId()).orElseThrow().end();
        Set<Long> waiting = goesFirst ? laterLetters(letter, to) : Set.of();
        long filterSince = view.past(to).filterSince();
        // A discard does not tell which of its events the group had delivered before.
        Optional<GroupFilter> filter = GroupFilter.ifReadable(to).map(GroupFilter::withoutDiscards);
        long at = letter.offset() + 1;
        for (int batches = 0; at < end && batches < MAX_BATCHES && at - letter.offset() < MAX_EVENTS; batches++) {
            LogBatch batch = LogBatch.read(view, to.streamId(), at).orElse(null);
            if (batch == null || filter.isEmpty()) {
                return true;
            }
            boolean[] wanted = filter.get().subjects(batch);
            for (; at < Math.min(end, batch.endOffset()); at++) {
                int i = Math.toIntExact(at - batch.baseOffset());
                if (writesRowOf(truncate, batch, i)
                        && !waiting.contains(at)
                        && (at < filterSince || filter.get().matches(wanted, batch, i))) {
                    return true;
                }
            }
        }
        return at < end;
    }

    /** Returns the offsets of the events that have become dead letters of the same group after this one. */
    private Set<Long> laterLetters(DeadLetter letter, GroupState to) {
        long from = letter.number() + 1;
        List<DeadLetter> passedOn = holder.id() == to.id()
                ? List.of()
                : view.deadLetters().redriven(holder, from, DeadLetterService.MAX_LOOKED);
        return Stream.concat(
                        view.deadLetters().kept(holder, from, DeadLetterService.MAX_LOOKED).stream(), passedOn.stream())
                .filter(later -> later.origin() == to.id() && !later.replayed())
                .map(DeadLetter::offset)
                .collect(Collectors.toSet());
    }

    /** A table is known by its name, and through a rename by its versions. */
    private static boolean writesRowOf(LogBatch truncate, LogBatch batch, int i) {
        if (!WRITES.contains(batch.columns().action(i))) {
            return false;
        }
        EventSubject table = subject(truncate, 0);
        EventSubject other = subject(batch, i);
        return (table.name().equals(other.name()) && table.schema().equals(other.schema()))
                || truncate.version(0)
                        .flatMap(own -> batch.version(i).filter(later -> later.tableId() == own.tableId()))
                        .isPresent();
    }

    private static EventSubject subject(LogBatch batch, int i) {
        return batch.header().subjects().get(batch.columns().subject(i));
    }

    private static boolean isOrdered(GroupState group) {
        return group.config().ordering() == GroupConfig.Ordering.KEY;
    }

    private Refused refused(DeadLetter letter, LogBatch truncate, GroupState to) {
        EventSubject subject = subject(truncate, 0);
        TableName table = new TableName(subject.schema(), subject.name());
        StreamState stream = view.stream(to.streamId()).orElseThrow();
        String repair = isOrdered(to) && letter.offset() >= stream.earliest()
                ? "deliver the truncate and the later changes of its table again with `penstock replay " + to.name()
                        + " --at " + Offsets.format(stream.shown(letter.offset())) + " --until "
                        + Offsets.format(stream.shown(letter.offset() + 1)) + " --changed-rows to_present`"
                : "empty that copy and run `penstock backfill start " + Words.tableArgument(table.exactText())
                        + " --source " + stream.name() + " --group " + to.name() + "`";
        // The dead letter of another group is an ordinary message where it has not failed.
        String drop = view.deadLetters().kept(holder, letter.number(), 1).contains(letter)
                ? "dead-letters purge " + holder.name() + " " + letter.number()
                : "groups discard " + holder.name() + " " + Offsets.format(stream.shown(letter.offset()));
        return new Refused(
                ErrorCode.REDRIVE_REFUSED,
                "this request has redriven nothing, because the dead letter " + letter.number() + " is a truncate of "
                        + TableName.text(subject.schema(), subject.name()) + ", which could erase rows that '"
                        + to.name()
                        + "' has got since. If its consumer keeps a copy of the table, " + repair
                        + ". In any case delete the truncate with `penstock " + drop
                        + "`, after which you can redrive the other dead letters");
    }
}
