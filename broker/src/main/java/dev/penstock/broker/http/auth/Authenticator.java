package dev.penstock.broker.http.auth;

import dev.penstock.broker.http.Request;
import dev.penstock.broker.http.RequestHead;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Authenticates {@code Authorization: Bearer <id>.<secret>}, or an AWS signature (version 4) with the same id and
 * secret. Thread-safe, never blocks.
 */
public final class Authenticator {

    /** Result of an authentication. */
    public sealed interface Outcome {}

    /**
     * @param key with the secret that was used; of a token the key that made it, with the one permission that the token gives
     * @param token empty: the key itself asks
     */
    public record Granted(ApiKey key, Optional<StreamToken> token) implements Outcome {
        Granted(ApiKey key) {
            this(key, Optional.empty());
        }

        public Identity identity() {
            return key.identity();
        }
    }

    /** @param detail the reason, without anything secret */
    public record Denied(Reason reason, String detail) implements Outcome {}

    public enum Reason {
        MISSING,
        MALFORMED,
        /** No such key, a revoked one, or a wrong secret in a token. */
        UNKNOWN_KEY,
        /** A signature that does not match: wrong secret, or the request was changed on its way. */
        BAD_SIGNATURE,
        /** A signature whose time is too far from the node's clock, or a token whose time is over. */
        EXPIRED,
        /** This node cannot decide. Another node, or a later attempt, may. */
        NOT_KNOWN_YET;

        /** Whether a key or secret that was made a moment ago would be refused for this, too. */
        private boolean mayBeNews() {
            return this == UNKNOWN_KEY || this == BAD_SIGNATURE;
        }
    }

    private static final String EXPECTED = "expected 'Bearer <id>.<secret>' or an AWS signature, version 4";
    private static final String BEARER = "Bearer ";
    private static final byte[] NO_SECRET = new byte[32];

    private final KeyLookup keys;
    private final KeyCatchUp catchUp;
    private final SigV4 signatures;
    private final StreamTokens tokens;
    private final Clock clock;

    public Authenticator(KeyLookup keys, KeyCatchUp catchUp, StreamTokens tokens, Clock clock) {
        this.keys = keys;
        this.catchUp = catchUp;
        this.tokens = tokens;
        this.clock = clock;
        this.signatures = new SigV4(keys, clock);
    }

    /**
     * Nobody is refused for a key that the leader knows and this node does not yet: clients do not repeat what was refused so.
     *
     * @param takesTokens whether a {@link StreamToken} will do; elsewhere it is as good as nothing
     * @param executor evaluates a second time, where that is needed
     */
    public CompletableFuture<Outcome> authenticate(Request request, boolean takesTokens, Executor executor) {
        Optional<String> token =
                takesTokens && request.headers().first("Authorization").isEmpty()
                        ? StreamTokens.in(request)
                        : Optional.empty();
        Supplier<Outcome> evaluate =
                () -> noted(token.map(text -> tokens.verify(text, keys)).orElseGet(() -> evaluate(request)));
        Outcome outcome = evaluate.get();
        if (catchUp.isLeader()
                || !(outcome instanceof Denied denied && denied.reason().mayBeNews())) {
            return CompletableFuture.completedFuture(outcome);
        }
        return catchUp.reachesLeader()
                .thenApplyAsync(
                        known -> known
                                ? evaluate.get()
                                : new Denied(
                                        Reason.NOT_KNOWN_YET,
                                        "this node does not know the key, and no leader says whether there is one; come"
                                                + " again"),
                        executor);
    }

    private Outcome noted(Outcome outcome) {
        if (outcome instanceof Granted granted) {
            keys.used(granted.key().id(), clock.millis() / 1_000);
        }
        return outcome;
    }

    /**
     * False if no body could make a request with this head one that is let in: it has no key, or none in a form that can be read.
     * What may change until the body is here, such as which keys there are, is not looked at.
     */
    public static boolean hasCredentials(RequestHead head) {
        List<String> values = head.headers().all("Authorization");
        if (values.size() != 1) {
            return values.isEmpty() && SigV4.isPresigned(head);
        }
        String value = values.get(0);
        return value.startsWith(SigV4.ALGORITHM)
                ? Signature.parse(value.substring(SigV4.ALGORITHM.length())).isPresent()
                : isBearer(value) && isToken(value.substring(BEARER.length()).strip());
    }

    private static boolean isBearer(String authorization) {
        return authorization.regionMatches(true, 0, BEARER, 0, BEARER.length());
    }

    private static boolean isToken(String text) {
        int dot = text.indexOf('.');
        return dot >= 1 && dot < text.length() - 1;
    }

    /** Whose key it is, where none is needed: a wrong one is none. */
    public Optional<ApiKey> recognise(Request request) {
        return evaluate(request) instanceof Granted granted ? Optional.of(granted.key()) : Optional.empty();
    }

    /** Completes once a change of the keys, decided at this index of the log, counts on this node; it never fails. */
    public CompletableFuture<Boolean> knows(long logIndex) {
        return catchUp.reaches(logIndex);
    }

    /**
     * The id of the key that a denied request names, if the key exists or existed. Any other text is left out: it may
     * be a secret in the wrong place.
     */
    public String named(Request request) {
        String value = request.headers().first("Authorization").orElse("");
        String id;
        if (isBearer(value)) {
            id = value.substring(BEARER.length()).strip().split("\\.", 2)[0];
        } else {
            id = SigV4.signature(request, value)
                    .map(Signature::keyId)
                    .or(() -> StreamTokens.in(request).map(token -> token.split("\\.", 2)[0]))
                    .orElse("");
        }
        return keys.isNamed(id) ? id : "";
    }

    /** For the audit trail only. A response must not tell a revoked key from one that never existed. */
    public boolean isRevokedKey(String id) {
        return keys.isRevoked(id);
    }

    /** Decides with the keys that this node has applied. */
    Outcome evaluate(Request request) {
        List<String> values = request.headers().all("Authorization");
        if (values.size() > 1) {
            return new Denied(Reason.MALFORMED, "expected one Authorization field, but got " + values.size());
        }
        if (values.isEmpty()) {
            return SigV4.isPresigned(request.head())
                    ? signatures.verifyPresigned(request)
                    : new Denied(Reason.MISSING, "the request has no Authorization field; " + EXPECTED);
        }
        String value = values.get(0);
        if (isBearer(value)) {
            return bearer(value.substring(BEARER.length()).strip());
        }
        if (value.startsWith(SigV4.ALGORITHM)) {
            return signatures.verify(request, value);
        }
        return new Denied(Reason.MALFORMED, EXPECTED);
    }

    /** Whether the secret that let somebody in is good no more, or its key has lost a scope since; cheap. */
    public boolean isRevoked(ApiKey used) {
        return keys.find(used.id()) instanceof KeyLookup.Keys found
                && found.keys().stream().noneMatch(key -> key.secret().equals(used.secret()) && allows(key, used));
    }

    private static boolean allows(ApiKey key, ApiKey used) {
        return used.permissions().stream()
                .allMatch(
                        had -> key.permissions().contains(had) || key.identity().may(had.scope(), had.pattern()));
    }

    public boolean isOver(StreamToken token) {
        return tokens.isOver(token);
    }

    public static Denied revoked() {
        return new Denied(Reason.UNKNOWN_KEY, "the key, or its secret, was revoked while the request waited");
    }

    private Outcome bearer(String token) {
        if (!isToken(token)) {
            return new Denied(Reason.MALFORMED, "expected a token of the form <id>.<secret>");
        }
        int dot = token.indexOf('.');
        List<ApiKey> candidates;
        switch (keys.find(token.substring(0, dot))) {
            case KeyLookup.Keys found -> candidates = found.keys();
            case KeyLookup.Later later -> {
                return later.denied();
            }
        }
        byte[] given = token.substring(dot + 1).getBytes(StandardCharsets.UTF_8);
        // Unknown ids cost as much work as known ones, so that times do not reveal them.
        List<byte[]> secrets = candidates.isEmpty()
                ? List.of(NO_SECRET)
                : candidates.stream()
                        .map(key -> key.secret().getBytes(StandardCharsets.UTF_8))
                        .toList();
        int used = -1;
        for (int i = 0; i < secrets.size(); i++) {
            used = MessageDigest.isEqual(given, secrets.get(i)) ? i : used;
        }
        return used >= 0 && !candidates.isEmpty()
                ? new Granted(candidates.get(used))
                : new Denied(Reason.UNKNOWN_KEY, "no key has this id and secret");
    }
}
