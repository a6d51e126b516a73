package dev.penstock.broker.boot;

import dev.penstock.broker.config.DatabaseUrl;
import dev.penstock.broker.config.NodeConfig;
import dev.penstock.broker.groups.GroupService;
import dev.penstock.broker.http.aws.RdsLogins;
import dev.penstock.broker.http.webhooks.SearchRequests;
import dev.penstock.broker.ports.CommandExecutor;
import dev.penstock.broker.settings.SettingCodec;
import dev.penstock.broker.sinks.stored.SinkDestinations;
import dev.penstock.broker.sinks.stored.SinkObserver;
import dev.penstock.broker.sinks.stored.SinkService;
import dev.penstock.broker.sinks.stored.StoredSinks;
import dev.penstock.broker.sinks.types.SinkPorts;
import dev.penstock.broker.sinks.types.SinkTypes;
import dev.penstock.broker.sources.ClusterSources;
import dev.penstock.broker.webhooks.AddressRule;
import dev.penstock.broker.webhooks.EndpointClient;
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
                term -> confirmLeader(ports, term),
                new SearchRequests(client),
                stream -> new PostgresSinkSource(sources, ports, stream),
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
