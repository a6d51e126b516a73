package dev.penstock.broker.features.archives.api;

import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.GroupCommandExecutor;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.features.archives.answers.Answer;
import dev.penstock.broker.features.archives.answers.Answers;
import dev.penstock.broker.features.destinations.api.SinkRoutes;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.bind.Words;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.sinks.types.archive.ArchiveBackfills;
import dev.penstock.storage.archive.ArchiveFile;
import dev.penstock.storage.archive.ArchiveProgress;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.SinkRecord;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The route that says from when an archive can show each table as it was. Thread-safe. */
public record ArchiveTableApi(AppliedState state, Clock wallClock, ReaderPool readers) {

    record ArchiveTable(
            @Safe String table,

            @Safe
            @Doc("`--as-of` has an answer for each time from this one on, up to the end of the archive.")
            @Nullable
            Instant from,

            @Safe @Doc("Why `--as-of` has no answer for the present.") @Nullable
            String reason,

            @Safe @Doc("The end of the newest backfill with which a query can begin.") @Nullable
            Instant backfilledAt,

            @Safe @Doc("The state of its next backfill.") @Words({"none", "due", "running", "failed", "useless"})
            String backfill,

            @Safe @Doc("Why that backfill has failed, or is useless.") @Nullable
            Failure obstacle) {}

    @Doc(
            "What the target has confirmed. It is missing before the first file. A lifecycle rule may have deleted the oldest files since.")
    record ArchiveReach(
            @Safe @Doc("The first offset.") @As(Codecs.Offset.class)
            long start,

            @Safe @Doc("The offset after the last archived event.") @As(Codecs.Offset.class)
            long until,

            @Safe @Doc("The latest commit time among these events.")
            Optional<Instant> committedAt) {}

    record ArchiveTables(
            @Safe @Doc("The period of the archive's own backfills. It is 0 if the archive takes none.")
            Duration backfillEvery,

            @Safe @Doc("The published tables, by name.") List<ArchiveTable> tables,

            @Safe Optional<ArchiveReach> reach) {}

    public List<Route> routes() {
        return List.of(SinkRoutes.API
                .get("/v1/sinks/{sink}/tables", Access.admin().orView())
                .named("listArchiveTables", "Get from when an archive can show each table as it was, or why it cannot.")
                .returns(200, ArchiveTables.class, "The tables.")
                .fails(ErrorCode.UNKNOWN_GROUP)
                .handle(call -> {
                    String name = GroupNames.checkedGroup(call.exchange().parameter("sink"));
                    return readers.read(() -> Reply.ok(tablesOf(name)));
                })
                .onLeader(Route.Repeat.SAFE));
    }

    private ArchiveTables tablesOf(String name) {
        try (MachineView view = state.openView()) {
            GroupState sink = GroupCommandExecutor.named(view, name);
            if (ConsumerKind.of(view, sink) != ConsumerKind.ARCHIVE) {
                throw new Refused(
                        ErrorCode.INVALID_REQUEST, "expected a sink of the type archive, but '" + name + "' is none");
            }
            return new ArchiveTables(
                    Duration.ofMillis(ArchiveBackfills.everyMillis(sink.config())),
                    Answers.of(view, sink, wallClock.millis()).tables().stream()
                            .map(ArchiveTableApi::shown)
                            .toList(),
                    reachOf(ArchiveProgress.of(view.record(sink, SinkRecord.Kind.ARCHIVE)), sink.readPosition()));
        }
    }

    /** The last file counts only when the position of the sink has passed it. */
    private static Optional<ArchiveReach> reachOf(ArchiveProgress progress, long position) {
        return progress.archived(position).map(archived -> {
            ArchiveFile last = progress.last().orElseThrow();
            long micros = archived.equals(last.name())
                    ? last.commits().latestMicros()
                    : last.commits().earlierMicros();
            return new ArchiveReach(
                    progress.first().orElse(last).name().first(),
                    archived.last() + 1,
                    micros > 0 ? Optional.of(Instant.EPOCH.plus(micros, ChronoUnit.MICROS)) : Optional.empty());
        });
    }

    private static ArchiveTable shown(Answer answer) {
        return new ArchiveTable(
                answer.table().text(),
                time(answer.fromMillis()),
                answer.isAnswered() ? null : answer.reason(),
                time(answer.backfilledMillis()),
                switch (answer.step()) {
                    case NONE -> "none";
                    case DUE, DELAYED -> "due";
                    case RUNNING -> "running";
                    case FAILED -> "failed";
                    case USELESS -> "useless";
                },
                answer.obstacle().isEmpty() ? null : answer.obstacle());
    }

    private static @Nullable Instant time(OptionalLong millis) {
        return millis.isPresent() ? Instant.ofEpochMilli(millis.getAsLong()) : null;
    }
}
