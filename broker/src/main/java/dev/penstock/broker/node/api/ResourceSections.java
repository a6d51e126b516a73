package dev.penstock.broker.node.api;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.DefaultStream;
import dev.penstock.base.secrets.MasterKey;
import dev.penstock.broker.engine.resources.Kind;
import dev.penstock.broker.engine.resources.ResourceStore;
import dev.penstock.broker.engine.resources.StoredValues;
import dev.penstock.broker.features.defaults.LeftoverSearch;
import dev.penstock.broker.features.destinations.SinkService;
import dev.penstock.broker.features.destinations.api.SinkResources;
import dev.penstock.broker.features.documents.DocumentService;
import dev.penstock.broker.features.documents.api.DocumentResources;
import dev.penstock.broker.features.documents.api.TimerResources;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.api.ConsumerResources;
import dev.penstock.broker.features.groups.api.GroupResources;
import dev.penstock.broker.features.keys.KeyService;
import dev.penstock.broker.features.keys.api.KeyResources;
import dev.penstock.broker.features.resources.ClusterResources;
import dev.penstock.broker.features.resources.Definitions;
import dev.penstock.broker.features.resources.api.ResourceRoutes;
import dev.penstock.broker.features.sources.BackfillService;
import dev.penstock.broker.features.sources.SourceService;
import dev.penstock.broker.features.sources.api.SourceResources;
import dev.penstock.broker.features.streams.StreamRetention;
import dev.penstock.broker.features.streams.api.StreamResources;
import dev.penstock.broker.http.audit.AuditTrail;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.protocols.sqs.operations.QueueRules;
import dev.penstock.sinks.types.spi.SinkType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;

/**
 * Joins the features' sections of a resource file.
 *
 * @param formedAtLevel the feature level of the version that formed the cluster
 */
public record ResourceSections(
        AppliedState state,
        SourceService sources,
        StreamRetention retention,
        DocumentService documents,
        GroupService groups,
        BackfillService backfills,

        SinkService sinks,
        KeyService keys,
        Optional<MasterKey> masterKey,
        DefaultStream defaultStream,
        IntSupplier formedAtLevel) {

    public static Definitions definitions(List<SinkType> sinkTypes) {
        return new Definitions(Map.of(
                Kind.SOURCE,
                SourceResources.DEFINITION,
                Kind.STREAM,
                StreamResources.DEFINITION,
                Kind.DOCUMENT,
                DocumentResources.DEFINITION,
                Kind.TIMER,
                TimerResources.DEFINITION,
                Kind.GROUP,
                GroupResources.definition(Kind.GROUP, QueueRules.OF_RESOURCES),
                Kind.QUEUE,
                GroupResources.definition(Kind.QUEUE, QueueRules.OF_RESOURCES),
                Kind.WEBHOOK,
                SinkResources.WEBHOOKS,
                Kind.SINK,
                new SinkResources.Definition(sinkTypes),
                Kind.KEY,
                KeyResources.DEFINITION));
    }

    public List<Route> routes(AuditTrail trail) {
        return new ResourceRoutes(this::resources, state, formedAtLevel, trail).routes();
    }

    private ClusterResources resources() {
        StoredValues values = new StoredValues(masterKey, sinks.destinations().codec());
        SourceResources ofSources = new SourceResources(state, sources, backfills.filterCheck(), values);
        ConsumerResources consumers = new ConsumerResources(state, backfills, ofSources, values);
        Map<Kind, ResourceStore> stores = Map.of(
                Kind.SOURCE,
                ofSources,
                Kind.STREAM,
                new StreamResources(state, retention, ofSources),
                Kind.DOCUMENT,
                new DocumentResources(documents, ofSources),
                Kind.TIMER,
                new TimerResources(documents.timers(), ofSources),
                Kind.GROUP,
                new GroupResources(Kind.GROUP, groups, consumers, QueueRules.OF_RESOURCES),
                Kind.QUEUE,
                new GroupResources(Kind.QUEUE, groups, consumers, QueueRules.OF_RESOURCES),
                Kind.WEBHOOK,
                new SinkResources(Kind.WEBHOOK, sinks, defaultStream, consumers),
                Kind.SINK,
                new SinkResources(Kind.SINK, sinks, defaultStream, consumers),
                Kind.KEY,
                new KeyResources(keys, values));
        return new ClusterResources(
                definitions(sinks.destinations().types()),
                stores,
                defaultStream,
                sources::isConfigured,
                masterKey.isPresent(),
                new LeftoverSearch(
                        state, sources.stored(), backfills.filterCheck().admission(), sinks));
    }
}
