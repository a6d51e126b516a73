package dev.penstock.broker.features.backups.api;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.status.BackupStatus;
import dev.penstock.broker.features.backups.LeaderSnapshots;
import dev.penstock.broker.features.backups.SnapshotExports;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.bind.Default;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.bind.Words;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Api;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.KeyRange;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The routes by which {@code penstock backup} reads a snapshot, and the status of scheduled backups. Stateless. */
public final class BackupRoutes {

    record Backups(
            @Safe @Doc("Null if there is no schedule.") @Nullable
            String target,

            @Safe boolean noGap,

            @Safe @Doc("The name of this cluster's newest backup in the target.") @Nullable
            String newest,

            @Safe @Nullable Instant newestAt,

            @Safe @Doc("Why the last attempt failed.") @Nullable
            String failure,

            @Safe
            @Doc(
                    "Why no backups are made until an operator acts: `foreign` if those in the target have another history ID, and `missing` if the newest one has vanished.")
            @Nullable
            String obstacle,

            @Safe @Doc("This cluster's history ID.") @Nullable
            String history,

            @Safe @Doc("The backups under this cluster's id, the oldest first.")
            List<Backup> backups,

            @Safe @Doc("The sources that are being read.") List<BackedUpSource> sources) {}

    record Backup(
            @Safe String name,

            @Safe @Doc("Its history ID, or null if the cluster had none.") @Nullable
            String history,

            @Safe @Doc("It has this cluster's history ID.") boolean own,

            @Safe @Doc("It was made so that a slot can advance.")
            boolean early,

            @Safe Instant createdAt,
            @Safe long events,

            @Safe @Doc("Includes the files that it shares with other backups.")
            long bytes) {}

    record BackedUpSource(
            @Safe String name,

            @Safe @Doc("The slot still has every change that the newest backup lacks.")
            boolean covered,

            @Safe @Doc("WAL that has been read and is not confirmed.")
            long heldWalBytes,

            @Safe @Doc("All WAL that the slot retains.") @Nullable
            Long retainedWalBytes) {}

    record StartedOver(
            @Doc("False if there was no obstacle.") boolean changed) {}

    record Snapshot(
            String id,
            String clusterId,
            @Doc("Empty without a master key.") String masterKeyFingerprint,
            String secretFingerprint) {}

    record RowRange(
            String snapshot,
            @Default("state") @Words({"state", "log"}) String family,

            @Doc("The first storage key in hexadecimal.") @Default("00")
            String from,

            @Doc("The storage key before which the range ends.") @Default("ff")
            String to) {}

    private BackupRoutes() {}

    public static List<Route> of(
            SnapshotExports exports,
            Supplier<Optional<BackupStatus>> status,
            Supplier<CompletableFuture<Boolean>> startOver,
            ReaderPool readers) {
        Stream<Route> routes = Stream.of(
                Api.NODE
                        .get("/v1/backup", Access.monitor())
                        .named("backupStatus", "Show the scheduled backups, and the WAL that waits for one.")
                        .returns(200, Backups.class, "What the leader knows.")
                        .handle(call ->
                                readers.read(() -> Reply.ok(backups(status.get().orElse(null))))),
                Api.NODE
                        .post("/v1/backup/start-over", Access.admin())
                        .named(
                                "startBackupsOver",
                                "Let backups and new sources continue although the target has another history ID, or has lost backups.")
                        .returns(
                                200,
                                StartedOver.class,
                                "The leader continues, and keeps the backups with other history IDs.")
                        .handle(call -> startOver.get().thenApply(changed -> Reply.ok(new StartedOver(changed)))),
                Api.NODE
                        .post("/v1/backup/snapshots", Access.admin())
                        .named(
                                "openSnapshot",
                                "Take a snapshot for a backup. The leader keeps four, each until it has not been read for ten minutes.")
                        .returns(201, Snapshot.class, "The snapshot has all that was committed before the request.")
                        .handle(call -> exports.open().thenApply(opened -> Reply.of(201, snapshot(opened))))
                        .waiting(exchange -> LeaderSnapshots.TIMEOUT_MILLIS),
                Api.NODE
                        .get("/v1/backup/snapshots/{snapshot}/rows", Access.admin())
                        .named("readSnapshot", "Read about 4 MiB of the stored rows of a snapshot.")
                        .parameters(RowRange.class)
                        .returns(200, "application/octet-stream", byte[].class, "A page of rows in the stored format.")
                        .fails(ErrorCode.NOT_FOUND)
                        .handleRaw(call -> rows(exports, call.parameters())),
                Api.NODE
                        .delete("/v1/backup/snapshots/{snapshot}", Access.admin())
                        .named("closeSnapshot", "Close a snapshot.")
                        .returns(204, "The snapshot is closed. Repeating the request is no error.")
                        .handle(call -> exports.release(call.exchange().parameter("snapshot"))
                                .thenApply(done -> Reply.noContent())));
        return routes.map(route -> route.onLeader(Route.Repeat.SAFE)).toList();
    }

    private static CompletableFuture<Response> rows(SnapshotExports exports, RowRange wanted) {
        ColumnFamily family = wanted.family().equals("log") ? ColumnFamily.LOG : ColumnFamily.STATE;
        KeyRange range = new KeyRange(key(wanted.from(), "from"), key(wanted.to(), "to"));
        if (!range.isBelowEnd(range.from())) {
            throw HttpFailure.invalid("expected 'from' to be before 'to'");
        }
        return exports.rows(wanted.snapshot(), family, range)
                .thenApply(page -> Response.of(200, "application/octet-stream", page));
    }

    private static byte[] key(String hex, String name) {
        if (!hex.matches("[0-9a-f]{2,1024}") || hex.length() % 2 != 0) {
            throw HttpFailure.invalid("expected '" + name + "' to be 1 to 512 bytes in hexadecimal");
        }
        return HexFormat.of().parseHex(hex);
    }

    private static Snapshot snapshot(SnapshotExports.Opened opened) {
        var origin = opened.origin();
        return new Snapshot(opened.id(), origin.cluster(), origin.masterKeyFingerprint(), origin.secretFingerprint());
    }

    private static Backups backups(@Nullable BackupStatus status) {
        if (status == null) {
            return new Backups(null, false, null, null, null, null, null, List.of(), List.of());
        }
        Optional<BackupStatus.Obstacle> obstacle = status.obstacle();
        return new Backups(
                status.target(),
                status.noGap(),
                status.newest().orElse(null),
                status.newest().isPresent() ? Instant.ofEpochMilli(status.sinceMillis()) : null,
                status.failure().isEmpty()
                        ? obstacle.map(BackupStatus.Obstacle::cause).orElse(null)
                        : status.failure(),
                obstacle.map(one -> one.kind().name().toLowerCase(Locale.ROOT)).orElse(null),
                status.history().isEmpty() ? null : status.history(),
                status.backups().stream().map(BackupRoutes::backup).toList(),
                status.sources().stream().map(BackupRoutes::source).toList());
    }

    private static Backup backup(BackupStatus.Backup one) {
        String history = one.history().isEmpty() ? null : one.history();
        Instant created = Instant.ofEpochMilli(one.createdMillis());
        return new Backup(one.name(), history, one.own(), one.early(), created, one.events(), one.bytes());
    }

    private static BackedUpSource source(BackupStatus.Source one) {
        Long retained = one.retainedBytes() < 0 ? null : one.retainedBytes();
        return new BackedUpSource(one.name(), one.covered(), one.heldBytes(), retained);
    }
}
