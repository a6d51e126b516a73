package dev.penstock.broker.features.keys.api;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.penstock.broker.features.keys.KeyService;
import dev.penstock.broker.http.Durations;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.JsonMembers;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.auth.ApiKey;
import dev.penstock.broker.http.auth.Identity;
import dev.penstock.broker.http.auth.Permission;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.storage.model.ApiKeyState;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** API keys. A secret is returned once, by the request that creates it. Thread-safe. */
public final class KeyApi {

    private static final Pattern ID = Pattern.compile("[A-Za-z0-9_-]{1,64}");

    private final KeyService keys;
    private final List<ApiKey> configured;
    private final ClusterKeyUses uses;
    private final ReaderPool readers;

    /** @param configured those of this node's configuration, for the list */
    KeyApi(KeyService keys, List<ApiKey> configured, ClusterKeyUses uses, ReaderPool readers) {
        this.keys = keys;
        this.configured =
                configured.stream().sorted(Comparator.comparing(ApiKey::id)).toList();
        this.uses = uses;
        this.readers = readers;
    }

    /** {@code GET /v1/me}. */
    static CompletableFuture<Response> me(Exchange exchange) {
        exchange.request().onlyQuery();
        Identity identity = exchange.identity();
        return CompletableFuture.completedFuture(Response.of(200, Response.JSON, Json.bytes(out -> {
            out.writeStartObject();
            out.writeStringField("id", identity.keyId());
            writeScopes(out, identity.permissions());
            out.writeEndObject();
        })));
    }

    private static void writeScopes(JsonGenerator out, Set<Permission> permissions) throws IOException {
        out.writeObjectField(
                "scopes",
                permissions.stream().map(Permission::toString).sorted().toList());
    }

    /** {@code POST /v1/keys}: 201. */
    CompletableFuture<Response> create(Exchange exchange) {
        exchange.request().onlyQuery();
        JsonMembers members = JsonMembers.ofBody(exchange.request());
        Optional<String> id = members.text("id").map(KeyApi::checked);
        Set<String> scopes = new LinkedHashSet<>();
        members.texts("scopes", ApiKeyState.MAX_SCOPES).forEach(scope -> scopes.add(scope(scope)));
        members.end();
        if (scopes.isEmpty()) {
            throw HttpFailure.invalid("expected at least one scope in 'scopes': " + Permission.FORMS);
        }
        return keys.create(id, List.copyOf(scopes))
                .thenApply(issued -> respond(201, issued).with("Location", "/v1/keys/" + issued.id()));
    }

    /** {@code POST /v1/keys/{key}/rotate}: 200, with the new secret. */
    CompletableFuture<Response> rotate(Exchange exchange) {
        exchange.request().onlyQuery();
        long overlap = KeyService.DEFAULT_OVERLAP_MILLIS;
        if (exchange.request().body().length > 0) {
            JsonMembers members = JsonMembers.ofBody(exchange.request());
            overlap = members.durationMillis("overlap", ApiKeyState.MAX_OVERLAP_MILLIS)
                    .orElse(overlap);
            members.end();
        }
        long overlapMillis = overlap;
        String id = checked(exchange.parameter("key"));
        return keys.rotate(id, overlapMillis).thenApply(issued -> respond(200, issued));
    }

    /** {@code DELETE /v1/keys/{key}}: 204. With {@code ?secret=previous} only the secret before the last rotation. */
    CompletableFuture<Response> revoke(Exchange exchange) {
        exchange.request().onlyQuery("secret");
        Optional<String> which = exchange.request().query("secret");
        if (which.isPresent() && !which.get().equals("previous")) {
            throw HttpFailure.invalid("expected 'previous' for 'secret', or no 'secret' to revoke the key");
        }
        return keys.revoke(checked(exchange.parameter("key")), which.isPresent())
                .thenApply(Response.empty(204)::withLogIndex);
    }

    /** {@code GET /v1/keys}. */
    CompletableFuture<Response> list(Exchange exchange) {
        exchange.request().onlyQuery();
        return readers.read(keys::list)
                .thenCombine(
                        uses.latest(),
                        (listed, used) -> Response.of(200, Response.JSON, Json.bytes(out -> {
                            out.writeStartObject();
                            out.writeArrayFieldStart("keys");
                            for (ApiKey key : configured) {
                                out.writeStartObject();
                                write(out, key);
                                endWithLastUse(out, used.get(key.id()));
                            }
                            for (KeyService.Listed key : listed) {
                                out.writeStartObject();
                                write(out, key);
                                endWithLastUse(out, used.get(key.key().id()));
                            }
                            out.writeEndArray();
                            out.writeEndObject();
                        })));
    }

    private static void endWithLastUse(JsonGenerator out, @Nullable Long seconds) throws IOException {
        out.writeStringField(
                "last_used_at",
                seconds == null ? null : Instant.ofEpochSecond(seconds).toString());
        out.writeEndObject();
    }

    public static String checked(String id) {
        if (!ID.matcher(id).matches()) {
            throw HttpFailure.invalid("expected 1 to 64 letters, digits, '-' and '_' as the id of a key, but got '"
                    + HttpFailure.shown(id) + "'");
        }
        return id;
    }

    public static String scope(String text) {
        try {
            return Permission.parse(text).toString();
        } catch (IllegalArgumentException e) {
            throw HttpFailure.invalid(e.getMessage() + " in 'scopes', but got '" + HttpFailure.shown(text) + "'");
        }
    }

    private static Response respond(int status, KeyService.Issued issued) {
        byte[] body = Json.bytes(out -> {
            out.writeStartObject();
            out.writeStringField("id", issued.id());
            out.writeStringField("secret", issued.secret());
            out.writeStringField("token", issued.id() + "." + issued.secret());
            out.writeObjectField("scopes", issued.scopes());
            writePrevious(out, issued.previousMillis());
            out.writeEndObject();
        });
        return Response.of(status, Response.JSON, body)
                .with("Cache-Control", "no-store")
                .withLogIndex(issued.logIndex());
    }

    private static void write(JsonGenerator out, ApiKey key) throws IOException {
        out.writeStringField("id", key.id());
        out.writeStringField("origin", "configuration");
        out.writeStringField("state", "active");
        writeScopes(out, key.permissions());
    }

    private static void write(JsonGenerator out, KeyService.Listed listed) throws IOException {
        ApiKeyState key = listed.key();
        out.writeStringField("id", key.id());
        out.writeStringField("origin", "cluster");
        out.writeStringField("state", key.revoked() ? "revoked" : listed.previousMillis() > 0 ? "rotating" : "active");
        out.writeObjectField("scopes", key.scopes());
        out.writeStringField(
                "created_at", Instant.ofEpochMilli(key.createdWallMillis()).toString());
        out.writeStringField(
                "changed_at", Instant.ofEpochMilli(key.changedWallMillis()).toString());
        writePrevious(out, listed.previousMillis());
    }

    private static void writePrevious(JsonGenerator out, long millis) throws IOException {
        if (millis > 0) {
            out.writeStringField("previous_valid_for", Durations.format(millis));
        }
    }
}
