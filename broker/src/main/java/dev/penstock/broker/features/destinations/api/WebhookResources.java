package dev.penstock.broker.features.destinations.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.penstock.broker.base.httpclient.ClientCertificate;
import dev.penstock.broker.base.secrets.MasterKey;
import dev.penstock.broker.base.text.DurationText;
import dev.penstock.broker.engine.resources.Change;
import dev.penstock.broker.engine.resources.Checks;
import dev.penstock.broker.engine.resources.Kind;
import dev.penstock.broker.engine.resources.Member;
import dev.penstock.broker.engine.resources.Resource;
import dev.penstock.broker.engine.resources.ResourceDefinition;
import dev.penstock.broker.engine.resources.ResourceStore;
import dev.penstock.broker.engine.resources.StoredValues;
import dev.penstock.broker.engine.settings.GroupSettings;
import dev.penstock.broker.engine.settings.Setting;
import dev.penstock.broker.engine.settings.ValueType;
import dev.penstock.broker.features.destinations.webhook.RouteSettings;
import dev.penstock.broker.features.destinations.webhook.SigningSecret;
import dev.penstock.broker.features.destinations.webhook.WebhookChange;
import dev.penstock.broker.features.destinations.webhook.WebhookService;
import dev.penstock.broker.features.groups.api.ConsumerDefinition;
import dev.penstock.broker.features.groups.api.ConsumerResources;
import dev.penstock.broker.http.JsonMembers;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.TaggedFields;
import dev.penstock.storage.model.Webhook;
import dev.penstock.storage.model.WebhookState;
import dev.penstock.storage.model.WebhookTransport;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/** The section {@code webhooks} of a resource file. */
public record WebhookResources(WebhookService webhooks, ConsumerResources consumers, StoredValues values)
        implements ResourceStore {

    private static final Webhook USUAL = new Webhook.Builder().build();

    private static final List<Setting<?>> OF_ENDPOINT = List.of(
            Member.of("url", endpointText(), "The URL of the endpoint.").required(),
            Member.of("method", ValueType.words("POST", "PUT"), "The method of the requests.")
                    .byDefault(USUAL.method().name()),
            Member.of("format", ValueType.words("native", "cloudevents"), "The format of the requests.")
                    .byDefault("native"),
            Member.of(
                            "timeout",
                            ValueType.duration(1, WebhookTransport.MAX_TIMEOUT_MILLIS),
                            "The time that a request may take.")
                    .byDefault(USUAL.timeoutMillis()),
            Member.of("batch_size", ValueType.integer(1, Webhook.MAX_BATCH_SIZE), "The most events in a request.")
                    .byDefault(USUAL.batchSize()),
            Member.of("concurrency", ValueType.integer(1, Webhook.MAX_CONCURRENCY), "The most requests in flight.")
                    .byDefault(USUAL.concurrency()),
            Member.of(
                            "secret",
                            Member.text(text -> SigningSecret.parse(text).reveal()),
                            "The signing secret: whsec_ and 24 to 64 bytes in base64.")
                    .secret(),
            Member.of(
                            "headers",
                            Member.json("type: object", WebhookResources::readHeaders),
                            "Further header fields of each request.")
                    .byDefault(Member.object())
                    .secret(),
            Member.of("proxy", endpointText(), "The URL of an HTTP proxy, or none.")
                    .secret(),
            Member.of(
                            "client_certificate",
                            Member.text(pem -> ClientCertificate.of(pem, pem).pem()),
                            "The client's certificate and its key, in one PEM text.")
                    .secret());

    public static final ResourceDefinition DEFINITION = new ConsumerDefinition(Setting.joined(
            ConsumerDefinition.IDENTITY,
            OF_ENDPOINT,
            RouteSettings.ALL,
            ConsumerDefinition.SELECTION,
            GroupSettings.OF_WEBHOOKS));

    @Override
    public List<ObjectNode> read() {
        return consumers.read(
                Kind.WEBHOOK,
                (members, view, group) ->
                        addEndpoint(members, group, view.webhook(group).orElseThrow()));
    }

    private void addEndpoint(ObjectNode members, GroupState group, WebhookState state) {
        Webhook webhook = state.effective();
        members.put("url", webhook.url())
                .put("method", webhook.method().name())
                .put("format", webhook.format().name().toLowerCase(Locale.ROOT))
                .put("timeout", DurationText.ofMillis(webhook.timeoutMillis()))
                .put("batch_size", webhook.batchSize())
                .put("concurrency", webhook.concurrency());
        members.set("headers", Member.object(webhooks.headers(group.name(), state)));
        BiFunction<MasterKey, byte[], Optional<String>> decrypt =
                (key, stored) -> key.decryptWebhook(group.name(), stored);
        values.putSecret(members, "secret", webhook.secret(), decrypt);
        values.putSecret(members, "proxy", state.transport().proxy(), decrypt);
        values.putSecret(members, "client_certificate", state.transport().clientCertificate(), decrypt);
        values.putSettings(
                members,
                RouteSettings.ALL,
                GroupSettings.owner(group.name()),
                group.config().settings());
    }

    @Override
    public void check(Change change, Checks checks) {
        Resource webhook = change.resource();
        GroupConfig config = config(webhook);
        consumers.check(change, config, checks);
        checks.require(
                webhooks.canStore(webhook.name(), endpoint(change)),
                "headers",
                "expected at most " + Webhook.MAX_HEADER_BYTES + " bytes in all");
        checks.warn(consumers.warnings(webhook, config, Map.of()));
    }

    @Override
    public List<String> effects(Change change) {
        List<String> effects = new ArrayList<>(ConsumerResources.effects(
                change, Map.of("secret", "Requests are also signed with the present secret for 24 hours.")));
        if (change.creates() && !change.resource().members().has("secret")) {
            effects.add("It gets a random signing secret that is not shown. Supply 'secret' to verify signatures.");
        }
        return effects;
    }

    @Override
    public void write(Change change, Run run) {
        Resource webhook = change.resource();
        String name = webhook.name();
        if (change.creates()) {
            GroupConfig config = config(webhook);
            SigningSecret secret = webhook.members().has("secret")
                    ? SigningSecret.parse(webhook.text("secret"))
                    : SigningSecret.create(new SecureRandom());
            consumers.create(
                    change,
                    config,
                    run,
                    start -> webhooks.create(name, webhook.text("stream"), start, config, endpoint(change), secret));
            return;
        }
        if (change.sets("secret")) {
            webhooks.rotate(name, WebhookService.DEFAULT_OVERLAP_MILLIS, SigningSecret.parse(webhook.text("secret")))
                    .join();
        }
        // One command, so that neither URL gets what was selected for the other.
        GroupChange group = consumers.change(change);
        TaggedFields routes = WebhookMembers.routes(JsonMembers.of(change.patch()), values.codec(), name);
        webhooks.update(
                        name,
                        endpoint(change),
                        group.withSettings(group.settings().followedBy(routes)))
                .join();
    }

    @Override
    public void delete(Resource webhook) {
        webhooks.delete(webhook.name()).join();
    }

    private GroupConfig config(Resource webhook) {
        GroupConfig config = consumers.config(webhook);
        return config.withSettings(config.settings()
                .changedBy(WebhookMembers.routes(JsonMembers.of(webhook.members()), values.codec(), webhook.name())));
    }

    private static WebhookChange endpoint(Change change) {
        ObjectNode members = change.creates() ? change.resource().members().deepCopy() : change.patch();
        if (members.hasNonNull("client_certificate")) {
            String pem = members.path("client_certificate").asText();
            members.putObject("client_certificate").put("certificate", pem).put("key", pem);
        }
        if (members.has("headers")) {
            members.set("headers", Member.object(change.replacing("headers")));
        }
        return WebhookMembers.change(JsonMembers.of(members));
    }

    private static ValueType<String> endpointText() {
        return ValueType.text(
                "URL", (text, name) -> WebhookMembers.change(JsonMembers.of(name, TextNode.valueOf(text))));
    }

    private static JsonNode readHeaders(JsonNode value, String name) {
        ValueType.require(value.isObject(), "header fields with a value for each", name);
        ObjectNode supplied = Member.object();
        ObjectNode headers = Member.object();
        value.forEachEntry((header, text) -> {
            if (text.equals(Resource.STORED)) {
                headers.set(header.toLowerCase(Locale.ROOT), text);
            } else {
                supplied.set(header, text);
            }
        });
        WebhookMembers.change(JsonMembers.of(name, supplied)).headers().forEach((header, text) -> {
            ValueType.require(!text.isEmpty(), "a value", name + "." + header);
            headers.put(header, text);
        });
        ValueType.require(headers.size() == value.size(), "each header field once", name);
        return headers;
    }
}
