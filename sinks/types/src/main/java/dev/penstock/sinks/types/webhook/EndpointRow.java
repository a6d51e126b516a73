package dev.penstock.sinks.types.webhook;

import static dev.penstock.sinks.types.webhook.EndpointSettings.BATCH_SIZE;
import static dev.penstock.sinks.types.webhook.EndpointSettings.CLIENT_CERTIFICATE;
import static dev.penstock.sinks.types.webhook.EndpointSettings.CONCURRENCY;
import static dev.penstock.sinks.types.webhook.EndpointSettings.FORMAT;
import static dev.penstock.sinks.types.webhook.EndpointSettings.HEADERS;
import static dev.penstock.sinks.types.webhook.EndpointSettings.METHOD;
import static dev.penstock.sinks.types.webhook.EndpointSettings.OVERLAP;
import static dev.penstock.sinks.types.webhook.EndpointSettings.PREVIOUS_SECRET;
import static dev.penstock.sinks.types.webhook.EndpointSettings.PREVIOUS_UNTIL;
import static dev.penstock.sinks.types.webhook.EndpointSettings.PROXY;
import static dev.penstock.sinks.types.webhook.EndpointSettings.SECRET;
import static dev.penstock.sinks.types.webhook.EndpointSettings.TIMEOUT;
import static dev.penstock.sinks.types.webhook.EndpointSettings.URL;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.settings.SecretUrl;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.expressions.settings.SettingCodec;
import dev.penstock.sinks.types.settings.SealedFields;
import dev.penstock.sinks.types.spi.SinkConfig;
import dev.penstock.sinks.types.spi.SinkType;
import dev.penstock.sinks.types.spi.StoredForm;
import dev.penstock.sinks.types.spi.StoredSink;
import dev.penstock.storage.model.GroupParts;
import dev.penstock.storage.model.TaggedFields;
import dev.penstock.storage.model.Webhook;
import dev.penstock.storage.model.WebhookState;
import dev.penstock.storage.model.WebhookTransport;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Stores the settings of a webhook in the row of its endpoint, and the tagged ones among the fields of its group. */
public final class EndpointRow implements StoredForm {

    private final SettingCodec codec;
    private final Clock wallClock;
    private final SecureRandom random = new SecureRandom();

    public EndpointRow(SettingCodec codec, Clock wallClock) {
        this.codec = codec;
        this.wallClock = wallClock;
    }

    @Override
    public List<Setting<?>> settings(SinkType type) {
        return Stream.concat(type.allSettings().stream(), Stream.<Setting<?>>of(PREVIOUS_SECRET, PREVIOUS_UNTIL))
                .toList();
    }

    @Override
    public Optional<JsonNode> read(StoredSink sink, Setting<?> setting) {
        String name = sink.name();
        Webhook row = sink.row().orElseThrow().effective();
        WebhookTransport transport = sink.row().orElseThrow().transport();
        return switch (setting.name()) {
            case "url" ->
                json(
                        URL,
                        SealedFields.of(codec, name, sink.group().config().settings())
                                .url(URL)
                                .orElse(row.url()));
            case "method" -> json(METHOD, row.method().name());
            case "format" -> json(FORMAT, row.format().name().toLowerCase(Locale.ROOT));
            case "timeout" -> json(TIMEOUT, row.timeoutMillis());
            case "batch_size" -> json(BATCH_SIZE, row.batchSize());
            case "concurrency" -> json(CONCURRENCY, row.concurrency());
            case "headers" ->
                Optional.of(headers(open(name, "headers", row.headers()).orElse("")));
            case "secret" -> open(name, "signing secret", row.secret()).map(TextNode::valueOf);
            case "proxy" -> open(name, "proxy", transport.proxy()).map(TextNode::valueOf);
            case "client_certificate" ->
                open(name, "client certificate", transport.clientCertificate()).map(TextNode::valueOf);
            // Requests can do without this one, so another master key is no fault.
            case "previous_secret" -> decrypt(name, row.previousSecret()).map(TextNode::valueOf);
            case "previous_until" -> json(PREVIOUS_UNTIL, row.previousUntilWallMillis());
            default ->
                codec.json(
                        setting,
                        GroupSettings.owner(name),
                        sink.group().config().settings());
        };
    }

    @Override
    public Optional<JsonNode> readUnsealed(StoredSink sink, Setting<?> url) {
        return json(URL, sink.row().orElseThrow().webhook().url());
    }

    private static <T> Optional<JsonNode> json(Setting<T> setting, T value) {
        return Optional.of(setting.type().writer().apply(value));
    }

    private static JsonNode headers(String lines) {
        ObjectNode headers = JsonNodeFactory.instance.objectNode();
        lines.lines().map(line -> line.split(":", 2)).forEach(field -> headers.put(field[0], field[1]));
        return headers;
    }

    @Override
    public Write create(SinkType type, SinkConfig sink, Optional<StoredSink> known) {
        return write(
                sink.name(),
                new WebhookState(0, 0, new Webhook.Builder().build(), WebhookTransport.NONE),
                TaggedFields.NONE,
                sink.values());
    }

    @Override
    public Write change(StoredSink sink, SettingValues given) {
        return write(
                sink.name(), sink.row().orElseThrow(), sink.group().config().settings(), given);
    }

    private Write write(String name, WebhookState before, TaggedFields stored, SettingValues given) {
        Webhook.Builder row = before.webhook().change();
        SealedFields known = SealedFields.of(codec, name, stored);
        SealedFields sealed = given.get(URL).map(known::withUrl).orElse(known);
        given.get(URL).ifPresent(url -> row.url(sealed.hasUrl() ? SecretUrl.origin(url) : url));
        Optional<String> newUrl = given.get(URL)
                .filter(url -> known.hasUrl()
                        ? !known.hasUrl(url)
                        : !url.equals(before.webhook().url()));
        // An endpoint at another URL has all the time to recover.
        newUrl.ifPresent(url -> row.failingSinceWallMillis(0));
        changed(given, METHOD).map(Webhook.Method::valueOf).ifPresent(row::method);
        changed(given, FORMAT).ifPresent(word -> row.format(Webhook.Format.valueOf(word.toUpperCase(Locale.ROOT))));
        changed(given, TIMEOUT).ifPresent(millis -> row.timeoutMillis(Math.min(millis, Webhook.MAX_TIMEOUT_MILLIS)));
        changed(given, BATCH_SIZE).ifPresent(row::batchSize);
        changed(given, CONCURRENCY).ifPresent(row::concurrency);
        if (given.all().containsKey(HEADERS)) {
            row.headers(encryptHeaders(name, given.all().get(HEADERS)));
        }
        // A repeated request must not push out the secret that the endpoint still has.
        byte[] present = before.webhook().secret();
        given.get(SECRET)
                .filter(secret -> !decrypt(name, present).equals(Optional.of(secret)))
                .ifPresent(secret -> {
                    long overlap = present.length == 0 ? 0 : given.getOrDefault(OVERLAP);
                    if (overlap > 0) {
                        requireKeptOverlap(name, before.webhook(), secret);
                    }
                    row.secret(encrypt(name, secret))
                            .previousSecret(overlap > 0 ? present : new byte[0])
                            .previousUntilWallMillis(overlap > 0 ? wallClock.millis() + overlap : 0);
                });
        TaggedFields fields = codec.change(given, GroupSettings.owner(name), stored);
        GroupParts parts =
                GroupParts.ofWebhook(before.revision(), row.build(), transport(name, before.transport(), given));
        return new Write(
                fields.followedBy(sealed.stored().differingFrom(stored)),
                parts,
                newUrl.isPresent() || !fields.isEmpty());
    }

    /** A return to the previous secret ends none, and one that cannot be decrypted signs nothing. */
    private void requireKeptOverlap(String name, Webhook before, String secret) {
        if (wallClock.millis() < before.previousUntilWallMillis()
                && decrypt(name, before.previousSecret())
                        .filter(previous -> !previous.equals(secret))
                        .isPresent()) {
            throw new Refused(
                    ErrorCode.GROUP_CHANGED,
                    "the secret of the webhook '" + name
                            + "' was rotated already, and another secret would end the old one, which its endpoint may still use."
                            + " Wait until the overlap has ended. Or pause the webhook, rotate with --overlap 0, give the endpoint the new secret, and resume it");
        }
    }

    private static <T> Optional<T> changed(SettingValues given, Setting<T> setting) {
        return given.all().containsKey(setting) ? given.get(setting).or(setting::defaultValue) : Optional.empty();
    }

    /** Returns nothing if the webhook needs no transport, because a command with one needs feature level 5. */
    private Optional<WebhookTransport> transport(String name, WebhookTransport before, SettingValues given) {
        long timeout = changed(given, TIMEOUT).orElse(before.longTimeoutMillis());
        BiFunction<Setting<String>, byte[], byte[]> sealed =
                (setting, stored) -> given.all().containsKey(setting)
                        ? encrypt(name, given.get(setting).orElse(""))
                        : stored;
        WebhookTransport after = new WebhookTransport(
                timeout > Webhook.MAX_TIMEOUT_MILLIS ? timeout : 0,
                sealed.apply(PROXY, before.proxy()),
                sealed.apply(CLIENT_CERTIFICATE, before.clientCertificate()));
        return before.isNone() && after.isNone() ? Optional.empty() : Optional.of(after);
    }

    private byte[] encryptHeaders(String name, JsonNode headers) {
        byte[] sealed = encrypt(
                name,
                headers.propertyStream()
                        .sorted(Map.Entry.comparingByKey())
                        .map(field -> field.getKey() + ":" + field.getValue().asText() + "\n")
                        .collect(Collectors.joining()));
        if (sealed.length > Webhook.MAX_HEADER_BYTES) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST,
                    "expected at most " + Webhook.MAX_HEADER_BYTES + " bytes in all for 'headers'");
        }
        return sealed;
    }

    /** An empty text is stored as no bytes. */
    private byte[] encrypt(String name, String text) {
        if (text.isEmpty()) {
            return new byte[0];
        }
        return codec.masterKey()
                .orElseThrow(() -> new Refused(
                        ErrorCode.MASTER_KEY,
                        "the leader has no master key to encrypt secrets with; configure the same cluster.master_key on all"
                                + " nodes and restart them one by one"))
                .encryptWebhook(name, text, random);
    }

    private Optional<String> decrypt(String name, byte[] stored) {
        return codec.masterKey().flatMap(key -> key.decryptWebhook(name, stored));
    }

    private Optional<String> open(String name, String what, byte[] stored) {
        Optional<String> text = decrypt(name, stored);
        if (text.isEmpty() && stored.length > 0) {
            throw new Refused(
                    ErrorCode.MASTER_KEY,
                    "the " + what + " of webhook '" + name + "' cannot be read with the leader's master key; give"
                            + " all nodes the cluster.master_key of before, or replace the " + what);
        }
        return text;
    }
}
