package dev.penstock.broker.http.resources;

import dev.penstock.broker.groups.GroupService;
import dev.penstock.broker.groups.StreamRetention;
import dev.penstock.broker.http.api.SinkMembers;
import dev.penstock.broker.keys.KeyService;
import dev.penstock.broker.keys.MasterKey;
import dev.penstock.broker.ports.AppliedState;
import dev.penstock.broker.ports.DefaultStream;
import dev.penstock.broker.settings.SettingCodec;
import dev.penstock.broker.sinks.stored.SinkService;
import dev.penstock.broker.sources.BackfillService;
import dev.penstock.broker.sources.SourceService;
import dev.penstock.broker.webhooks.WebhookService;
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
