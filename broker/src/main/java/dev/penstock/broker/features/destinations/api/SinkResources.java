package dev.penstock.broker.features.destinations.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.DefaultStream;
import dev.penstock.base.ports.Looks;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.ports.Risk;
import dev.penstock.base.secrets.FormerSecrets;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.base.settings.ValueType;
import dev.penstock.broker.engine.resources.Change;
import dev.penstock.broker.engine.resources.Checks;
import dev.penstock.broker.engine.resources.Kind;
import dev.penstock.broker.engine.resources.Member;
import dev.penstock.broker.engine.resources.Resource;
import dev.penstock.broker.engine.resources.ResourceDefinition;
import dev.penstock.broker.engine.resources.ResourceStore;
import dev.penstock.broker.features.destinations.SentMessages;
import dev.penstock.broker.features.destinations.SentTables;
import dev.penstock.broker.features.destinations.SinkService;
import dev.penstock.broker.features.groups.api.ConsumerDefinition;
import dev.penstock.broker.features.groups.api.ConsumerResources;
import dev.penstock.broker.features.sources.FilterCheck;
import dev.penstock.broker.features.streams.api.FilterMembers;
import dev.penstock.expressions.settings.AcceptedRisks;
import dev.penstock.expressions.settings.KindSettings;
import dev.penstock.sinks.types.SinkTypes;
import dev.penstock.sinks.types.settings.SinkSettings;
import dev.penstock.sinks.types.spi.SinkType;
import dev.penstock.sinks.types.spi.StoredSink;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.TablePattern;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** The sections {@code sinks} and {@code webhooks} of a resource file. An entry of the second is a sink that needs no {@code type}. */
public record SinkResources(Kind kind, SinkService sinks, DefaultStream defaultStream, ConsumerResources consumers)
        implements ResourceStore {

    public static final ResourceDefinition WEBHOOKS =
            new ConsumerDefinition(members(List.of(), Optional.of(SinkTypes.WEBHOOK)), Kind.WEBHOOK);

    /** The members of a sink, which depend on its type. */
    public record Definition(List<SinkType> sinkTypes) implements ResourceDefinition {

        @Override
        public List<Setting<?>> members(JsonNode sink) {
            ValueType<String> names = ValueType.words(types().keySet().toArray(String[]::new));
            return SinkResources.members(
                    List.of(Member.of("type", names, "The type of the destination.")
                            .required()),
                    typeOf(sink));
        }

        @Override
        public Map<String, String> types() {
            Map<String, String> types = new LinkedHashMap<>();
            sinkTypes.forEach(type -> types.put(type.name(), type.description()));
            return types;
        }

        @Override
        public void normalize(ObjectNode sink) {
            typeOf(sink).ifPresent(type -> type.normalize(sink));
        }

        @Override
        public Map<String, String> defaults(JsonNode sink, String defaultStream) {
            Optional<SinkType> type = typeOf(sink);
            Map<String, String> defaults = new HashMap<>(WEBHOOKS.defaults(sink, defaultStream));
            type.filter(known -> !known.isOrderedByDefault()).ifPresent(known -> defaults.put("ordering", "none"));
            type.ifPresent(known -> defaults.put("start", known.defaultStart()));
            return defaults;
        }

        private Optional<SinkType> typeOf(JsonNode sink) {
            return sinkTypes.stream()
                    .filter(type -> type.name().equals(sink.path("type").asText()))
                    .findFirst();
        }
    }

    private static List<Setting<?>> members(List<Setting<?>> selector, Optional<SinkType> type) {
        return Setting.joined(
                ConsumerDefinition.IDENTITY,
                selector,
                type.map(SinkType::allSettings).orElse(SinkSettings.SHARED),
                ConsumerDefinition.SELECTION,
                type.map(SinkType::groupSettings).orElseGet(() -> KindSettings.of(ConsumerKind.SINK)));
    }

    @Override
    public List<ObjectNode> read() {
        return consumers.read(kind, (members, view, group) -> {
            StoredSink sink = StoredSink.of(view, group).orElseThrow();
            members.put("type", sink.type())
                    .setAll(sinks.destinations().open(sink, SettingValues.NONE).json());
        });
    }

    @Override
    public Resource exported(Resource stored) {
        return withTables(withRisks(stored));
    }

    private Resource withRisks(Resource stored) {
        Resource exported = consumers.exported(stored, SinkTypes::expressions);
        Set<Risk> risks = new HashSet<>(sinks.risksOfSettings(stored.name()));
        if (risks.isEmpty()) {
            return exported;
        }
        // A new cluster would refuse what this one has kept running.
        String accept = AcceptedRisks.SETTING.name();
        risks.addAll(AcceptedRisks.named(exported.members()
                .path(accept)
                .valueStream()
                .map(JsonNode::asText)
                .toList()));
        return exported.with(exported.members().deepCopy().set(accept, AcceptedRisks.write(risks)));
    }

    /** A new cluster would refuse one that an earlier release has created without tables. */
    private Resource withTables(Resource exported) {
        EventFilter filter = filterOf(exported);
        return sinks.find(exported.name())
                .filter(_ -> SentTables.areUnnamed(filter))
                .map(sink -> SentMessages.withSameMessages(
                        consumers.state(), sink.group(), filter.withTables(List.of(TablePattern.ALL))))
                .map(named ->
                        exported.with(exported.members().deepCopy().set("filter", ConsumerDefinition.filter(named))))
                .orElse(exported);
    }

    private static EventFilter filterOf(Resource sink) {
        return new FilterMembers().read(sink.members().path("filter"), "filter");
    }

    @Override
    public Resource comparedWith(Resource wanted, Resource present) {
        // The export of an earlier release has no tables.
        return consumers.comparedWith(
                wanted,
                present,
                wanted.members().path("filter").has("tables") ? exported(present) : withRisks(present));
    }

    @Override
    public void check(Change change, Checks checks) {
        Resource resource = change.resource();
        GroupConfig config = consumers.config(resource);
        consumers.check(change, config, checks);
        SinkService.Wanted sink = wanted(resource);
        try {
            checkTables(change, sink, checks);
        } catch (Refused unnamed) {
            // The risks of all tables would only distract from this.
            checks.refuse("", unnamed);
            return;
        }
        sinks.check(sink, checks.acceptance(change));
        sinks.checkRotations(sink);
        if (kind == Kind.WEBHOOK && !change.creates() && change.patch().hasNonNull("secret")) {
            checks.attempt("secret", () -> sinks.checkSecret(resource.name(), resource.text("secret")));
        }
        consumers.checkRisks(change, sinks.withDefaultsOfType(sink), checks);
    }

    private void checkTables(Change change, SinkService.Wanted sink, Checks checks) {
        Supplier<List<String>> ofSource = () -> checks.find(Kind.SOURCE, sink.stream())
                .filter(source -> checks.isChanged(Kind.SOURCE, source.name()))
                .map(source -> source.texts("tables"))
                .filter(tables -> !tables.isEmpty())
                .orElseGet(() -> consumers.backfills().filterCheck().presentTables(sink.stream()));
        if (change.creates()) {
            SentTables.require(
                    sink.type().kind(), Optional.empty(), sink.group().filter(), ofSource);
        } else if (change.sets("filter")) {
            sinks.checkTables(sinks.named(sink.name()), sink.group().filter());
        }
    }

    @Override
    public List<String> effects(Change change) {
        if (kind == Kind.SINK) {
            return ConsumerResources.effects(change, Map.of());
        }
        List<String> effects = new ArrayList<>(ConsumerResources.effects(
                change, Map.of("secret", "Requests are also signed with the present secret for 24 hours.")));
        if (change.creates() && !change.resource().members().has("secret")) {
            effects.add("It gets a random signing secret that is not shown. Supply 'secret' to verify signatures.");
        }
        return effects;
    }

    @Override
    public void write(Change change, Run run) {
        Resource sink = change.resource();
        if (change.creates()) {
            String stream = sink.text("stream");
            consumers.sources().await(stream, false, run);
            FilterCheck publication = consumers.backfills().filterCheck();
            publication.awaitRefresh(stream);
            sinks.admit(wanted(sink), publication.published(stream), sink.members(), Looks.WAIT_OF_PLAN)
                    .join();
            consumers.create(change, consumers.config(sink), run, start -> sinks.create(wanted(sink), start));
            return;
        }
        // A request keeps the parts of a secret that it does not name, but a file has all that are wanted.
        ObjectNode patch = change.patch().deepCopy();
        for (String secret : sink.secrets()) {
            if (patch.get(secret) instanceof ObjectNode parts) {
                if (parts.isEmpty()) {
                    patch.putNull(secret);
                }
                change.replacing(secret).keySet().forEach(name -> parts.putIfAbsent(name, parts.nullNode()));
            }
        }
        sinks.update(sink.name(), requests().change(patch, sinks.named(sink.name())), FormerSecrets.By.FILE)
                .join();
    }

    @Override
    public void delete(Resource sink) {
        sinks.delete(sink.name()).join();
    }

    private SinkService.Wanted wanted(Resource sink) {
        ObjectNode members = sink.members().deepCopy();
        return requests()
                .creation(
                        kind == Kind.WEBHOOK ? members.put("type", SinkTypes.WEBHOOK.name()) : members,
                        Optional.empty())
                .sink();
    }

    private SinkRequests requests() {
        return new SinkRequests(sinks.destinations(), defaultStream);
    }
}
