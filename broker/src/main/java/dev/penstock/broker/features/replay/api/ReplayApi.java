package dev.penstock.broker.features.replay.api;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.replay.ReplayService;
import dev.penstock.broker.features.streams.api.FilterMembers;
import dev.penstock.broker.features.streams.api.StartPositions;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Default;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Api;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.GroupNames.GroupPath;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Route.Repeat;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.ReplayOutcomes;
import dev.penstock.storage.model.StartPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The routes that give a group a range of events again. Thread-safe. */
public record ReplayApi(ReplayService replays, GroupService groups, ReaderPool readers) {

    private static final Api API =
            new Api("replays", "A group gets a range of events again, beside its live messages.");
    private static final String ALL = "/v1/groups/{group}/replays";

    /** A plan reads the range and all that follows it. */
    private static final long PLAN_MILLIS = Duration.ofMinutes(30).toMillis();

    record NewReplay(
            @Doc("The first event.") @As(StartPositions.class)
            StartPosition start,

            @Doc("The range has only the events before this position.") @Default("latest") @As(StartPositions.class)
            StartPosition until,

            @Doc("Repeats only those of the group's events in the range that this filter selects too.")
            @As(FilterMembers.class)
            Optional<EventFilter> filter,

            @Doc("The name of an archive sink. By default the stream's archive serves what the log has lost.")
            @As(GroupNames.OfGroup.class)
            Optional<String> archive,

            @Doc(
                    "It is required if rows of the range have changed since. `range_only` repeats the range and nothing else, and `to_present` also the later changes of these rows.")
            Optional<ReplayService.ChangedRows> changedRows,

            @Doc("Counts the events and the changed rows, and changes nothing.") @Default("false")
            boolean dryRun) {}

    record ReplayPath(
            @As(GroupNames.OfGroup.class) String group,
            @Doc("The `id` of the replay.") long replay) {}

    record Replay(
            @Safe @Doc("A dry run has none.") Optional<Long> id,

            @Safe
            @Doc("A dry run is `planned`. A replay is `filling` while its events are read from an archive, or counted.")
            ReplayService.State state,

            @Safe @Doc("The first offset.") @As(Codecs.Offset.class)
            long start,

            @Safe @Doc("The offset after the range.") @As(Codecs.Offset.class)
            long until,

            @Safe @Doc("The number of events in the range that the group's filter and that of the request select.")
            long events,

            @Safe @Doc("The number of rows of the range that had a later change when the replay began.")
            long changedRows,

            @Safe
            @Doc(
                    "Whether `changed_rows` is only a lower bound, because `range_only` does not read the later changes that retention has deleted.")
            boolean changedRowsPartial,

            @Safe @Doc("Whether it also repeats these later changes, so that `sent` can exceed `events`.")
            boolean toPresent,

            @Safe @Doc("The number of messages that the group has got.")
            long sent,

            @Safe
            @Doc(
                    "Those of them that are acknowledged, dead letters or discarded. A replay is `done` when all are settled.")
            long settled,

            @Safe
            @Doc(
                    "The settled messages that a consumer has acknowledged. A replay that began below feature level 12 lacks this count and the next two.")
            Optional<Long> acknowledged,

            @Safe @Doc("Those that have become dead letters.")
            Optional<Long> deadLetters,

            @Safe @Doc("Those that an operator has discarded, or that a changed filter has excluded.")
            Optional<Long> discarded,

            @Safe Optional<Instant> startedAt,

            @Safe @Doc("Why it has failed, or why it gets no further with the archive.") @Nullable
            Failure failure,

            @Safe
            @Doc("Sentences about rows that it can have left in old states, with the command that corrects them.")
            @JsonInclude(NON_EMPTY)
            List<String> warnings) {

        static Replay of(ReplayService.Description replay) {
            Optional<Long> id = replay.id().stream().boxed().findFirst();
            return new Replay(
                    id,
                    replay.state(),
                    replay.start(),
                    replay.until(),
                    replay.events(),
                    replay.changedRows(),
                    replay.changedRowsPartial(),
                    replay.way() == ReplayService.ChangedRows.TO_PRESENT,
                    replay.sent(),
                    replay.settled(),
                    replay.outcomes().map(outcomes -> replay.settled() - outcomes.unacknowledged()),
                    replay.outcomes().map(ReplayOutcomes::deadLetters),
                    replay.outcomes().map(ReplayOutcomes::discarded),
                    id.map(_ -> Instant.ofEpochMilli(replay.startedWallMillis())),
                    replay.failure().orElse(null),
                    replay.warnings());
        }
    }

    record Replays(@Safe List<Replay> replays) {}

    public List<Route> routes() {
        return List.of(
                API.post(ALL, Access.admin())
                        .named("replayRange", """
                                Give a group or a webhook a range of events again. It does not move. A repeated \
                                request returns the replay while it runs, and begins another one after its end.""")
                        .parameters(GroupPath.class)
                        .body(NewReplay.class)
                        .returns(202, Replay.class, "The replay has begun, or the same one is running.")
                        .returns(200, Replay.class, "The result of a dry run.")
                        .fails(
                                ErrorCode.UNKNOWN_GROUP,
                                ErrorCode.GROUP_CHANGED,
                                ErrorCode.ROWS_CHANGED,
                                ErrorCode.REPLAY_REFUSED,
                                ErrorCode.FILL_REFUSED,
                                ErrorCode.OFFSET_OUT_OF_RANGE,
                                ErrorCode.OFFSET_TRIMMED,
                                ErrorCode.OFFSET_ABANDONED,
                                ErrorCode.SOURCE_UNAVAILABLE,
                                ErrorCode.UPGRADE_UNFINISHED,
                                ErrorCode.MASTER_KEY)
                        .handle(call -> begin(call.parameters().group(), call.body()))
                        .onLeader(Repeat.SAFE)
                        .waiting(_ -> PLAN_MILLIS),
                API.get(ALL, Access.group().orView())
                        .named("listReplays", "List the last replays of a group, with their progress.")
                        .parameters(GroupPath.class)
                        .returns(200, Replays.class, "The replays, the newest first.")
                        .fails(ErrorCode.UNKNOWN_GROUP)
                        .handle(call ->
                                readers.read(() -> list(call.parameters().group())))
                        .onLeader(Repeat.SAFE),
                API.delete(ALL + "/{replay}", Access.admin())
                        .named("cancelReplay", "Cancel a replay.")
                        .parameters(ReplayPath.class)
                        .returns(200, Replay.class, "The replay. One that had ended stays as it was.")
                        .fails(ErrorCode.UNKNOWN_GROUP, ErrorCode.NOT_FOUND)
                        .handle(call -> replays.cancel(
                                        call.parameters().group(),
                                        call.parameters().replay())
                                .thenApply(cancelled -> reply(200, cancelled)))
                        .onLeader(Repeat.SAFE));
    }

    private CompletableFuture<Reply<Replay>> begin(String group, NewReplay wanted) {
        EventFilter filter = wanted.filter.orElse(EventFilter.ALL);
        var request = new ReplayService.Request(
                wanted.start, wanted.until, wanted.archive, wanted.changedRows, wanted.dryRun, filter);
        return groups.checkChoice(group, filter)
                .thenCompose(_ -> replays.begin(group, request))
                .thenApply(result -> reply(wanted.dryRun ? 200 : 202, result));
    }

    private Reply<Replays> list(String group) {
        return Reply.ok(new Replays(replays.list(group).stream().map(Replay::of).toList()));
    }

    private static Reply<Replay> reply(int status, ReplayService.Result result) {
        return Reply.of(status, Replay.of(result.replay())).withLogIndex(result.logIndex());
    }
}
