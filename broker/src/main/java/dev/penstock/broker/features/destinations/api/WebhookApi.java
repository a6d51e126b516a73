package dev.penstock.broker.features.destinations.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.base.ports.DefaultStream;
import dev.penstock.broker.engine.events.EventId;
import dev.penstock.broker.engine.events.Offsets;
import dev.penstock.broker.features.deadletters.api.DeadLetterApi;
import dev.penstock.broker.features.destinations.webhook.Attempt;
import dev.penstock.broker.features.destinations.webhook.WebhookChange;
import dev.penstock.broker.features.destinations.webhook.WebhookService;
import dev.penstock.broker.features.destinations.webhook.WebhookSinks;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.api.CreateGroup;
import dev.penstock.broker.features.groups.api.GroupBackfill;
import dev.penstock.broker.features.groups.api.GroupResponses;
import dev.penstock.broker.features.groups.api.RetryNow;
import dev.penstock.broker.features.sources.BackfillRecipients;
import dev.penstock.broker.features.sources.BackfillService;
import dev.penstock.broker.features.streams.api.StartPositions;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.JsonMembers;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.storage.model.ApiKeyState;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.TaggedFields;
import dev.penstock.storage.model.Webhook;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Webhooks: groups whose messages Penstock sends to an HTTP endpoint. Thread-safe. */
final class WebhookApi {

    private final GroupService groups;
    private final BackfillService backfills;
    private final WebhookService webhooks;
    private final WebhookSinks sinks;
    private final ReaderPool readers;
    private final DefaultStream defaultStream;

    WebhookApi(
            GroupService groups,
            BackfillService backfills,
            WebhookService webhooks,
            WebhookSinks sinks,
            ReaderPool readers,
            DefaultStream defaultStream) {
        this.groups = groups;
        this.backfills = backfills;
        this.webhooks = webhooks;
        this.sinks = sinks;
        this.readers = readers;
        this.defaultStream = defaultStream;
    }

    /** {@code POST /v1/webhooks}: 201, with the signing secret. */
    CompletableFuture<Response> create(Exchange exchange) {
        exchange.request().onlyQuery();
        JsonMembers members = JsonMembers.ofBody(exchange.request());
        String name = GroupNames.checkedGroup(members.requiredText("name"));
        String stream = GroupNames.checked(members.text("stream").orElseGet(defaultStream::required), "stream");
        StartPosition start = members.any("start")
                .map(node -> StartPositions.parse(node, "start"))
                .orElseGet(StartPosition.Latest::new);
        members.requiredText("url");
        WebhookChange settings = WebhookMembers.change(members);
        if (members.has("visibility_timeout")) {
            throw HttpFailure.invalid("expected 'timeout', the time for a request, instead of 'visibility_timeout'");
        }
        GroupConfig ofGroup = CreateGroup.config(members, webhooks.settings(), name);
        GroupConfig config = ofGroup.withSettings(
                ofGroup.settings().changedBy(WebhookMembers.routes(members, webhooks.settings(), name)));
        GroupBackfill.Wanted wanted = GroupBackfill.Wanted.read(members);
        members.end();
        CreateGroup.checkDeadLetterGroup(groups, name, config.deadLetterGroup());
        Supplier<CompletableFuture<WebhookService.Issued>> create =
                () -> webhooks.create(name, stream, start, config, settings);
        CompletableFuture<Response> created;
        if (wanted == GroupBackfill.Wanted.NONE) {
            created = create.get().thenCompose(issued -> shown(201, issued));
        } else {
            List<String> tables = GroupBackfill.tables(backfills, stream, config.filter(), "webhook");
            GroupBackfill backfill =
                    new GroupBackfill(backfills, name, stream, tables, wanted == GroupBackfill.Wanted.EXCLUSIVE);
            created = backfill.others(readers)
                    .thenCompose(others -> create.get().thenCompose(issued -> withBackfill(issued, backfill, others)));
        }
        return created.thenApply(response -> response.with("Location", "/v1/webhooks/" + name));
    }

    /** A backfill that does not start is a warning, because an error would lose the signing secret. */
    private CompletableFuture<Response> withBackfill(
            WebhookService.Issued issued, GroupBackfill backfill, BackfillRecipients others) {
        return backfill.start(Long.MAX_VALUE)
                .handle(WebhookApi::backfillMembers)
                .thenCompose(members -> shown(201, issued).thenApply(response -> {
                    ObjectNode body = Json.trustedObject(response.body().get(0));
                    members.accept(body);
                    body.putPOJO("backfill_recipients", others);
                    return GroupResponses.json(201, issued.logIndex(), out -> out.writeTree(body))
                            .with("Cache-Control", "no-store");
                }));
    }

    private static Consumer<ObjectNode> backfillMembers(List<Long> ids, @Nullable Throwable failure) {
        if (failure == null) {
            return body -> ids.forEach(body.putArray("backfills")::add);
        }
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        return body -> body.withArrayProperty("warnings")
                .add("the backfill may not have started (see penstock backfill ls): " + cause.getMessage());
    }

    /** {@code GET /v1/webhooks}. */
    CompletableFuture<Response> list(Exchange exchange) {
        exchange.request().onlyQuery();
        return readers.read(webhooks::list)
                .thenApply(all -> Response.of(200, Response.JSON, Json.bytes(out -> {
                    out.writeStartObject();
                    out.writeArrayFieldStart("webhooks");
                    for (WebhookService.Shown one : all) {
                        out.writeStartObject();
                        WebhookResponses.write(out, one, backfills.filterCheck());
                        out.writeEndObject();
                    }
                    out.writeEndArray();
                    out.writeEndObject();
                })));
    }

    /** {@code GET /v1/webhooks/{webhook}}. */
    CompletableFuture<Response> show(Exchange exchange) {
        exchange.request().onlyQuery();
        return shown(200, name(exchange), -1, null);
    }

    /** {@code PATCH /v1/webhooks/{webhook}}: the settings named. */
    CompletableFuture<Response> update(Exchange exchange) {
        exchange.request().onlyQuery();
        String name = name(exchange);
        JsonMembers members = JsonMembers.ofBody(exchange.request());
        WebhookChange settings = WebhookMembers.change(members);
        TaggedFields routes = WebhookMembers.routes(members, webhooks.settings(), name);
        members.end();
        return webhooks.update(name, settings, routes).thenCompose(index -> shown(200, name, index, null));
    }

    /** {@code DELETE /v1/webhooks/{webhook}}: 204, with the group. */
    CompletableFuture<Response> delete(Exchange exchange) {
        exchange.request().onlyQuery();
        return webhooks.delete(name(exchange)).thenApply(Response.empty(204)::withLogIndex);
    }

    /** {@code POST /v1/webhooks/{webhook}/pause} and {@code …/resume}. */
    CompletableFuture<Response> pause(Exchange exchange, boolean paused) {
        exchange.request().onlyQuery();
        String name = name(exchange);
        return webhooks.pause(name, paused).thenCompose(index -> shown(200, name, index, null));
    }

    /** {@code POST /v1/webhooks/{webhook}/retry-now}. */
    CompletableFuture<Response> retryNow(Exchange exchange) {
        return RetryNow.handle(exchange, name(exchange), webhooks::retryNow);
    }

    /** {@code POST /v1/webhooks/{webhook}/test}: sends one made-up event now. */
    CompletableFuture<Response> test(Exchange exchange) {
        exchange.request().onlyQuery();
        return sinks.test(name(exchange)).thenApply(WebhookResponses::tested);
    }

    /** {@code POST /v1/webhooks/test}: the same for settings that are not saved. */
    CompletableFuture<Response> testUnsaved(Exchange exchange) {
        exchange.request().onlyQuery();
        JsonMembers members = JsonMembers.ofBody(exchange.request());
        members.requiredText("url");
        WebhookChange settings = WebhookMembers.change(members);
        members.end();
        return sinks.test(settings).thenApply(WebhookResponses::tested);
    }

    /** How long a test may take. At least a minute, because a follower may not know the webhook yet. */
    long testMillis(Exchange exchange) {
        return Math.max(Webhook.MAX_TIMEOUT_MILLIS, webhooks.timeoutMillis(exchange.parameter("webhook")));
    }

    /** {@code GET /v1/webhooks/{webhook}/attempts}: the newest first. */
    CompletableFuture<Response> attempts(Exchange exchange) {
        exchange.request().onlyQuery("event");
        String name = name(exchange);
        Optional<Predicate<Attempt>> event = exchange.request().query("event").map(WebhookApi::hasEvent);
        return readers.read(() -> webhooks.describe(name)).thenApply(known -> {
            List<Attempt> attempts = sinks.attempts(name);
            return WebhookResponses.attempts(
                    event.isEmpty()
                            ? attempts
                            : attempts.stream().filter(event.get()).toList());
        });
    }

    /** @param wanted an id, as ULID or UUID, or an offset, as a trace takes them */
    private static Predicate<Attempt> hasEvent(String wanted) {
        Optional<UUID> id = EventId.parse(wanted);
        if (id.isPresent()) {
            String ulid = EventId.text(id.get());
            return attempt -> attempt.events().contains(ulid);
        }
        try {
            long offset = Offsets.parse(wanted);
            return attempt -> attempt.offsets().contains(offset);
        } catch (IllegalArgumentException e) {
            throw HttpFailure.invalid(
                    "expected the id or offset of an event for 'event', but got '" + HttpFailure.shown(wanted) + "'");
        }
    }

    /** {@code POST /v1/webhooks/{webhook}/rotate-secret}: 200, with the new signing secret. */
    CompletableFuture<Response> rotate(Exchange exchange) {
        exchange.request().onlyQuery();
        String name = name(exchange);
        OptionalLong overlap = OptionalLong.empty();
        if (exchange.request().body().length > 0) {
            JsonMembers members = JsonMembers.ofBody(exchange.request());
            overlap = members.durationMillis("overlap", ApiKeyState.MAX_OVERLAP_MILLIS);
            members.end();
        }
        return webhooks.rotate(name, overlap.orElse(WebhookService.DEFAULT_OVERLAP_MILLIS))
                .thenCompose(issued -> shown(200, issued));
    }

    /** {@code POST /v1/webhooks/{webhook}/recover}: redrives the dead letters since a time. */
    CompletableFuture<Response> recover(Exchange exchange) {
        exchange.request().onlyQuery();
        String name = name(exchange);
        JsonMembers members = JsonMembers.ofBody(exchange.request());
        Instant since = time(members.requiredText("since"));
        long from = members.offset("offset").orElse(0);
        members.end();
        return readers.read(() -> webhooks.lostSince(name, since.toEpochMilli(), from))
                .thenCompose(webhooks::recover)
                .thenApply(changed -> DeadLetterApi.redriven(changed, false));
    }

    private static Instant time(String text) {
        try {
            return OffsetDateTime.parse(text).toInstant();
        } catch (DateTimeParseException e) {
            throw HttpFailure.invalid("expected a time such as 2026-11-21T10:00:00Z for 'since', but got '"
                    + HttpFailure.shown(text) + "'");
        }
    }

    private static String name(Exchange exchange) {
        return GroupNames.checkedGroup(exchange.parameter("webhook"));
    }

    /** Nobody can ask for the secret again: it is returned also if the rest cannot be read. */
    private CompletableFuture<Response> shown(int status, WebhookService.Issued issued) {
        return shown(status, issued.name(), issued.logIndex(), issued.secret().reveal())
                .exceptionally(failure -> WebhookResponses.secret(status, issued));
    }

    private CompletableFuture<Response> shown(int status, String name, long logIndex, @Nullable String secret) {
        return readers.read(() -> webhooks.describe(name))
                .thenApply(shown -> WebhookResponses.one(
                        status,
                        shown,
                        backfills.filterCheck(),
                        Math.max(logIndex, shown.group().logIndex()),
                        secret));
    }
}
