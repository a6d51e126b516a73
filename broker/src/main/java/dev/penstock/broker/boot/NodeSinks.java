package dev.penstock.broker.boot;

import dev.penstock.broker.config.NodeConfig;
import dev.penstock.broker.groups.GroupService;
import dev.penstock.broker.settings.SettingCodec;
import dev.penstock.broker.sinks.stored.SinkDestinations;
import dev.penstock.broker.sinks.stored.SinkObserver;
import dev.penstock.broker.sinks.stored.SinkService;
import dev.penstock.broker.sinks.stored.StoredSinks;
import dev.penstock.broker.sinks.types.SinkPorts;
import dev.penstock.broker.sinks.types.SinkTypes;
import dev.penstock.broker.webhooks.AddressRule;
import java.time.Clock;

/** Wires the sinks other than webhooks. The task of {@link NodeWebhooks} runs both. */
record NodeSinks(SinkService service, StoredSinks stored) {

    static NodeSinks open(NodeConfig config, RaftPorts ports, GroupService groups, SinkObserver observer) {
        AddressRule rule = AddressRule.allowing(config.webhooks().allowedNetworks());
        SinkPorts sinkPorts = new SinkPorts(rule::allows);
        SettingCodec codec = new SettingCodec(ports::hasFeatureLevel, NodeSettings.masterKey(config));
        SinkService service = new SinkService(
                groups,
                ports,
                new SinkDestinations(
                        SinkTypes.ALL, sinkPorts, codec, config.cluster().id()));
        return new NodeSinks(service, new StoredSinks(service, ports, observer, Clock.systemUTC()));
    }
}
