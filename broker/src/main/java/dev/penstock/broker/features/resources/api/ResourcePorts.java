package dev.penstock.broker.features.resources.api;

import dev.penstock.broker.base.ports.AppliedState;
import dev.penstock.broker.base.ports.DefaultStream;
import dev.penstock.broker.base.secrets.MasterKey;
import dev.penstock.broker.engine.settings.SettingCodec;
import dev.penstock.broker.features.destinations.SinkService;
import dev.penstock.broker.features.destinations.api.SinkMembers;
import dev.penstock.broker.features.destinations.webhook.WebhookService;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.keys.KeyService;
import dev.penstock.broker.features.sources.BackfillService;
import dev.penstock.broker.features.sources.SourceService;
import dev.penstock.broker.features.streams.StreamRetention;
import java.util.Optional;
import java.util.function.IntSupplier;

/**
 * The services that keep the resources.
 *
 * @param defaultStream of groups that name none
 * @param formedAtLevel the feature level of the version that formed the cluster
 */
public record ResourcePorts(
        AppliedState state,
        SourceService sources,
        StreamRetention retention,
        GroupService groups,
        BackfillService backfills,
        WebhookService webhooks,
        SinkService sinks,
        KeyService keys,
        Optional<MasterKey> masterKey,
        DefaultStream defaultStream,
        IntSupplier formedAtLevel) {

    SettingCodec codec() {
        return sinks.destinations().codec();
    }

    Definitions definitions() {
        return new Definitions(sinks.destinations().types());
    }

    SinkMembers sinkMembers() {
        return new SinkMembers(sinks.destinations(), defaultStream);
    }
}
