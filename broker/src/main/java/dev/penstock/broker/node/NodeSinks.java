package dev.penstock.broker.node;

import dev.penstock.base.aws.AwsIdentity;
import dev.penstock.base.aws.RdsLogins;
import dev.penstock.base.aws.SinkCredentials;
import dev.penstock.base.config.DatabaseUrl;
import dev.penstock.base.config.NodeConfig;
import dev.penstock.base.httpclient.AddressRule;
import dev.penstock.base.httpclient.EndpointClient;
import dev.penstock.base.httpclient.EndpointProxy;
import dev.penstock.base.httpclient.HttpEndpointClient;
import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.broker.engine.sinks.SinkParts;
import dev.penstock.broker.engine.sinks.SinkTask;
import dev.penstock.broker.features.destinations.SinkDestinations;
import dev.penstock.broker.features.destinations.SinkService;
import dev.penstock.broker.features.destinations.StoredSinks;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.sources.ClusterSources;
import dev.penstock.broker.node.metrics.NodeMetrics;
import dev.penstock.expressions.settings.SettingCodec;
import dev.penstock.raft.disk.StartRefused;
import dev.penstock.sinks.types.SinkTypes;
import dev.penstock.sinks.types.spi.SinkPorts;
import dev.penstock.sinks.types.spi.WriteLocks;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;

/** Wires the sinks: their service, and the leader task that sends. */
record NodeSinks(SinkService service, StoredSinks stored, SinkTask task) {

    static NodeSinks open(
            NodeConfig config,
            RaftPorts ports,
            GroupService groups,
            EndpointClient client,
            ClusterSources sources,
            Optional<AwsIdentity> aws,
            NodeMetrics metrics,
            NodeNetwork network) {
        AddressRule rule = AddressRule.allowing(config.allowedNetworks());
        RdsLogins logins = new RdsLogins(aws, Clock.systemUTC());
        SinkPorts sinkPorts = new SinkPorts(
                rule::allows,
                client,
                term -> confirmLeader(ports, term),
                Clock.systemUTC(),
                ports,
                () -> sources.all().stream()
                        .map(ClusterSources.ConfiguredSource::config)
                        .toList(),
                (url, given) -> logins.password(DatabaseUrl.parse(url), given),
                new SinkCredentials(aws),
                new WriteLocks());
        SettingCodec codec = new SettingCodec(ports, NodeSettings.masterKey(config));
        SinkService service = new SinkService(
                groups,
                new SinkDestinations(
                        SinkTypes.ALL, sinkPorts, codec, config.cluster().id()));
        StoredSinks stored = new StoredSinks(service, metrics.sinks(), metrics.webhooks(), ScratchDirectory.of(config));
        SinkParts parts = new SinkParts(
                groups.delivery(),
                ports,
                config.webhooks().disableAfterMillis(),
                Clock.systemUTC(),
                () -> ThreadLocalRandom.current().nextDouble(),
                SinkTask.newThread("penstock-sinks"),
                group -> SinkTask.newThread("penstock-sink-" + group));
        return new NodeSinks(
                service,
                stored,
                new SinkTask(
                        parts,
                        ports,
                        stored,
                        network.counters().responseMemory(),
                        network.files().webhookConnections()));
    }

    static HttpEndpointClient openClient(NodeConfig config, NodeNetwork network) throws StartRefused {
        AddressRule rule = AddressRule.allowing(config.allowedNetworks());
        EndpointProxy proxy = EndpointProxy.parse(
                config.webhooks().proxy().map(url -> url.reveal().strip()).orElse(EndpointProxy.NONE));
        try {
            return HttpEndpointClient.open(
                    network.loops(),
                    rule,
                    config.webhooks().authoritiesFile(),
                    proxy,
                    network.files().webhookConnections());
        } catch (IOException e) {
            throw new StartRefused(
                    StartRefused.Reason.TLS, "The file of webhooks.ca_file is of no use: " + e.getMessage() + ".", e);
        }
    }

    /** A sweep of no rows changes nothing, and is applied only if this node gets it committed in that term. */
    private static CompletableFuture<?> confirmLeader(RaftPorts ports, long term) {
        return ports.submit(List.of(new Command.Sweep(0)), term)
                .thenApply(entry -> CommandExecutor.expect(
                        Reply.Swept.class, entry.replies().get(0)));
    }
}
