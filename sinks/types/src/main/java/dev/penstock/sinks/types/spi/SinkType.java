package dev.penstock.sinks.types.spi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.Hazard;
import dev.penstock.base.settings.Setting;
import dev.penstock.expressions.ValueExpression;
import dev.penstock.expressions.settings.KindSettings;
import dev.penstock.sinks.types.settings.SinkSettings;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.TaggedFields;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * One type of sink. Validation, the JSON of requests and responses, the stored form, the options of the command line, the
 * OpenAPI document and the manual follow from it. It is stateless, and {@code SinkTypes} lists it.
 */
public interface SinkType {

    /** Returns the word for {@code type} in the API. It is stored, so it never changes. */
    String name();

    /** Returns the kind of consumer that a sink of this type is. */
    default ConsumerKind kind() {
        return ConsumerKind.ofSinkType(name());
    }

    /** Returns one sentence that says what the sink does. */
    String description();

    /** Returns {@linkplain Setting#tagged tagged} settings. Each type has tags of its own, which begin with 1. */
    List<Setting<?>> settings();

    /** Returns its own settings, and those of all sinks unless one of its own has the same name. */
    default List<Setting<?>> allSettings() {
        Map<String, Setting<?>> byName = new LinkedHashMap<>();
        settings().forEach(setting -> byName.put(setting.name(), setting));
        SinkSettings.SHARED.forEach(setting -> byName.putIfAbsent(setting.name(), setting));
        return List.copyOf(byName.values());
    }

    /** Returns the settings of a group that a sink of this type takes, with the defaults that they have there. */
    default List<Setting<?>> groupSettings() {
        return KindSettings.of(kind());
    }

    /** Returns whether a new sink is ordered by key unless its request says otherwise. */
    default boolean isOrderedByDefault() {
        return true;
    }

    /** Returns where a new sink begins unless its request says otherwise: {@code latest} or {@code earliest}. */
    default String defaultStart() {
        return "latest";
    }

    /**
     * Returns the destination of a sink with these settings. It does no IO and loads no class of a client library, because
     * it is called on threads that must not wait.
     *
     * @throws IllegalArgumentException with a message for the user if the settings do not fit together
     */
    Destination destination(SinkConfig config, SinkPorts ports);

    /** Returns the ways in which these settings give a wrong result, whatever the destination has. It does no IO. */
    default List<Hazard> hazards(SinkConfig config) {
        return List.of();
    }

    /**
     * Returns whether only a test can tell if the destination would lose or change what it gets. The destination of such a sink is tested
     * before the sink is created.
     */
    default boolean needsInspection(SinkConfig config) {
        return false;
    }

    /**
     * Returns whether the destination ignores an event if it has seen a higher offset. Such a sink waits for an operator after a
     * restore, because the restored cluster may give the same offsets to other events.
     */
    default boolean usesOffsetsAsVersions() {
        return false;
    }

    /**
     * Returns whether the sink commits only where transactions of the source end. An event that it accepts then counts as written only when
     * it has accepted the last event of that transaction.
     */
    default boolean writesWholeTransactions() {
        return false;
    }

    /**
     * Returns whether a sink with these stored settings keeps each event beside the others, as an audit table or a queue does. Otherwise an
     * event replaces the earlier ones of its row, and so a redriven dead letter is left out if its row has changed since.
     */
    default boolean keepsEveryEvent(TaggedFields settings) {
        return false;
    }

    /** Returns how a sink with these stored settings keeps a {@link Copy}, if it does. It then gets schema events, whatever its filter says. */
    default Optional<CopyTraits> copyTraits(TaggedFields settings) {
        return Optional.empty();
    }

    /** Returns whether the destination keeps the present state of each row, so that a row which leaves the filter is removed by default. */
    default boolean keepsRows(TaggedFields settings) {
        return copyTraits(settings).isPresent();
    }

    /** Returns whether the destination keeps the changes of a row in order only if their keys have the same text. */
    default boolean ordersByTextOfKey(GroupConfig sink) {
        return false;
    }

    /** Returns whether every update must have its unchanged large values, which are then read from the source. */
    default boolean needsWholeRows(TaggedFields settings) {
        return false;
    }

    /** Returns whether the sink itself reads the unchanged large values of a row that its destination lacks. */
    default boolean readsLargeValues() {
        return false;
    }

    /** Returns what the sink reads of each event, by the name of the setting, so that it is warned of missing old values. */
    default Map<String, ValueExpression> expressions(Function<Setting<?>, Optional<?>> values) {
        Map<String, ValueExpression> all = new TreeMap<>();
        for (Setting<?> setting : settings()) {
            if (setting.type().label().equals("EXPRESSION")) {
                values.apply(setting)
                        .ifPresent(text -> all.put(setting.name(), ValueExpression.compileText(text.toString())));
            }
        }
        return all;
    }

    /**
     * Rewrites a request before its members are read, for example to move the password of a URL into a secret setting.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    default void normalize(ObjectNode request) {}
}
