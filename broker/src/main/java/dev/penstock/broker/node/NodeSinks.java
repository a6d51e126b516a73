package dev.penstock.broker.node;

import dev.penstock.broker.base.aws.RdsLogins;
import dev.penstock.broker.base.config.DatabaseUrl;
import dev.penstock.broker.base.config.NodeConfig;
import dev.penstock.broker.base.httpclient.AddressRule;
import dev.penstock.broker.base.httpclient.EndpointClient;
import dev.penstock.broker.base.ports.CommandExecutor;
import dev.penstock.broker.engine.settings.SettingCodec;
import dev.penstock.broker.features.destinations.SinkDestinations;
import dev.penstock.broker.features.destinations.SinkObserver;
import dev.penstock.broker.features.destinations.SinkService;
import dev.penstock.broker.features.destinations.SinkTypes;
import dev.penstock.broker.features.destinations.StoredSinks;
import dev.penstock.broker.features.destinations.types.SinkPorts;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.sources.ClusterSources;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Wires the sinks other than webhooks. The task of {@link NodeWebhooks} runs both. */
record NodeSinks(SinkService service, StoredSinks stored) {

    static NodeSinks open(
            NodeConfig config,
            RaftPorts ports,
            GroupService groups,
            EndpointClient client,
            ClusterSources sources,
            RdsLogins logins,
            SinkObserver observer) {
        AddressRule rule = AddressRule.allowing(config.allowedNetworks());
        SinkPorts sinkPorts = new SinkPorts(
                rule::allows,
                client,
                term -> confirmLeader(ports, term),
                Clock.systemUTC(),
                ports,
                sources::all,
                (url, given) -> logins.password(DatabaseUrl.parse(url), given));
        SettingCodec codec = new SettingCodec(ports::hasFeatureLevel, NodeSettings.masterKey(config));
        SinkService service = new SinkService(
                groups,
                ports,
                new SinkDestinations(
                        SinkTypes.ALL, sinkPorts, codec, config.cluster().id()));
        return new NodeSinks(service, new StoredSinks(service, ports, observer, Clock.systemUTC()));
    }

    /** A sweep of no rows changes nothing, and is applied only if this node gets it committed in that term. */
    private static CompletableFuture<?> confirmLeader(RaftPorts ports, long term) {
        return ports.submit(List.of(new Command.Sweep(0)), term)
                .thenApply(entry -> CommandExecutor.expect(
                        Reply.Swept.class, entry.replies().get(0)));
    }
}
