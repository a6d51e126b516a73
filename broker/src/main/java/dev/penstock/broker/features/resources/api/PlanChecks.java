package dev.penstock.broker.features.resources.api;

import dev.penstock.broker.base.text.DidYouMean;
import dev.penstock.broker.engine.planning.PulseMark;
import dev.penstock.broker.engine.settings.GroupSettings;
import dev.penstock.broker.expressions.ValueExpression;
import dev.penstock.broker.features.destinations.SinkService;
import dev.penstock.broker.features.groups.api.GroupBackfill;
import dev.penstock.broker.features.groups.api.RedriveAllowPolicy;
import dev.penstock.broker.features.resources.Change;
import dev.penstock.broker.features.resources.Kind;
import dev.penstock.broker.features.resources.Plan;
import dev.penstock.broker.features.resources.Problem;
import dev.penstock.broker.features.resources.Resource;
import dev.penstock.broker.features.sources.warnings.Warning;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupName;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.Webhook;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Finds what the cluster would refuse in a plan, before any of it is applied. It waits for Postgres. One use, one thread. */
final class PlanChecks {

    private final ResourcePorts ports;
    private final ResourceRequests requests;
    private final String ownKey;
    private final List<Problem> problems;
    private final List<Problem> warnings = new ArrayList<>();
    private final Set<String> refreshed = new HashSet<>();

    /** The resources that exist before the deletions, by their identity. */
    private final Map<String, Resource> resources = new HashMap<>();

    /**
     * @param ownKey the id of the request's key
     * @param known the problems that were found in the document
     */
    PlanChecks(ResourceRequests requests, String ownKey, List<Problem> known) {
        this.ports = requests.ports();
        this.requests = requests;
        this.ownKey = ownKey;
        this.problems = new ArrayList<>(known);
    }

    CheckedPlan check(Plan plan, List<Resource> present) {
        problems.addAll(plan.problems());
        Set<String> invalid = problems.stream()
                .map(problem -> problem.key().split("\\.", 2)[0])
                .collect(Collectors.toSet());
        present.forEach(resource -> resources.put(resource.identity(), resource));
        Set<String> streams = new TreeSet<>();
        present.stream()
                .filter(resource -> resource.kind() == Kind.STREAM)
                .forEach(stream -> streams.add(stream.name()));
        plan.changes().forEach(change -> resources.put(change.resource().identity(), change.resource()));
        resources.values().stream()
                .filter(resource -> resource.kind() == Kind.SOURCE)
                .forEach(source -> streams.add(source.name()));
        for (Change change : plan.changes()) {
            Resource resource = change.resource();
            if (change.action() == Change.Action.DELETE) {
                require(
                        resource.kind() != Kind.KEY || !resource.name().equals(ownKey),
                        resource,
                        "",
                        "pruning would revoke the key '" + ownKey
                                + "' of this request; add it to 'keys', or use another key");
                continue;
            }
            checkStream(resource, streams);
            if (!invalid.contains(resource.key())) {
                attempt(resource, "", () -> checkChange(change));
            }
        }
        return new CheckedPlan(
                new Plan(plan.changes(), plan.unlisted(), List.copyOf(problems)), List.copyOf(warnings), requests);
    }

    private void checkStream(Resource resource, Set<String> streams) {
        String member = resource.kind() == Kind.STREAM ? "name" : "stream";
        String stream = resource.text(member);
        if (!stream.isEmpty() && !streams.contains(stream) && !ports.sources().isConfigured(stream)) {
            problems.add(resource.problem(
                    member,
                    "neither the cluster nor the file has a source '" + stream + "'"
                            + DidYouMean.nearest(stream, streams, name -> name)
                                    .map(name -> "; did you mean " + name + "?")
                                    .orElse("")));
        }
    }

    private void checkChange(Change change) {
        Resource resource = change.resource();
        for (String secret : new TreeSet<>(resource.secrets())) {
            require(
                    !resource.members().path(secret).equals(Resource.STORED),
                    resource,
                    secret,
                    "this secret must be supplied, because the stored one was encrypted with another master key");
        }
        boolean hasSecrets =
                resource.kind() == Kind.WEBHOOK || resource.secrets().stream().anyMatch(resource.members()::has);
        require(
                !hasSecrets || ports.masterKey().isPresent(),
                resource,
                "",
                "the leader has no master key to encrypt secrets with; configure cluster.master_key on all nodes");
        switch (resource.kind()) {
            case SOURCE ->
                warn(
                        resource,
                        ports.sources()
                                .preview(requests.source(resource), ResourceRequests.newTables(change))
                                .join());
            case STREAM -> {}
            case KEY -> checkKey(resource);
            default -> checkGroup(change);
        }
    }

    private void checkKey(Resource key) {
        require(
                !ports.keys().isConfigured(key.name()),
                key,
                "id",
                "the nodes' configuration has this key; change it there");
        require(
                ports.keys().list().stream()
                        .noneMatch(known ->
                                known.key().revoked() && known.key().id().equals(key.name())),
                key,
                "id",
                "the key with this id is revoked; choose another id");
    }

    private void checkGroup(Change change) {
        Resource group = change.resource();
        GroupConfig config = requests.config(group);
        String stream = group.text("stream");
        boolean ordered = config.ordering() == GroupConfig.Ordering.KEY;
        if (refreshed.add(stream)) {
            ports.backfills().filterCheck().refresh(stream).join();
        }
        require(ordered || config.keyColumns().isEmpty(), group, "key_columns", "expected 'ordering: key' with it");
        attempt(group, "transform", () -> requests.requireNames(change));
        attempt(
                group,
                "attributes",
                () -> GroupDefinitions.attributes(Member.texts(group.members().path("attributes")), ordered));
        if (change.creates()) {
            checkName(group, ordered);
            checkStart(group, config.filter());
        }
        if (change.sets("dead_letter_group") && !config.deadLetterGroup().isEmpty()) {
            checkDeadLetterGroup(group, config.deadLetterGroup());
        }
        Map<String, ValueExpression> ofSink = group.kind() == Kind.SINK ? expressions(requests.sink(group)) : Map.of();
        List<Warning> found =
                ports.backfills().filterCheck().warnings(config, GroupSettings.transformOf(config), ofSink, stream);
        switch (group.kind()) {
            case SINK -> ports.sinks().check(requests.sink(group));
            case WEBHOOK -> checkEndpoint(change);
            case QUEUE -> {
                require(
                        config.mode() == GroupConfig.Mode.CHANGES,
                        group,
                        "mode",
                        "expected changes, because a queue has no rows");
                require(
                        ordered || !config.queue().orElseThrow().contentBasedDeduplication(),
                        group,
                        "content_based_deduplication",
                        "expected 'ordering: key' with it");
            }
            default ->
                require(
                        !change.sets("tags") || !group.members().path("tags").has(PulseMark.TAG),
                        group,
                        "tags",
                        "the tag " + PulseMark.TAG + " is reserved for the streams of Prisma Pulse");
        }
        if (config.queue().isEmpty()) {
            warn(group, Warning.texts(found));
        }
    }

    private static Map<String, ValueExpression> expressions(SinkService.Wanted sink) {
        return sink.type().expressions(sink.values()::get);
    }

    private void checkEndpoint(Change change) {
        Resource webhook = change.resource();
        require(
                ports.webhooks().canStore(webhook.name(), ResourceRequests.endpoint(change)),
                webhook,
                "headers",
                "expected at most " + Webhook.MAX_HEADER_BYTES + " bytes in all");
    }

    private void checkName(Resource group, boolean ordered) {
        require(GroupName.isValid(group.name(), ordered), group, "name", "expected " + GroupName.RULE);
        require(
                read(view -> view.group(group.name()).filter(known -> PulseMark.isOn(view, known)))
                        .isEmpty(),
                group,
                "name",
                "a stream of Prisma Pulse has this name; choose another one");
        String queue = GroupName.queueOf(group.name(), ordered);
        for (String name : GroupName.ofQueue(queue)) {
            groupNamed(name)
                    .filter(twin ->
                            !name.equals(group.name()) && twin.text("ordering").equals(group.text("ordering")))
                    .ifPresent(twin ->
                            problems.add(group.problem("name", "the " + twin + " already is the SQS queue " + queue)));
        }
    }

    private void checkStart(Resource group, EventFilter filter) {
        if (ResourceRequests.start(group) instanceof StartPosition.AtOffset at) {
            Optional<StreamState> stream = read(view -> view.stream(group.text("stream")));
            long earliest = stream.map(of -> of.shown(of.earliest())).orElse(0L);
            long end = stream.map(of -> of.shown(of.end())).orElse(0L);
            require(
                    at.offset() >= earliest && at.offset() <= end,
                    group,
                    "start",
                    "expected an offset from " + earliest + " to " + end);
            require(
                    stream.filter(of -> of.numbering().isAbandoned(at.offset())).isEmpty(),
                    group,
                    "start",
                    "the offset is of a history that a restore has abandoned");
        }
        require(
                ResourceRequests.backfill(group) == GroupBackfill.Wanted.NONE
                        || filter.actions().isEmpty()
                        || filter.actions().contains("read"),
                group,
                "filter.actions",
                "expected read among them, because the rows of a backfill have this action");
    }

    private void checkDeadLetterGroup(Resource group, String name) {
        Optional<Resource> target = groupNamed(name)
                .filter(found -> found.text("stream").equals(group.text("stream"))
                        && found.text("ordering").equals(group.text("ordering")));
        if (target.isEmpty()) {
            warn(
                    group,
                    List.of("there is no group '" + name
                            + "' of the same stream and ordering, so dead letters are kept"));
        } else {
            require(
                    RedriveAllowPolicy.allowsGroup(
                            Member.texts(target.get().members().path("attributes")), group.name()),
                    group,
                    "dead_letter_group",
                    "the RedriveAllowPolicy of '" + name + "' does not allow this group");
        }
    }

    private Optional<Resource> groupNamed(String name) {
        return Optional.ofNullable(resources.get(Resource.identity(Kind.GROUP, name)));
    }

    private <T> T read(Function<MachineView, T> reader) {
        try (MachineView view = ports.state().openView()) {
            return reader.apply(view);
        }
    }

    private void warn(Resource resource, List<String> texts) {
        texts.forEach(text -> warnings.add(resource.problem("", text)));
    }

    private void attempt(Resource resource, String member, Runnable check) {
        Refusals.of(check).ifPresent(why -> problems.add(resource.problem(member, why)));
    }

    private void require(boolean valid, Resource resource, String member, String message) {
        if (!valid) {
            problems.add(resource.problem(member, message));
        }
    }
}
