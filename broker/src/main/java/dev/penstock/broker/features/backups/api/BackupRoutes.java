package dev.penstock.broker.features.backups.api;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.penstock.broker.base.status.BackupStatus;
import dev.penstock.broker.features.backups.LeaderSnapshots;
import dev.penstock.broker.features.backups.SnapshotExports;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.Request;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.ErrorForm;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.ProblemForm;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.RouteHandler;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.KeyRange;
import java.io.IOException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The routes by which {@code penstock backup} reads a snapshot, and the status of scheduled backups. Stateless. */
public final class BackupRoutes {

    private static final ErrorForm FORM = new ProblemForm();
    private static final String SNAPSHOTS = "/v1/backup/snapshots";

    private BackupRoutes() {}

    public static List<Route> of(
            SnapshotExports exports,
            Supplier<Optional<BackupStatus>> status,
            Supplier<CompletableFuture<Boolean>> startOver,
            ReaderPool readers) {
        return List.of(
                route("GET", "/v1/backup", Access.monitor(), exchange -> {
                    exchange.request().onlyQuery();
                    return readers.read(() -> json(200, out -> write(out, status.get())));
                }),
                route("POST", "/v1/backup/start-over", Access.admin(), exchange -> {
                    exchange.request().onlyQuery();
                    return startOver.get().thenApply(BackupRoutes::startedOver);
                }),
                route("POST", SNAPSHOTS, Access.admin(), exchange -> {
                            exchange.request().onlyQuery();
                            return exports.open().thenApply(opened -> json(201, out -> write(out, opened)));
                        })
                        .waiting(exchange -> LeaderSnapshots.TIMEOUT_MILLIS),
                route("GET", SNAPSHOTS + "/{snapshot}/rows", Access.admin(), exchange -> rows(exports, exchange)),
                route("DELETE", SNAPSHOTS + "/{snapshot}", Access.admin(), exchange -> {
                    exchange.request().onlyQuery();
                    return exports.release(exchange.parameter("snapshot")).thenApply(done -> Response.empty(204));
                }));
    }

    private static Route route(String method, String path, Access access, RouteHandler handler) {
        return Route.of(method, path, access, FORM, handler).onLeader(Route.Repeat.SAFE);
    }

    private static CompletableFuture<Response> rows(SnapshotExports exports, Exchange exchange) {
        Request request = exchange.request();
        request.onlyQuery("family", "from", "to");
        ColumnFamily family = switch (request.query("family").orElse("state")) {
            case "state" -> ColumnFamily.STATE;
            case "log" -> ColumnFamily.LOG;
            default -> throw HttpFailure.invalid("expected 'family' to be state or log");
        };
        KeyRange range = new KeyRange(key(request, "from", "00"), key(request, "to", "ff"));
        if (!range.isBelowEnd(range.from())) {
            throw HttpFailure.invalid("expected 'from' to be before 'to'");
        }
        return exports.rows(exchange.parameter("snapshot"), family, range)
                .thenApply(page -> Response.of(200, "application/octet-stream", page));
    }

    private static byte[] key(Request request, String name, String otherwise) {
        String hex = request.query(name).orElse(otherwise);
        if (!hex.matches("[0-9a-f]{2,1024}") || hex.length() % 2 != 0) {
            throw HttpFailure.invalid("expected '" + name + "' to be 1 to 512 bytes in hexadecimal");
        }
        return HexFormat.of().parseHex(hex);
    }

    private static Response startedOver(boolean changed) {
        return json(200, out -> {
            out.writeStartObject();
            out.writeBooleanField("changed", changed);
            out.writeEndObject();
        });
    }

    private static Response json(int status, Json.Writer body) {
        return Response.of(status, Response.JSON, Json.bytes(body));
    }

    private static void write(JsonGenerator out, SnapshotExports.Opened opened) throws IOException {
        out.writeStartObject();
        out.writeStringField("id", opened.id());
        out.writeStringField("cluster_id", opened.origin().cluster());
        out.writeStringField("master_key_fingerprint", opened.origin().masterKeyFingerprint());
        out.writeStringField("secret_fingerprint", opened.origin().secretFingerprint());
        out.writeEndObject();
    }

    private static void write(JsonGenerator out, Optional<BackupStatus> status) throws IOException {
        Optional<BackupStatus.Obstacle> obstacle = status.flatMap(BackupStatus::obstacle);
        out.writeStartObject();
        out.writeStringField("target", status.map(BackupStatus::target).orElse(null));
        out.writeBooleanField("no_gap", status.filter(BackupStatus::noGap).isPresent());
        out.writeStringField("newest", status.flatMap(BackupStatus::newest).orElse(null));
        out.writeStringField(
                "newest_at",
                status.filter(one -> one.newest().isPresent())
                        .map(one -> Instant.ofEpochMilli(one.sinceMillis()).toString())
                        .orElse(null));
        out.writeStringField(
                "failure",
                status.map(BackupStatus::failure)
                        .filter(text -> !text.isEmpty())
                        .or(() -> obstacle.map(BackupStatus.Obstacle::cause))
                        .orElse(null));
        out.writeStringField(
                "obstacle",
                obstacle.map(one -> one.kind().name().toLowerCase(Locale.ROOT)).orElse(null));
        out.writeStringField(
                "history",
                status.map(BackupStatus::history).filter(id -> !id.isEmpty()).orElse(null));
        writeBackups(out, status.map(BackupStatus::backups).orElse(List.of()));
        out.writeArrayFieldStart("sources");
        for (BackupStatus.Source source : status.map(BackupStatus::sources).orElse(List.of())) {
            out.writeStartObject();
            out.writeStringField("name", source.name());
            out.writeBooleanField("covered", source.covered());
            out.writeNumberField("held_wal_bytes", source.heldBytes());
            out.writeObjectField("retained_wal_bytes", source.retainedBytes() < 0 ? null : source.retainedBytes());
            out.writeEndObject();
        }
        out.writeEndArray();
        out.writeEndObject();
    }

    private static void writeBackups(JsonGenerator out, List<BackupStatus.Backup> backups) throws IOException {
        out.writeArrayFieldStart("backups");
        for (BackupStatus.Backup backup : backups) {
            out.writeStartObject();
            out.writeStringField("name", backup.name());
            out.writeStringField("history", backup.history().isEmpty() ? null : backup.history());
            out.writeBooleanField("own", backup.own());
            out.writeBooleanField("early", backup.early());
            out.writeStringField(
                    "created_at", Instant.ofEpochMilli(backup.createdMillis()).toString());
            out.writeNumberField("events", backup.events());
            out.writeNumberField("bytes", backup.bytes());
            out.writeEndObject();
        }
        out.writeEndArray();
    }
}
