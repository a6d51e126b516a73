package dev.penstock.broker.features.destinations;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.settings.SecretUrl;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.base.text.Excerpt;
import dev.penstock.broker.features.destinations.copies.CopyPlan;
import dev.penstock.expressions.lineage.StreamNames;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.expressions.settings.SettingCodec;
import dev.penstock.sinks.types.settings.SealedFields;
import dev.penstock.sinks.types.spi.Copy;
import dev.penstock.sinks.types.spi.CopySettings;
import dev.penstock.sinks.types.spi.Destination;
import dev.penstock.sinks.types.spi.SinkConfig;
import dev.penstock.sinks.types.spi.SinkPorts;
import dev.penstock.sinks.types.spi.SinkType;
import dev.penstock.sinks.types.spi.StoredForm;
import dev.penstock.sinks.types.spi.StoredSink;
import dev.penstock.sinks.types.webhook.EndpointRow;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.GroupConfig;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Reads the settings of sinks, and has the types make destinations of them. Each method throws {@link Refused} if the settings
 * cannot be used. Thread-safe, and contacts no destination.
 *
 * @param cluster the id of the cluster
 */
public record SinkDestinations(List<SinkType> types, SinkPorts ports, SettingCodec codec, String cluster) {

    /**
     * The values of a stored sink, with its secrets in plain text.
     *
     * @param unreadable the secrets that another master key has encrypted, each with a message for the user
     */
    public record Opened(SinkType type, SettingValues values, Map<Setting<?>, String> unreadable) {

        /** Returns the settings by name. An unreadable secret is {@code true}. */
        public ObjectNode json() {
            ObjectNode json = JsonNodeFactory.instance.objectNode();
            for (Setting<?> setting : type.allSettings()) {
                JsonNode value = unreadable.containsKey(setting)
                        ? BooleanNode.TRUE
                        : values.all().get(setting);
                if (value != null) {
                    json.set(setting.name(), value.deepCopy());
                }
            }
            return json;
        }

        /** Returns the same with {@code true} for each secret, or for each of its parts. Of an unreadable URL it has the origin. */
        public ObjectNode withoutSecrets() {
            ObjectNode json = json();
            for (Setting<?> setting : type.allSettings()) {
                if (setting.isSecret() && json.get(setting.name()) instanceof ObjectNode parts) {
                    parts.properties().forEach(part -> part.setValue(BooleanNode.TRUE));
                } else if (setting.isSecret() && json.has(setting.name())) {
                    json.put(setting.name(), true);
                } else if (unreadable.containsKey(setting) && SecretUrl.canBeIn(setting)) {
                    json.set(setting.name(), values.json(setting));
                }
            }
            return json;
        }
    }

    public SinkType type(String name) {
        return types.stream()
                .filter(type -> type.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new Refused(
                        ErrorCode.INVALID_REQUEST,
                        "expected one of " + types.stream().map(SinkType::name).collect(Collectors.joining(", "))
                                + " for 'type', but got '" + Excerpt.of(name) + "'"));
    }

    StoredForm form(String type) {
        return ConsumerKind.ofSinkType(type) == ConsumerKind.WEBHOOK
                ? new EndpointRow(codec, ports.wallClock())
                : new TaggedForm(type(type), codec, ports.state(), cluster);
    }

    /** Returns the values that a stored sink has if the given ones replace its own. */
    public Opened open(StoredSink sink, SettingValues given) {
        SinkType type = type(sink.type());
        StoredForm form = form(sink.type());
        Map<Setting<?>, JsonNode> values = new LinkedHashMap<>();
        Map<Setting<?>, String> unreadable = new LinkedHashMap<>();
        for (Setting<?> setting : form.settings(type)) {
            try {
                form.read(sink, setting).ifPresent(value -> values.put(setting, value));
            } catch (Refused otherMasterKey) {
                unreadable.put(setting, String.valueOf(otherMasterKey.getMessage()));
                if (SecretUrl.canBeIn(setting)) {
                    form.readUnsealed(sink, setting).ifPresent(origin -> values.put(setting, origin));
                }
            }
        }
        unreadable.keySet().removeAll(given.all().keySet());
        return new Opened(type, merged(values, given), unreadable);
    }

    /** Returns the secret URL that a sink has as text, if it can be encrypted. An earlier release has stored it so. */
    SettingValues unsealedUrl(StoredSink sink) {
        if (!SealedFields.canBeWritten(codec)
                || types.stream().noneMatch(type -> type.name().equals(sink.type()))) {
            return SettingValues.NONE;
        }
        Map<Setting<?>, JsonNode> urls = new LinkedHashMap<>();
        type(sink.type()).settings().stream()
                .filter(SecretUrl::canBeIn)
                .forEach(setting -> form(sink.type())
                        .readUnsealed(sink, setting)
                        .filter(url -> SecretUrl.is(url.asText()))
                        .ifPresent(url -> urls.put(setting, url)));
        // A leader with a wrong master key would make the URL unreadable for the other nodes.
        return urls.isEmpty() || !open(sink, SettingValues.NONE).unreadable.isEmpty()
                ? SettingValues.NONE
                : new SettingValues(urls);
    }

    /** Nobody can read a secret back, so one with parts is changed part by part: null removes a part, and true keeps it. */
    static SettingValues merged(Map<Setting<?>, JsonNode> stored, SettingValues given) {
        Map<Setting<?>, JsonNode> values = new LinkedHashMap<>(stored);
        values.putAll(given.all());
        given.only(Setting::isSecret).all().forEach((setting, value) -> {
            if (value instanceof ObjectNode change) {
                ObjectNode parts =
                        stored.get(setting) instanceof ObjectNode before ? before.deepCopy() : change.objectNode();
                change.forEachEntry((name, part) -> {
                    if (!part.booleanValue()) {
                        parts.set(name, part);
                    } else if (!parts.has(name)) {
                        throw new Refused(
                                ErrorCode.INVALID_REQUEST,
                                "expected a value for '" + setting.name() + "." + name + "'");
                    }
                });
                values.put(setting, parts.removeNulls());
            }
        });
        return new SettingValues(values);
    }

    /** Returns the destination of a stored sink whose group has this configuration. */
    Destination of(StoredSink sink, GroupConfig group, Opened opened) {
        if (!opened.unreadable.isEmpty()) {
            throw new Refused(ErrorCode.MASTER_KEY, String.join("; and ", opened.unreadable.values()));
        }
        return of(opened.type, new SinkConfig(sink.name(), cluster, sink.stream(), group, opened.values, () -> {
            try (MachineView view = ports.state().openView()) {
                return StreamNames.of(view.tables(sink.group().streamId()));
            }
        }));
    }

    Destination of(SinkType type, SinkConfig config) {
        SettingValues values = config.values();
        for (Setting<?> setting : type.settings()) {
            if (setting.isRequired() && values.get(setting).isEmpty()) {
                throw new Refused(
                        ErrorCode.INVALID_REQUEST,
                        "a sink of type " + type.name() + " needs the member '" + setting.name() + "'");
            }
        }
        if (type.settings().contains(CopySettings.MIRROR) && config.get(CopySettings.MIRROR)) {
            requireMirrorable(type, config);
        }
        Destination made;
        try {
            made = type.destination(config, ports);
        } catch (IllegalArgumentException e) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST, new Secrets(values, "").hideIn(String.valueOf(e.getMessage())));
        }
        Secrets secrets = new Secrets(values, made.address());
        return new Destination(
                made.address(),
                made.limits(),
                () -> new RedactingSink(made.sinks(), secrets),
                made.copies(),
                made.bookmarks(),
                made.credentials(),
                made.archive());
    }

    private static void requireMirrorable(SinkType type, SinkConfig config) {
        CopyPlan.obstacle(
                        config.group(),
                        type.expressions(config::find),
                        List.of(Action.INSERT, Action.UPDATE, Action.DELETE, Action.TRUNCATE, Action.READ))
                .or(() -> GroupSettings.REMOVE_UNMATCHED
                        .in(config.group().settings())
                        .filter(removes -> !removes)
                        .map(off -> "remove_unmatched is off"))
                .ifPresent(reason -> {
                    throw new Refused(ErrorCode.INVALID_REQUEST, "the sink cannot be a mirror, because " + reason);
                });
    }

    /** Returns a reader of the sink's copy that has not connected yet, if the sink keeps one. */
    public Optional<Copy> copy(StoredSink sink) {
        return of(sink).copies().map(Supplier::get);
    }

    Destination of(StoredSink sink) {
        return of(sink, sink.group().config(), open(sink, SettingValues.NONE));
    }
}
