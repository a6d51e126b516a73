package dev.penstock.broker.features.groups.waits;

import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.GroupCommandExecutor;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.ports.SourceCommits;
import dev.penstock.broker.engine.events.StartLookup;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.CompiledFilters;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.features.groups.waits.WaitCursor.Stage;
import dev.penstock.sinks.types.settings.MigrationField;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.DocumentState;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.StreamState;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One wait, which each check takes through as many stages as it can. One thread. */
final class GroupWait {

    /** When a wait ends. */
    enum Goal {
        /** The group has finished its events, and none has failed. */
        FINISHED,
        /** None of its events is waiting or in flight. */
        PASSED,
        /** The log has its events, with the firings that are due. */
        DUE,
        /** The log has what the commits cause, whatever the time is. */
        CAUSED
    }

    private final String name;
    private final Goal goal;
    private final boolean ignoresFailures;
    private final Optional<Lsn> named;
    private final SourceCommits sources;
    private final StartLookup lookup;
    private final GroupWaits.Copies copies;
    private final Function<String, CompletableFuture<?>> confirm;
    private final UnfinishedEvents unfinished;
    private final CompiledFilters filters = new CompiledFilters();
    private @Nullable WaitCursor cursor;
    private @Nullable CompletableFuture<SourceCommits.End> asked;
    private @Nullable CompletableFuture<?> confirmation;

    /** Whether the confirmation had come before the present view was opened. */
    private boolean isConfirmed;

    private boolean wantsMigrations;
    private String whyUnanswered = "the database has not told the end of its WAL yet";

    GroupWait(
            String name,
            Optional<Lsn> named,
            Optional<WaitCursor> cursor,
            SourceCommits sources,
            BatchCache batches,
            Goal goal,
            GroupWaits.Copies copies,
            Function<String, CompletableFuture<?>> confirm) {
        this.confirm = confirm;
        this.copies = copies;
        this.goal = goal;
        this.ignoresFailures = goal != Goal.FINISHED;
        this.name = name;
        this.named = named;
        this.cursor = cursor.orElse(null);
        this.sources = sources;
        this.lookup = new StartLookup(batches);
        this.unfinished = new UnfinishedEvents(batches);
    }

    /** Returns the result that the wait has if its time is over now. Throws {@link Refused} if it can never finish. */
    GroupWaits.Result check(AppliedState state) {
        while (true) {
            StreamState stream;
            Optional<String> reason;
            WaitCursor before;
            isConfirmed = confirmation != null && confirmation.isDone();
            try (MachineView view = state.openView()) {
                GroupState group = GroupCommandExecutor.named(view, name);
                stream = view.stream(group.streamId()).orElseThrow();
                before = begun(view, group, stream);
                reason = checkLog(view, group, stream);
            }
            // The source is asked without an open view, so that the next view has all that the source has reported as
            // stored.
            if (before.stage() == Stage.DATABASE) {
                reason = askDatabase(stream);
            } else if (before.stage() == Stage.SOURCE) {
                reason = awaitSource(stream);
            }
            if (reason.isPresent()) {
                return new GroupWaits.TimedOut(reason.get(), cursor());
            }
            if (before.equals(cursor)) {
                return new GroupWaits.Finished(stream.shown(before.end()), before.standby() && named.isEmpty());
            }
        }
    }

    /** Returns whether the last check has reached a goal that needs no consumer. */
    boolean isStored() {
        return (goal == Goal.DUE || goal == Goal.CAUSED) && cursor().isStored() && !hasWork();
    }

    /** Returns whether the next check can get further without any change in the cluster. */
    boolean hasWork() {
        return unfinished.isSearching();
    }

    private WaitCursor cursor() {
        return Objects.requireNonNull(cursor);
    }

    private WaitCursor begun(MachineView view, GroupState group, StreamState stream) {
        if (cursor == null) {
            cursor = new WaitCursor(
                    group.id(),
                    Stage.BACKFILLS,
                    AwaitedBackfills.newest(view, group),
                    view.past(group).failedEnd(),
                    Lsn.ZERO,
                    false,
                    0,
                    goal != Goal.CAUSED
                                    && AwaitedDocuments.of(view, group).stream()
                                            .anyMatch(one -> one.definition().isTimer())
                            ? System.currentTimeMillis()
                            : 0);
        } else if (cursor.groupId() != group.id()) {
            throw new Refused(ErrorCode.UNKNOWN_GROUP, "group '" + name + "' was deleted during the wait");
        } else if (cursor.end() > stream.end()) {
            throw WaitCursor.invalid();
        }
        return cursor;
    }

    /** Returns what the stage waits for. Otherwise it moves the cursor, unless the wait is finished. */
    private Optional<String> checkLog(MachineView view, GroupState group, StreamState stream) {
        GroupFilter filter = filters.of(group)
                .orElseThrow(() -> new Refused(
                        ErrorCode.UPGRADE_UNFINISHED, "the leader is too old for the filter of group '" + name + "'"));
        wantsMigrations =
                filter.wants(Action.SCHEMA) || !AwaitedDocuments.of(view, group).isEmpty();
        WaitCursor at = cursor();
        return switch (at.stage()) {
            case BACKFILLS ->
                unless(
                        AwaitedBackfills.unfinished(view, group, filter, at.lastBackfill(), ignoresFailures),
                        () -> at.at(Stage.DATABASE, 0));
            case DATABASE, SOURCE -> Optional.empty();
            case OFFSET ->
                view.isFilling(stream)
                        ? Optional.of("the stream is still being filled from its archive")
                        : moveTo(at.at(
                                Stage.DOCUMENTS,
                                at.lsn().equals(Lsn.ZERO) ? stream.end() : lookup.afterLsn(view, stream, at.lsn())));
            case DOCUMENTS -> {
                List<DocumentState> documents = AwaitedDocuments.of(view, group);
                yield unless(
                        AwaitedDocuments.unfinished(documents, at),
                        () -> at.at(Stage.GROUP, documents.isEmpty() ? at.end() : stream.end()));
            }
            case GROUP, NEWER_VERSIONS -> {
                if (!ignoresFailures) {
                    FailedEvents.requireNone(view, group, at);
                }
                yield unless(
                        unfinished.first(view, group, filter, at.end()).or(() -> awaitCopy(view, group)),
                        () -> afterGroup(view, group, stream));
            }
        };
    }

    private Optional<String> awaitCopy(MachineView view, GroupState group) {
        if (!ignoresFailures && ConsumerKind.ofConfig(group.config()) == ConsumerKind.ARCHIVE) {
            return copies.awaited(view, group);
        }
        if (ignoresFailures || MigrationField.of(group.config()).isEmpty()) {
            return Optional.empty();
        }
        confirmation = confirmation == null ? confirm.apply(name) : confirmation;
        return isConfirmed
                ? copies.awaited(view, group)
                : Optional.of("the destination has not confirmed its position yet");
    }

    private Optional<String> askDatabase(StreamState stream) {
        if (asked == null) {
            if (!sources.hasSource(stream.name())) {
                return moveTo(cursor().forSource(Lsn.ZERO, false).at(Stage.OFFSET, 0));
            }
            asked = sources.end(stream.name(), wantsMigrations);
        }
        CompletableFuture<SourceCommits.End> answer = asked;
        if (answer.isDone()) {
            asked = null;
            try {
                SourceCommits.End end = answer.join();
                return moveTo(cursor().forSource(end.lsn().max(named.orElse(Lsn.ZERO)), end.standby()));
            } catch (CompletionException e) {
                whyUnanswered = String.valueOf(CommandExecutor.refusalOf(e).getMessage());
            }
        }
        return Optional.of(whyUnanswered);
    }

    private Optional<String> awaitSource(StreamState stream) {
        return unless(sources.whyBehind(stream.name(), cursor().lsn()), () -> cursor().at(Stage.OFFSET, 0));
    }

    private WaitCursor afterGroup(MachineView view, GroupState group, StreamState stream) {
        WaitCursor at = cursor();
        // The group has all rows only after a backfill that has replaced an awaited one.
        if (AwaitedBackfills.continueAfter(view, group, at.lastBackfill())) {
            return at.forBackfillsUpTo(AwaitedBackfills.newest(view, group));
        }
        // The mode rows passes over a version of a row when the log has a newer one, which then takes its place.
        return at.stage() == Stage.GROUP && group.config().mode() == GroupConfig.Mode.ROWS
                ? at.at(
                        Stage.NEWER_VERSIONS,
                        Math.max(at.end(), Math.min(stream.end(), group.config().endOffset())))
                : at;
    }

    private Optional<String> unless(Optional<String> reason, Supplier<WaitCursor> next) {
        return reason.or(() -> moveTo(next.get()));
    }

    private Optional<String> moveTo(WaitCursor next) {
        cursor = next;
        return Optional.empty();
    }
}
