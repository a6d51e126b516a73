package dev.penstock.sinks.types.sns;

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
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The sink that publishes to a topic of Amazon SNS. */
public final class SnsSinkType implements SinkType {

    private static final Pattern ARN = Pattern.compile(
            "arn:aws[a-z-]*:sns:(?<region>[a-z0-9-]{1,63}):(?<account>[0-9]{12}):(?<name>[\\w-]{1,256}(\\.fifo)?)");

    private static final Setting<String> TOPIC_ARN = Setting.tagged(
                    2,
                    Feature.QUEUE_SINKS,
                    "topic_arn",
                    ValueType.text("ARN"),
                    "The ARN of the topic. That of a FIFO topic ends with .fifo.")
            .required()
            .as(Role.SERVER);

    @Override
    public String name() {
        return "sns";
    }

    @Override
    public String description() {
        return "Publishes each change to a topic of Amazon SNS.";
    }

    @Override
    public List<Setting<?>> settings() {
        return AwsAccess.settingsWith(TOPIC_ARN);
    }

    @Override
    public boolean keepsEveryEvent(TaggedFields settings) {
        return true;
    }

    @Override
    public List<Hazard> hazards(SinkConfig config) {
        return AwsAccess.hazards(config, config.get(TOPIC_ARN), "topic");
    }

    @Override
    public boolean ordersByTextOfKey(GroupConfig sink) {
        return sink.ordering() == GroupConfig.Ordering.KEY;
    }

    @Override
    public Destination destination(SinkConfig config, SinkPorts ports) {
        String arn = config.get(TOPIC_ARN);
        Matcher parts = ARN.matcher(arn);
        ValueType.require(
                parts.matches(), "an ARN such as arn:aws:sns:eu-west-1:123456789012:orders", TOPIC_ARN.name());
        String region = parts.group("region");
        String host = "sns." + region + (region.startsWith("cn-") ? ".amazonaws.com.cn" : ".amazonaws.com");
        EndpointAddress topic =
                new EndpointAddress(true, host, 443, "/" + parts.group("account") + "/" + parts.group("name"));
        AwsAccess access = AwsAccess.of(config, ports, topic, Optional.of(region));
        return access.destination(config, arn, () -> new SnsTopic(access, arn));
    }
}
