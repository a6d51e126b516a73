package dev.penstock.broker.features.destinations;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.secrets.FormerSecrets;
import dev.penstock.base.secrets.FormerSecrets.By;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.sinks.types.settings.SealedFields;
import dev.penstock.sinks.types.spi.StoredSink;
import dev.penstock.sinks.types.webhook.EndpointSettings;
import dev.penstock.storage.model.TaggedFields;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Records the secrets of a sink that a change replaces, and keeps a resource file from bringing them back. Thread-safe. */
record Rotations(SinkDestinations destinations) {

    /**
     * Returns a change of the group's fields together with that record.
     *
     * @param changed the whole values of the settings that change
     */
    TaggedFields recordedWith(TaggedFields change, StoredSink sink, SettingValues changed, By by) {
        Map<String, String> after = secrets(changed);
        if (after.isEmpty()) {
            return change;
        }
        SettingValues present = destinations.open(sink, SettingValues.NONE).values();
        Map<String, String> replaced = secrets(present);
        replaced.entrySet()
                .removeIf(
                        one -> after.getOrDefault(one.getKey(), one.getValue()).equals(one.getValue()));
        if (replaced.isEmpty()) {
            return change;
        }
        SealedFields sealed = sealed(sink, sink.group().config().settings().changedBy(change));
        FormerSecrets former = former(sealed, present);
        for (Map.Entry<String, String> one : replaced.entrySet()) {
            former = former.plus(one.getKey(), one.getValue(), by);
        }
        return change.followedBy(sealed.withFormerSecrets(former).stored());
    }

    /** Throws {@link Refused} if a file with these values would undo a rotation. */
    void check(StoredSink sink, SettingValues wanted) {
        SettingValues present = destinations.open(sink, SettingValues.NONE).values();
        FormerSecrets former = former(sealed(sink, sink.group().config().settings()), present);
        Map<String, String> kept = secrets(present);
        secrets(wanted).forEach((name, secret) -> {
            // The password of a destination is valid for as long as the destination says.
            boolean hasEnded = name.equals(EndpointSettings.SECRET.name()) && !stillSigns(present, secret);
            if (!secret.equals(kept.get(name)) && former.forbids(name, secret, hasEnded)) {
                throw new Refused(
                        ErrorCode.GROUP_CHANGED,
                        "give the file the present value of '" + name + "', because it has one that was rotated away."
                                + " To return to that one on purpose, set it with `penstock sinks update " + sink.name()
                                + (name.contains(".") ? "" : " --" + name.replace('_', '-') + "-file FILE") + "`");
            }
        });
    }

    private boolean stillSigns(SettingValues present, String secret) {
        return present.get(EndpointSettings.PREVIOUS_SECRET).equals(Optional.of(secret))
                && destinations.ports().wallClock().millis() < present.getOrDefault(EndpointSettings.PREVIOUS_UNTIL);
    }

    private SealedFields sealed(StoredSink sink, TaggedFields group) {
        return SealedFields.of(destinations.codec(), sink.name(), group);
    }

    private static FormerSecrets former(SealedFields sealed, SettingValues present) {
        return sealed.formerSecrets()
                .withPrevious(EndpointSettings.SECRET.name(), present.get(EndpointSettings.PREVIOUS_SECRET));
    }

    /** Returns each secret by its name, and each part of one by a name such as {@code headers.authorization}. */
    private static Map<String, String> secrets(SettingValues values) {
        Map<String, String> secrets = new TreeMap<>();
        values.only(Setting::isSecret).byName().forEach((name, value) -> {
            if (value.isTextual()) {
                secrets.put(name, value.textValue());
            }
            value.forEachEntry((part, text) -> secrets.put(name + "." + part, text.asText()));
        });
        return secrets;
    }
}
