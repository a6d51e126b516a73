package dev.penstock.sinks.types.sqs;

import dev.penstock.base.aws.AwsHosts;
import dev.penstock.base.httpclient.EndpointAddress;
import dev.penstock.base.ports.Hazard;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.Setting.Role;
import dev.penstock.base.settings.ValueType;
import dev.penstock.sinks.types.aws.AwsAccess;
import dev.penstock.sinks.types.spi.Destination;
import dev.penstock.sinks.types.spi.SinkConfig;
import dev.penstock.sinks.types.spi.SinkPorts;
import dev.penstock.sinks.types.spi.SinkType;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.TaggedFields;
import java.net.URI;
import java.util.List;

/** The sink that sends to a queue of Amazon SQS. */
public final class SqsSinkType implements SinkType {

    private static final Setting<URI> QUEUE_URL = Setting.tagged(
                    2,
                    Feature.QUEUE_SINKS,
                    "queue_url",
                    ValueType.url("https", "http"),
                    "The URL of the queue. That of a FIFO queue ends with .fifo.")
            .required()
            .as(Role.SERVER);

    @Override
    public String name() {
        return "sqs";
    }

    @Override
    public String description() {
        return "Sends each change to a queue of Amazon SQS.";
    }

    @Override
    public List<Setting<?>> settings() {
        return AwsAccess.settingsWith(QUEUE_URL);
    }

    @Override
    public boolean keepsEveryEvent(TaggedFields settings) {
        return true;
    }

    @Override
    public List<Hazard> hazards(SinkConfig config) {
        return AwsAccess.hazards(config, config.get(QUEUE_URL).toString(), "queue");
    }

    @Override
    public boolean ordersByTextOfKey(GroupConfig sink) {
        return sink.ordering() == GroupConfig.Ordering.KEY;
    }

    @Override
    public Destination destination(SinkConfig config, SinkPorts ports) {
        String url = config.get(QUEUE_URL).toString();
        EndpointAddress queue = EndpointAddress.of(config.get(QUEUE_URL));
        // A longer path could begin like an entry of aws.sinks, and yet name another queue.
        ValueType.require(
                queue.path().matches("/[\\w-]+/[\\w-]+(\\.fifo)?"),
                "a URL such as https://sqs.REGION.amazonaws.com/ACCOUNT/NAME",
                QUEUE_URL.name());
        AwsAccess access = AwsAccess.of(config, ports, queue, AwsHosts.region(queue.host()));
        return access.destination(config, url, () -> new SqsQueue(access, url));
    }
}
