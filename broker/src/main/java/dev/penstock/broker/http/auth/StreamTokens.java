package dev.penstock.broker.http.auth;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.Request;
import dev.penstock.broker.http.auth.Authenticator.Denied;
import dev.penstock.broker.http.auth.Authenticator.Granted;
import dev.penstock.broker.http.auth.Authenticator.Outcome;
import dev.penstock.broker.http.auth.Authenticator.Reason;
import dev.penstock.expressions.transforms.Transform;
import dev.penstock.expressions.transforms.TransformJson;
import dev.penstock.storage.codec.Hmac;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.StreamName;
import dev.penstock.storage.model.TableVersion;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Creates and checks {@link StreamToken}s for browsers, whose {@code EventSource} sends no header: the token is in the
 * query. Nothing is stored. The text is {@code <id of the key>.<content>.<HMAC-SHA256>}. The HMAC also covers the
 * secret of that key, so that a token ends with it, and its own key is derived from the cluster's secret, so that it
 * reveals nothing of that. Thread-safe.
 */
public final class StreamTokens {

    /** Query parameter of the token. */
    public static final String PARAMETER = "token";

    private static final Base64.Encoder ENCODER = Base64.getUrlEncoder().withoutPadding();

    private static final int PROOF_BYTES = 16;
    private static final Pattern PROOF = Pattern.compile("[0-9a-f]{" + 2 * (Long.BYTES + PROOF_BYTES) + "}");

    private final Hmac sealingKey;
    private final Clock clock;

    public StreamTokens(byte[] clusterSecret, Clock clock) {
        this.sealingKey = new Hmac(new Hmac(clusterSecret).of(ascii("penstock stream token 1")));
        this.clock = clock;
    }

    public Instant now() {
        return clock.instant();
    }

    /** @param maker that may read the stream */
    public String issue(ApiKey maker, StreamToken token) {
        byte[] content = Json.bytes(out -> {
            out.writeStartObject();
            out.writeStringField("stream", token.stream());
            out.writeNumberField("expires", token.expires().toEpochMilli());
            out.writeObjectField("tables", token.filter().tables());
            out.writeObjectField("actions", token.filter().actions());
            out.writeStringField("where", token.filter().where());
            if (!token.transform().isNone()) {
                out.writeObjectField("transform", TransformJson.write(token.transform()));
            }
            if (token.tableVersion() != TableVersion.NONE) {
                out.writeNumberField("table_version", token.tableVersion());
            }
            if (token.followsTables() && !token.filter().tables().isEmpty()) {
                out.writeBooleanField("follows_tables", true);
            }
            if (token.acceptsMissingOldValues()) {
                out.writeBooleanField("missing_old_values", true);
            }
            if (token.hidesUnmatched()) {
                out.writeBooleanField("hide_unmatched", true);
            }
            if (!token.start().equals(TokenStart.EARLIEST)) {
                out.writeNumberField("start_offset", token.start().offset());
                out.writeNumberField("start_micros", token.start().micros());
                out.writeBooleanField("start_is_creation", token.start().isCreation());
            }
            out.writeEndObject();
        });
        String encoded = ENCODER.encodeToString(content);
        return maker.id() + "." + encoded + "." + seal(maker, encoded);
    }

    private String seal(ApiKey maker, String content) {
        return ENCODER.encodeToString(
                sealingKey.of((maker.id() + "." + content + "." + maker.secret()).getBytes(StandardCharsets.UTF_8)));
    }

    /**
     * Returns the proof that a reader was granted what this token shows, from a time on. It is not bound to the maker's key, because a page
     * goes on after a rotation, and it opens nothing without a token.
     */
    public String proof(StreamToken token, long micros) {
        byte[] grant = Json.bytes(out -> {
            out.writeStartArray();
            out.writeString(token.stream());
            out.writeObject(token.filter().tables().stream().sorted().toList());
            out.writeObject(token.filter().actions().stream().sorted().toList());
            out.writeString(token.filter().where());
            out.writeObject(TransformJson.write(token.transform()));
            out.writeBoolean(token.acceptsMissingOldValues());
            out.writeBoolean(token.hidesUnmatched());
            out.writeNumber(micros);
            out.writeEndArray();
        });
        return HexFormat.of().toHexDigits(micros) + HexFormat.of().formatHex(sealingKey.of(grant), 0, PROOF_BYTES);
    }

    /** Returns the time of a {@link #proof} that was made for a token like this one. */
    public OptionalLong provenMicros(StreamToken token, String proof) {
        if (!PROOF.matcher(proof).matches()) {
            return OptionalLong.empty();
        }
        long micros = HexFormat.fromHexDigitsToLong(proof, 0, 2 * Long.BYTES);
        return MessageDigest.isEqual(ascii(proof(token, micros)), ascii(proof))
                ? OptionalLong.of(micros)
                : OptionalLong.empty();
    }

    /** The one in the query; empty if there is none that can be read. */
    static Optional<String> in(Request request) {
        try {
            return request.query(PARAMETER);
        } catch (HttpFailure notWellFormed) {
            return Optional.empty();
        }
    }

    Outcome verify(String text, KeyLookup keys) {
        String[] parts = text.split("\\.", -1);
        if (parts.length != 3) {
            return new Denied(
                    Reason.MALFORMED, "expected a token for streams, as POST /v1/streams/{stream}/tokens makes it");
        }
        return switch (keys.find(parts[0])) {
            case KeyLookup.Later later -> later.denied();
            case KeyLookup.Keys found ->
                found.keys().stream()
                        .filter(key -> MessageDigest.isEqual(ascii(seal(key, parts[1])), ascii(parts[2])))
                        .findFirst()
                        .map(key -> granted(key, content(parts[1])))
                        .orElseGet(
                                () -> new Denied(
                                        Reason.UNKNOWN_KEY,
                                        "the token is damaged, or the key that made it was revoked or rotated; make another one"));
        };
    }

    private Outcome granted(ApiKey maker, StreamToken token) {
        if (isOver(token)) {
            return new Denied(Reason.EXPIRED, "the token expired at " + token.expires() + "; make another one");
        }
        Set<Permission> read = Stream.of(new Permission(
                        Scope.READ, StreamName.parse(token.stream()).origin()))
                .filter(permission -> maker.identity().may(Scope.READ, token.stream()))
                .collect(Collectors.toSet());
        return new Granted(new ApiKey(maker.id(), maker.secret(), read), Optional.of(token));
    }

    boolean isOver(StreamToken token) {
        return !clock.instant().isBefore(token.expires());
    }

    /** Decodes the content of an authentic token. */
    private static StreamToken content(String encoded) {
        JsonNode content = Json.trustedObject(Base64.getUrlDecoder().decode(encoded));
        return new StreamToken(
                content.get("stream").asText(),
                new EventFilter(
                        texts(content.get("tables")),
                        texts(content.get("actions")),
                        content.get("where").asText()),
                content.has("transform") ? TransformJson.read(content.path("transform"), "transform") : Transform.NONE,
                Instant.ofEpochMilli(content.get("expires").asLong()),
                content.path("table_version").asInt(TableVersion.NONE),
                content.path("follows_tables").asBoolean(),
                content.path("missing_old_values").asBoolean(),
                content.path("hide_unmatched").asBoolean(),
                new TokenStart(
                        content.path("start_offset").asLong(),
                        content.path("start_micros").asLong(),
                        content.path("start_is_creation").asBoolean()));
    }

    private static List<String> texts(JsonNode array) {
        List<String> texts = new ArrayList<>(array.size());
        array.forEach(one -> texts.add(one.asText()));
        return texts;
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
