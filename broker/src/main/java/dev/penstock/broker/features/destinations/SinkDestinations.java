package dev.penstock.broker.features.destinations;

import dev.penstock.broker.base.ports.ErrorCode;
import dev.penstock.broker.base.ports.Refused;
import dev.penstock.broker.base.text.Excerpt;
import dev.penstock.broker.engine.settings.Setting;
import dev.penstock.broker.engine.settings.SettingCodec;
import dev.penstock.broker.engine.settings.SettingValues;
import dev.penstock.broker.engine.settings.SinkFields;
import dev.penstock.broker.features.destinations.types.Destination;
import dev.penstock.broker.features.destinations.types.SinkConfig;
import dev.penstock.broker.features.destinations.types.SinkPorts;
import dev.penstock.broker.features.destinations.types.SinkType;
import dev.penstock.storage.model.GroupConfig;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Has the types make destinations of settings. Each method throws {@link Refused} if the settings cannot be used.
 * Thread-safe, and does no IO.
 *
 * @param cluster the id of the cluster
 */
public record SinkDestinations(List<SinkType> types, SinkPorts ports, SettingCodec codec, String cluster) {

    public SinkType type(String name) {
        return types.stream()
                .filter(type -> type.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new Refused(
                        ErrorCode.INVALID_REQUEST,
                        "expected one of " + types.stream().map(SinkType::name).collect(Collectors.joining(", "))
                                + " for 'type', but got '" + Excerpt.of(name) + "'"));
    }

    /** Returns the destination that a stored sink has if the given values replace its own. */
    Destination of(String name, String stream, GroupConfig group, SettingValues given) {
        SinkFields fields = SinkFields.of(group);
        SinkType type = type(fields.type());
        SettingValues values = codec.open(type.settings(), SinkFields.owner(name), fields.settings(), given);
        return of(type, name, stream, group, values);
    }

    /** @param values all values of the type's settings */
    Destination of(SinkType type, String name, String stream, GroupConfig group, SettingValues values) {
        for (Setting<?> setting : type.settings()) {
            if (setting.isRequired() && values.get(setting).isEmpty()) {
                throw new Refused(
                        ErrorCode.INVALID_REQUEST,
                        "a sink of type " + type.name() + " needs the member '" + setting.name() + "'");
            }
        }
        Destination made;
        try {
            made = type.destination(new SinkConfig(name, cluster, stream, group, values), ports);
        } catch (IllegalArgumentException e) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST, new Secrets(values, "").hideIn(String.valueOf(e.getMessage())));
        }
        Secrets secrets = new Secrets(values, made.address());
        return new Destination(made.address(), made.limits(), () -> new RedactingSink(made.sinks(), secrets));
    }
}
