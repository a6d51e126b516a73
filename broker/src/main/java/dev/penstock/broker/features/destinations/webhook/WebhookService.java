package dev.penstock.broker.features.destinations.webhook;

import dev.penstock.broker.base.httpclient.EndpointTransport;
import dev.penstock.broker.base.ports.AppliedState;
import dev.penstock.broker.base.ports.ErrorCode;
import dev.penstock.broker.base.ports.GroupCommandExecutor;
import dev.penstock.broker.base.ports.ReadWhenApplied;
import dev.penstock.broker.base.ports.Refused;
import dev.penstock.broker.base.secrets.MasterKey;
import dev.penstock.broker.engine.delivery.RetryService;
import dev.penstock.broker.engine.settings.SettingCodec;
import dev.penstock.broker.features.deadletters.DeadLetterService;
import dev.penstock.broker.features.groups.GroupDescription;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupParts;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.TaggedFields;
import dev.penstock.storage.model.Webhook;
import dev.penstock.storage.model.WebhookState;
import dev.penstock.storage.model.WebhookTransport;
import java.net.URI;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates, changes and describes webhooks: groups with an endpoint. All else that a group can do is in {@link
 * GroupService}. Thread-safe; on a ready leader only. Futures complete exceptionally with {@link Refused} only.
 */
public final class WebhookService {

    /** How long the old secret signs too after a rotation. */
    public static final long DEFAULT_OVERLAP_MILLIS = TimeUnit.HOURS.toMillis(24);

    private static final Logger LOG = LoggerFactory.getLogger(WebhookService.class);

    private static final GroupChange NO_CHANGE = new GroupChange.Builder().build();

    /** A new signing secret: shown once. */
    public record Issued(long logIndex, String name, SigningSecret secret) {}

    /**
     * @param headers names of the further header fields
     * @param fault why the leader cannot send anything; empty if it can
     * @param pausedUntilWallMillis end of the pause that the endpoint has asked for, or needs; 0 = none
     */
    public record Shown(
            GroupDescription group,
            Webhook webhook,
            List<String> headers,
            EndpointTransport transport,
            String fault,
            long pausedUntilWallMillis) {}

    /** @param numbers of the dead letters to redrive, from the page that was looked at */
    public record Lost(String name, List<Long> numbers, DeadLetterService.Page page) {}

    /**
     * @param names of all webhooks
     * @param active endpoints to which messages are to be sent
     * @param disabled names
     */
    record Current(List<String> names, List<Endpoint> active, List<String> disabled) {
        static final Current NONE = new Current(List.of(), List.of(), List.of());
    }

    private final GroupService groups;
    private final AppliedState state;
    private final ReadWhenApplied<Current> current;
    private final EndpointSecrets secrets;
    private final SettingCodec settingCodec;
    private final Clock wallClock;
    private final String cluster;
    /** These are called after each change that is made here. */
    final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    /** The leader keeps here until when each endpoint is left alone. */
    final Map<String, Long> pauses = new ConcurrentHashMap<>();
    /** Webhooks whose secrets cannot be opened: each is logged once. */
    private final Set<String> unreadable = ConcurrentHashMap.newKeySet();

    /** @param cluster for the source of CloudEvents */
    public WebhookService(
            GroupService groups, AppliedState state, Optional<MasterKey> masterKey, Clock wallClock, String cluster) {
        this.groups = groups;
        this.state = state;
        this.current = new ReadWhenApplied<>(state, this::current);
        this.secrets = new EndpointSecrets(masterKey);
        this.settingCodec = new SettingCodec(state::hasFeatureLevel, masterKey);
        this.wallClock = wallClock;
        this.cluster = cluster;
    }

    /** Returns the codec for the further settings of a new webhook's group. */
    public SettingCodec settings() {
        return settingCodec;
    }

    /** @param settings with a URL */
    public CompletableFuture<Issued> create(
            String name, String stream, StartPosition start, GroupConfig config, WebhookChange settings) {
        return create(name, stream, start, config, settings, secrets.create());
    }

    public CompletableFuture<Issued> create(
            String name,
            String stream,
            StartPosition start,
            GroupConfig config,
            WebhookChange settings,
            SigningSecret secret) {
        try {
            Webhook webhook = settings.applyTo(new Webhook.Builder())
                    .headers(secrets.encrypt(name, settings.applyTo(Map.of())))
                    .secret(secrets.encrypt(name, secret.reveal()))
                    .build();
            Optional<WebhookTransport> transport =
                    settings.applyTo(WebhookTransport.NONE, text -> secrets.encrypt(name, text));
            return groups.create(
                            name, stream, start, config, new TreeMap<>(), GroupParts.ofWebhook(0, webhook, transport))
                    .thenApply(created -> {
                        if (created.existed()) {
                            throw new Refused(
                                            ErrorCode.GROUP_EXISTS,
                                            "expected another name: there is a group '" + name + "' already")
                                    .withLogIndex(created.logIndex());
                        }
                        changed();
                        return new Issued(created.logIndex(), name, secret);
                    });
        } catch (Refused refused) {
            return CompletableFuture.failedFuture(refused);
        }
    }

    public CompletableFuture<Long> update(String name, WebhookChange settings) {
        return update(name, settings, TaggedFields.NONE);
    }

    /** A new URL or route gets the messages that wait for a retry at once. */
    public CompletableFuture<Long> update(String name, WebhookChange settings, TaggedFields routes) {
        return update(name, settings, NO_CHANGE.withSettings(routes));
    }

    /** Changes the endpoint and its group in one command. */
    public CompletableFuture<Long> update(String name, WebhookChange settings, GroupChange group) {
        AtomicBoolean moved = new AtomicBoolean();
        CompletableFuture<Long> updated = submit(name, group, before -> {
            moved.set(settings.url()
                    .filter(url -> !url.equals(URI.create(before.webhook().url())))
                    .isPresent());
            return WebhookWrites.update(name, before, settings, secrets);
        });
        return updated.thenCompose(index -> moved.get() || !group.settings().isEmpty()
                ? groups.retries().afterRepair(name).thenApply(retried -> index)
                : updated);
    }

    /** See {@link RetryService#retryNow}. Refused for a group without an endpoint. */
    public CompletableFuture<RetryService.Retried> retryNow(String name, OptionalLong offset) {
        return ifWebhook(name).thenCompose(found -> groups.retries().retryNow(name, offset));
    }

    /** Deletes the group with its endpoint. */
    public CompletableFuture<Long> delete(String name) {
        return ifWebhook(name).thenCompose(found -> groups.delete(name)).thenApply(index -> {
            changed();
            return index;
        });
    }

    private CompletableFuture<WebhookState> ifWebhook(String name) {
        return CompletableFuture.completedFuture(name).thenApply(this::named);
    }

    private WebhookState named(String name) {
        try (MachineView view = state.openView()) {
            return named(view, name);
        }
    }

    /**
     * Dead letters since a time, of a bounded number that is looked at. Reads the store.
     *
     * @param from no lower number
     */
    public Lost lostSince(String name, long wallMillis, long from) {
        named(name);
        DeadLetterService.Page page =
                groups.deadLetters().list(new DeadLetterService.Query(name, from, DeadLetterService.MAX_LISTED, false));
        List<Long> numbers = page.deadLetters().stream()
                .map(DeadLetterService.Listed::deadLetter)
                .filter(deadLetter -> deadLetter.deadLetteredWallMillis() >= wallMillis)
                .map(DeadLetter::number)
                .toList();
        return new Lost(name, numbers, page);
    }

    /** Redrives them. */
    public CompletableFuture<DeadLetterService.Changed> recover(Lost lost) {
        int looked = lost.page().deadLetters().size();
        OptionalLong next = lost.page().next();
        if (lost.numbers().isEmpty()) {
            return CompletableFuture.completedFuture(
                    new DeadLetterService.Changed(lost.page().logIndex(), 0, looked, next));
        }
        List<Long> numbers = lost.numbers();
        return groups.deadLetters()
                .redrive(new DeadLetterService.Selection(
                        lost.name(), EventFilter.ALL, numbers, numbers.get(0), numbers.size()))
                // A redrive that takes long ends early, within the page.
                .thenApply(changed -> new DeadLetterService.Changed(
                        changed.logIndex(),
                        changed.changed(),
                        looked,
                        changed.next().isPresent() ? changed.next() : next));
    }

    /** Pauses or resumes; a resumed webhook retries its waiting messages at once, and has all the time again to recover. */
    public CompletableFuture<Long> pause(String name, boolean paused) {
        return change(
                name,
                new GroupChange.Builder().paused(paused).build(),
                before -> before.change().disabled("").failingSinceWallMillis(0).build());
    }

    /** @param overlapMillis how long the old secret signs too */
    public CompletableFuture<Issued> rotate(String name, long overlapMillis) {
        return rotate(name, overlapMillis, secrets.create());
    }

    public CompletableFuture<Issued> rotate(String name, long overlapMillis, SigningSecret secret) {
        return change(
                        name,
                        NO_CHANGE,
                        before -> before.change()
                                .previousSecret(overlapMillis > 0 ? before.secret() : new byte[0])
                                .previousUntilWallMillis(overlapMillis > 0 ? wallClock.millis() + overlapMillis : 0)
                                .secret(secrets.encrypt(name, secret.reveal()))
                                .build())
                .thenApply(index -> new Issued(index, name, secret));
    }

    /** Pauses the webhook for a reason that its status has. Does nothing if it was changed meanwhile. */
    CompletableFuture<Long> disable(String name, long revision, String reason) {
        GroupChange pause = new GroupChange.Builder().paused(true).build();
        return change(
                        name,
                        OptionalLong.of(revision),
                        pause,
                        before -> before.change().disabled(reason).build())
                .thenApply(index -> {
                    LOG.warn("Webhook {} is disabled: {}; resume it once the endpoint works", name, reason);
                    return index;
                });
    }

    /** Does nothing if the webhook was changed meanwhile. A time of 0 means that the endpoint works. */
    CompletableFuture<Long> failingSince(String name, long revision, long wallMillis) {
        return change(
                name,
                OptionalLong.of(revision),
                NO_CHANGE,
                before -> before.change().failingSinceWallMillis(wallMillis).build());
    }

    private CompletableFuture<Long> change(String name, GroupChange change, Function<Webhook, Webhook> webhook) {
        return change(name, OptionalLong.empty(), change, webhook);
    }

    /** @param revision that the webhook must have, if any */
    private CompletableFuture<Long> change(
            String name, OptionalLong revision, GroupChange change, Function<Webhook, Webhook> webhook) {
        return submit(name, change, before -> {
            if (revision.orElse(before.revision()) != before.revision()) {
                throw new Refused(ErrorCode.GROUP_CHANGED, "webhook '" + name + "' was changed meanwhile");
            }
            return GroupParts.ofWebhook(before.revision(), webhook.apply(before.webhook()), Optional.empty());
        });
    }

    private CompletableFuture<Long> submit(String name, GroupChange change, Function<WebhookState, GroupParts> parts) {
        return groups.update(name, change, group -> {
                    try (MachineView view = state.openView()) {
                        return parts.apply(named(view, name));
                    }
                })
                .thenApply(updated -> {
                    changed();
                    return updated.logIndex();
                });
    }

    private void changed() {
        listeners.forEach(Runnable::run);
    }

    private static WebhookState named(MachineView view, String name) {
        return view.webhook(GroupCommandExecutor.named(view, name))
                .orElseThrow(() -> new Refused(
                                ErrorCode.UNKNOWN_GROUP,
                                "expected a webhook, but '" + name + "' is a group without an endpoint")
                        .withLogIndex(view.appliedIndex()));
    }

    /** All webhooks in order of name. Reads the store. */
    public List<Shown> list() {
        Map<Integer, WebhookState> webhooks = new HashMap<>();
        try (MachineView view = state.openView()) {
            view.webhooks().forEach(webhook -> webhooks.put(webhook.groupId(), webhook));
        }
        return groups.catalog().describe(webhooks.keySet()).stream()
                .map(group -> shown(
                        group, Objects.requireNonNull(webhooks.get(group.group().id()))))
                .toList();
    }

    /** Refused if there is no such webhook. Reads the store. */
    public Shown describe(String name) {
        try (MachineView view = state.openView()) {
            return shown(groups.describe(name), named(view, name));
        }
    }

    private Shown shown(GroupDescription group, WebhookState state) {
        EndpointSecrets.Opened opened = secrets.open(group.group().name(), state);
        List<String> headers = List.copyOf(opened.headers().keySet());
        long pausedUntil = pauses.getOrDefault(group.group().name(), 0L);
        long shownPause = pausedUntil > wallClock.millis() ? pausedUntil : 0;
        return new Shown(group, state.effective(), headers, opened.transport(), opened.fault(), shownPause);
    }

    /** Returns the further header fields with their values, which are secrets. */
    public Map<String, String> headers(String name, WebhookState webhook) {
        return secrets.open(name, webhook).headers();
    }

    /** Returns whether the header fields are within their limit once they are encrypted. */
    public boolean canStore(String name, WebhookChange settings) {
        return secrets.encrypt(name, settings.applyTo(Map.of())).length <= Webhook.MAX_HEADER_BYTES;
    }

    /** Whether this leader sends nothing to the webhook, because it cannot open its secrets. */
    public boolean isUnreadable(String name) {
        return unreadable.contains(name);
    }

    /** The timeout of a webhook's requests, as far as this node has applied it; 0 if it knows no such webhook. */
    public long timeoutMillis(String name) {
        try {
            return named(name).effective().timeoutMillis();
        } catch (Refused unknown) {
            return 0;
        }
    }

    /** Endpoint of a webhook, for a single request. */
    Endpoint endpoint(String name) {
        try (MachineView view = state.openView()) {
            return open(view, GroupCommandExecutor.named(view, name), named(view, name));
        }
    }

    /** Endpoint that is not stored, for a single request. Its signing secret is used for nothing else. */
    Endpoint endpoint(WebhookChange settings) {
        return settings.unsaved("/penstock/" + cluster, secrets.create());
    }

    /** All webhooks, as the leader task needs them. */
    Current current() {
        return current.get();
    }

    private Current current(MachineView view) {
        List<String> names = new ArrayList<>();
        List<Endpoint> active = new ArrayList<>();
        List<String> disabled = new ArrayList<>();
        for (WebhookState webhook : view.webhooks()) {
            GroupState group = view.group(webhook.groupId()).orElseThrow();
            names.add(group.name());
            try {
                if (!group.paused()) {
                    active.add(open(view, group, webhook));
                    unreadable.remove(group.name());
                } else if (!webhook.webhook().disabled().isEmpty()) {
                    disabled.add(group.name());
                }
            } catch (Refused refused) {
                if (unreadable.add(group.name())) {
                    LOG.error("Nothing is sent to webhook {}: {}", group.name(), refused.getMessage());
                }
            }
        }
        return new Current(List.copyOf(names), List.copyOf(active), List.copyOf(disabled));
    }

    private Endpoint open(MachineView view, GroupState group, WebhookState state) {
        String stream = view.stream(group.streamId()).orElseThrow().name();
        return Endpoint.of(group, state, secrets.open(group.name(), state), "/penstock/" + cluster + "/" + stream);
    }
}
