package dev.penstock.broker.features.keys.api;

import static dev.penstock.base.ports.ErrorCode.KEY_CHANGED;
import static dev.penstock.base.ports.ErrorCode.KEY_EXISTS;
import static dev.penstock.base.ports.ErrorCode.KEY_LIMIT;
import static dev.penstock.base.ports.ErrorCode.KEY_REVOKED;
import static dev.penstock.base.ports.ErrorCode.MASTER_KEY;
import static dev.penstock.base.ports.ErrorCode.UNKNOWN_KEY;

import dev.penstock.broker.features.keys.KeyService;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.auth.ApiKey;
import dev.penstock.broker.http.auth.Identity;
import dev.penstock.broker.http.auth.Permission;
import dev.penstock.broker.http.auth.Scope;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Default;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.None;
import dev.penstock.broker.http.bind.Range;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.bind.Words;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Api;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Route.Repeat;
import dev.penstock.storage.model.ApiKeyState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The routes of API keys. A secret is returned once, by the request that creates it. Thread-safe. */
public final class KeyApi {

    static final Api API = new Api("keys", "API keys and their scopes.");

    private static final Pattern ID = Pattern.compile("[A-Za-z0-9_-]{1,64}");

    record KeyPath(@As(KeyId.class) String key) {}

    record Revocation(
            @As(KeyId.class) String key,

            @Doc("Revokes only the secret before the last rotation.") @Words("previous")
            Optional<String> secret) {}

    record CreateKeyRequest(
            @Doc("Without it, the cluster makes an id.") @As(KeyId.class)
            Optional<String> id,

            @Doc("Each is " + Permission.FORMS + ".") @Range(max = ApiKeyState.MAX_SCOPES)
            List<String> scopes) {}

    record RotateKeyRequest(
            @Doc("How long the old secret stays valid, at most 30d.")
            @Default("12h")
            @Range(max = ApiKeyState.MAX_OVERLAP_MILLIS)
            Duration overlap) {}

    record OwnKey(
            @Safe String id,
            @Safe List<String> scopes,

            @Safe @Doc("The address that leads clients to any working node, if the cluster has one.")
            Optional<String> clientUrl) {}

    record Keys(@Safe List<Key> keys) {}

    record Key(
            @Safe String id,

            @Safe @Doc("A key of the configuration can only be changed there.") @Words({"cluster", "configuration"})
            String origin,

            @Safe
            @Doc("While a key is `rotating`, its old secret is valid too.")
            @Words({"active", "rotating", "revoked"})
            String state,

            @Safe List<String> scopes,
            @Safe Optional<Instant> createdAt,
            @Safe Optional<Instant> changedAt,
            @Safe Optional<Duration> previousValidFor,

            @Safe @Doc("Null if no node that responds has accepted the key since its start.") @Nullable
            Instant lastUsedAt) {}

    record IssuedKey(
            String id,
            String secret,

            @Doc("The bearer token, which is `<id>.<secret>`.")
            String token,

            List<String> scopes,
            Optional<Duration> previousValidFor) {}

    static final class KeyId extends Codecs.Text {
        KeyId() {
            super(ID.pattern(), KeyApi::checked);
        }
    }

    private final KeyService keys;
    private final List<ApiKey> configured;
    private final ClusterKeyUses uses;
    private final ReaderPool readers;
    private final Optional<String> clientUrl;

    /** @param configured the keys of this node's configuration */
    public KeyApi(
            KeyService keys,
            List<ApiKey> configured,
            ClusterKeyUses uses,
            ReaderPool readers,
            Optional<String> clientUrl) {
        this.keys = keys;
        this.configured =
                configured.stream().sorted(Comparator.comparing(ApiKey::id)).toList();
        this.uses = uses;
        this.readers = readers;
        this.clientUrl = clientUrl;
    }

    public List<Route> routes() {
        return List.of(
                API.get("/v1/me", Access.any("it describes the key itself", Scope.values()))
                        .named("describeOwnKey", "Describe the API key of the request.")
                        .returns(200, OwnKey.class, "The API key.")
                        .handle(call ->
                                Reply.ok(own(call.exchange().identity())).now()),
                API.get("/v1/keys", Access.admin().orView())
                        .named(
                                "listKeys",
                                "List all API keys of the configuration and of the cluster, without secrets.")
                        .returns(200, Keys.class, "All API keys.")
                        .handle(call -> readers.read(keys::list).thenCombine(uses.latest(), this::list))
                        .onLeader(Repeat.SAFE),
                // A repeated creation or rotation would return a secret that is not valid any more.
                API.post("/v1/keys", Access.admin())
                        .named("createKey", """
                                Create an API key. Only this response has its secret. A repeated request gets \
                                `KEY_EXISTS`, or creates another key if it has no `id`.""")
                        .body(CreateKeyRequest.class)
                        .returns(201, IssuedKey.class, "The key with its secret.")
                        .fails(KEY_EXISTS, KEY_LIMIT, MASTER_KEY)
                        .handle(call -> create(call.body()))
                        .onLeaderThenHere(Repeat.NEVER),
                API.post("/v1/keys/{key}/rotate", Access.admin())
                        .named("rotateKey", """
                                Create a new secret for an API key. The old one stays valid for a while. During that \
                                time, another rotation gets `KEY_CHANGED`. An overlap of 0 is never refused, and \
                                ends all earlier secrets.""")
                        .parameters(KeyPath.class)
                        .body(RotateKeyRequest.class)
                        .returns(200, IssuedKey.class, "The key with its new secret.")
                        .fails(UNKNOWN_KEY, KEY_REVOKED, KEY_CHANGED, MASTER_KEY)
                        .handle(call ->
                                rotate(call.parameters().key(), call.body().overlap()))
                        .onLeaderThenHere(Repeat.NEVER),
                API.delete("/v1/keys/{key}", Access.admin())
                        .named("revokeKey", """
                                Revoke an API key, or only its secret before the last rotation. Repeating the request is \
                                no error.""")
                        .parameters(Revocation.class)
                        .returns(204, "The key or secret is revoked. Repeating the request is no error.")
                        .fails(UNKNOWN_KEY, KEY_CHANGED)
                        .handle(call -> revoke(call.parameters()))
                        .onLeaderThenHere(Repeat.SAFE));
    }

    private OwnKey own(Identity identity) {
        return new OwnKey(identity.keyId(), scopes(identity.permissions()), clientUrl);
    }

    private CompletableFuture<Reply<IssuedKey>> create(CreateKeyRequest request) {
        List<String> scopes =
                request.scopes().stream().map(KeyApi::scope).distinct().toList();
        if (scopes.isEmpty()) {
            throw HttpFailure.invalid("expected at least one scope in 'scopes': " + Permission.FORMS);
        }
        return keys.create(request.id(), scopes)
                .thenApply(key -> issued(201, key).with("Location", "/v1/keys/" + key.id()));
    }

    private CompletableFuture<Reply<IssuedKey>> rotate(String id, Duration overlap) {
        return keys.rotate(id, overlap.toMillis()).thenApply(key -> issued(200, key));
    }

    private CompletableFuture<Reply<None>> revoke(Revocation wanted) {
        return keys.revoke(wanted.key(), wanted.secret().isPresent()).thenApply(Reply.noContent()::withLogIndex);
    }

    private Reply<Keys> list(List<KeyService.Listed> stored, Map<String, Long> usedSeconds) {
        Map<String, Instant> used = new HashMap<>();
        usedSeconds.forEach((id, seconds) -> used.put(id, Instant.ofEpochSecond(seconds)));
        List<Key> all = new ArrayList<>();
        for (ApiKey key : configured) {
            all.add(new Key(
                    key.id(),
                    "configuration",
                    "active",
                    scopes(key.permissions()),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    used.get(key.id())));
        }
        for (KeyService.Listed listed : stored) {
            ApiKeyState key = listed.key();
            all.add(new Key(
                    key.id(),
                    "cluster",
                    key.revoked() ? "revoked" : listed.previousMillis() > 0 ? "rotating" : "active",
                    key.scopes(),
                    Optional.of(Instant.ofEpochMilli(key.createdWallMillis())),
                    Optional.of(Instant.ofEpochMilli(key.changedWallMillis())),
                    overlap(listed.previousMillis()),
                    used.get(key.id())));
        }
        return Reply.ok(new Keys(all));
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

    private static List<String> scopes(Set<Permission> permissions) {
        return permissions.stream().map(Permission::toString).sorted().toList();
    }

    private static Reply<IssuedKey> issued(int status, KeyService.Issued key) {
        String token = key.id() + "." + key.secret();
        IssuedKey body = new IssuedKey(key.id(), key.secret(), token, key.scopes(), overlap(key.previousMillis()));
        return Reply.of(status, body).with("Cache-Control", "no-store").withLogIndex(key.logIndex());
    }

    private static Optional<Duration> overlap(long millis) {
        return millis > 0 ? Optional.of(Duration.ofMillis(millis)) : Optional.empty();
    }
}
