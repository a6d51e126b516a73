package dev.penstock.broker.features.destinations.api;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.penstock.broker.base.httpclient.EndpointProxy;
import dev.penstock.broker.base.httpclient.EndpointResponse;
import dev.penstock.broker.base.httpclient.EndpointTransport;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.settings.GroupSettings;
import dev.penstock.broker.engine.settings.Setting;
import dev.penstock.broker.expressions.ValueExpression;
import dev.penstock.broker.features.destinations.webhook.Attempt;
import dev.penstock.broker.features.destinations.webhook.RouteSettings;
import dev.penstock.broker.features.destinations.webhook.WebhookService;
import dev.penstock.broker.features.groups.api.GroupResponses;
import dev.penstock.broker.features.sources.FilterCheck;
import dev.penstock.broker.features.sources.warnings.TransformNames;
import dev.penstock.broker.features.sources.warnings.Warning;
import dev.penstock.broker.features.streams.api.TransformMembers;
import dev.penstock.broker.http.Durations;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.Response;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Webhook;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Webhooks and their requests as JSON. Stateless. */
final class WebhookResponses {

    private static final int SHOWN_BYTES = 1_024;

    private WebhookResponses() {}

    static Response one(
            int status, WebhookService.Shown shown, FilterCheck check, long logIndex, @Nullable String secret) {
        Response response = GroupResponses.json(status, logIndex, out -> {
            out.writeStartObject();
            write(out, shown, check);
            if (secret != null) {
                out.writeStringField("secret", secret);
            }
            out.writeEndObject();
        });
        return secret == null ? response : response.with("Cache-Control", "no-store");
    }

    /** A secret without the webhook's description. */
    static Response secret(int status, WebhookService.Issued issued) {
        return GroupResponses.json(status, issued.logIndex(), out -> {
                    out.writeStartObject();
                    out.writeStringField("name", issued.name());
                    out.writeStringField("secret", issued.secret().reveal());
                    out.writeEndObject();
                })
                .with("Cache-Control", "no-store");
    }

    static void write(JsonGenerator out, WebhookService.Shown shown, FilterCheck check) throws IOException {
        Webhook webhook = shown.webhook();
        GroupState group = shown.group().group();
        out.writeStringField("name", group.name());
        out.writeStringField("url", webhook.url());
        out.writeStringField("method", webhook.method().name());
        out.writeStringField("format", webhook.format().name().toLowerCase(Locale.ROOT));
        out.writeStringField("timeout", Durations.format(webhook.timeoutMillis()));
        out.writeNumberField("batch_size", webhook.batchSize());
        out.writeNumberField("concurrency", webhook.concurrency());
        out.writeObjectField("headers", shown.headers());
        for (Setting<?> route : RouteSettings.ALL) {
            if (group.config().settings().tags().contains(route.tag())) {
                out.writeObjectField(
                        route.name(), route.shownIn(group.config().settings()).orElseThrow());
            }
        }
        writeTransport(out, shown.transport());
        boolean disabled = group.paused() && !webhook.disabled().isEmpty();
        out.writeStringField("state", disabled ? "disabled" : group.paused() ? "paused" : "active");
        String reason = disabled ? webhook.disabled() : shown.fault();
        out.writeStringField("reason", reason.isEmpty() ? null : reason);
        out.writeStringField("failing_since", time(webhook.failingSinceWallMillis()));
        out.writeStringField("paused_until", time(shown.pausedUntilWallMillis()));
        out.writeStringField("stream", shown.group().stream());
        out.writeStringField("ordering", group.config().ordering() == GroupConfig.Ordering.KEY ? "key" : "none");
        TransformMembers.write(out, group.config());
        out.writeNumberField("backlog", shown.group().backlog());
        out.writeNumberField("in_flight", group.leased());
        out.writeNumberField("delayed", group.delayed());
        out.writeNumberField("dead_letters", group.deadLetters());
        GroupResponses.writeWarnings(out, warnings(check, group, shown.group().stream()));
    }

    private static List<Warning> warnings(FilterCheck check, GroupState group, String stream) {
        List<Warning> warnings = new ArrayList<>(check.warnings(group, stream));
        GroupConfig config = group.config();
        Map<String, ValueExpression> routes = RouteSettings.expressions(config.settings());
        Optional<GroupFilter> filter = routes.isEmpty() ? Optional.empty() : GroupFilter.ifReadable(group);
        if (filter.isPresent()) {
            TransformNames names =
                    check.names(GroupSettings.transformOf(config), config.filter(), filter.get(), stream);
            routes.forEach((name, expression) -> names.unknownColumn(expression)
                    .ifPresent(unknown -> warnings.add(new Warning("in " + name + ", " + unknown.getMessage()))));
        }
        return warnings;
    }

    /** Without the credentials of the proxy and the key of the certificate. */
    private static void writeTransport(JsonGenerator out, EndpointTransport transport) throws IOException {
        if (transport.proxy() instanceof EndpointProxy.Through through) {
            out.writeStringField("proxy", through.toString());
        } else {
            out.writeStringField(
                    "proxy", transport.proxy() instanceof EndpointProxy.Direct ? EndpointProxy.NONE : null);
        }
        if (transport.clientCertificate().isEmpty()) {
            out.writeNullField("client_certificate");
            return;
        }
        X509Certificate certificate =
                transport.clientCertificate().get().pair().chain().get(0);
        out.writeObjectFieldStart("client_certificate");
        out.writeStringField("subject", certificate.getSubjectX500Principal().getName());
        out.writeStringField("expires_at", certificate.getNotAfter().toInstant().toString());
        out.writeEndObject();
    }

    static Response attempts(List<Attempt> attempts) {
        return Response.of(200, Response.JSON, Json.bytes(out -> {
            out.writeStartObject();
            out.writeArrayFieldStart("attempts");
            for (Attempt attempt : attempts) {
                out.writeStartObject();
                out.writeStringField("at", time(attempt.wallMillis()));
                out.writeObjectField("events", attempt.events());
                out.writeNumberField("delivery_count", attempt.deliveries());
                out.writeNumberField("failed", attempt.failed());
                writeResponse(out, attempt.status(), attempt.failure(), attempt.millis(), attempt.body());
                out.writeObjectField("headers", attempt.headers());
                out.writeEndObject();
            }
            out.writeEndArray();
            out.writeEndObject();
        }));
    }

    static Response tested(EndpointResponse response) {
        return Response.of(200, Response.JSON, Json.bytes(out -> {
            out.writeStartObject();
            out.writeBooleanField("ok", response.status() / 100 == 2);
            writeResponse(out, response.status(), response.failure(), response.millis(), response.body());
            out.writeObjectField("headers", response.headers());
            out.writeEndObject();
        }));
    }

    private static void writeResponse(JsonGenerator out, int status, String failure, long millis, byte[] body)
            throws IOException {
        if (status == 0) {
            out.writeNullField("status");
        } else {
            out.writeNumberField("status", status);
        }
        out.writeStringField("failure", failure.isEmpty() ? null : failure);
        out.writeStringField("took", Durations.format(millis));
        out.writeStringField("body", new String(body, 0, Math.min(body.length, SHOWN_BYTES), StandardCharsets.UTF_8));
    }

    private static @Nullable String time(long wallMillis) {
        return wallMillis == 0 ? null : Instant.ofEpochMilli(wallMillis).toString();
    }
}
