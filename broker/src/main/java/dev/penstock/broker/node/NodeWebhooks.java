package dev.penstock.broker.node;

import dev.penstock.broker.base.config.NodeConfig;
import dev.penstock.broker.base.httpclient.AddressRule;
import dev.penstock.broker.base.httpclient.EndpointClient;
import dev.penstock.broker.base.httpclient.EndpointProxy;
import dev.penstock.broker.base.httpclient.HttpEndpointClient;
import dev.penstock.broker.base.net.EventLoops;
import dev.penstock.broker.base.secrets.MasterKey;
import dev.penstock.broker.engine.sinks.SinkCatalog;
import dev.penstock.broker.engine.sinks.SinkParts;
import dev.penstock.broker.engine.sinks.SinkTask;
import dev.penstock.broker.features.destinations.webhook.WebhookObserver;
import dev.penstock.broker.features.destinations.webhook.WebhookService;
import dev.penstock.broker.features.destinations.webhook.WebhookSinks;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.raft.disk.StartRefused;
import dev.penstock.broker.raft.disk.StartRefused.Reason;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/** Wires the webhooks: the client for their requests, the service over the groups, and the leader task that sends. */
record NodeWebhooks(WebhookService service, WebhookSinks sinks, SinkTask task) {

    static NodeWebhooks open(
            NodeConfig config,
            RaftPorts ports,
            GroupService groups,
            Optional<MasterKey> masterKey,
            NodeNetwork network,
            WebhookObserver observer,
            SinkCatalog otherSinks,
            EndpointClient client) {
        Clock clock = Clock.systemUTC();
        WebhookService service = new WebhookService(
                groups, ports, masterKey, clock, config.cluster().id());
        WebhookSinks sinks = new WebhookSinks(service, client, observer, clock);
        SinkParts parts = new SinkParts(
                groups.delivery(),
                ports,
                config.webhooks().disableAfterMillis(),
                clock,
                () -> ThreadLocalRandom.current().nextDouble(),
                SinkTask.newThread("penstock-sinks"),
                group -> SinkTask.newThread("penstock-sink-" + group));
        SinkTask task = new SinkTask(
                parts,
                ports,
                List.of(sinks, otherSinks),
                network.counters().responseMemory(),
                config.limits().webhookConnections());
        return new NodeWebhooks(service, sinks, task);
    }

    static HttpEndpointClient openClient(NodeConfig config, EventLoops loops) throws StartRefused {
        AddressRule rule = AddressRule.allowing(config.allowedNetworks());
        EndpointProxy proxy = EndpointProxy.parse(
                config.webhooks().proxy().map(url -> url.reveal().strip()).orElse(EndpointProxy.NONE));
        try {
            return HttpEndpointClient.open(loops, rule, config.webhooks().authoritiesFile(), proxy);
        } catch (IOException e) {
            throw new StartRefused(Reason.TLS, "The file of webhooks.ca_file is of no use: " + e.getMessage() + ".", e);
        }
    }
}
