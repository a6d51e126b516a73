package dev.penstock.expressions.settings;

import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.settings.Setting;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.TablePattern;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Says which settings of a group need which ability, and so which of them a kind of consumer takes. Stateless. */
public final class KindSettings {

    private KindSettings() {}

    /** Returns the settings of a group that routes, resource files and commands offer for this kind. */
    public static List<Setting<?>> of(ConsumerKind kind) {
        List<Setting<?>> lacking =
                lacking(kind).flatMap(ability -> settingsOf(ability).stream()).toList();
        return GroupSettings.ALL.stream()
                .filter(setting -> !lacking.contains(setting))
                .toList();
    }

    /** Throws {@link Refused} if the configuration of a new consumer needs an ability that its kind lacks. */
    public static void check(ConsumerKind kind, String name, GroupConfig config) {
        refuse(kind, name, ability -> needs(config, ability));
    }

    /** Does the same for a change. A stored setting that the kind does not take must not prevent other changes, nor its own removal. */
    public static void checkChange(ConsumerKind kind, String name, GroupConfig before, GroupConfig after) {
        refuse(kind, name, ability -> needs(after, ability) && !needs(before, ability));
    }

    private static void refuse(ConsumerKind kind, String name, Predicate<Ability> isNeeded) {
        lacking(kind).filter(isNeeded).forEach(ability -> kind.require(ability, name));
    }

    private static Stream<Ability> lacking(ConsumerKind kind) {
        return Stream.of(Ability.values()).filter(ability -> !kind.can(ability));
    }

    private static List<Setting<?>> settingsOf(Ability ability) {
        return switch (ability) {
            // A destination has the timeout of its requests in place of a visibility timeout.
            case RECEIVE -> List.of(GroupSettings.VISIBILITY_TIMEOUT);
            case LEASE -> DeliveryLimits.SETTINGS;
            case FILTER -> List.of(GroupSettings.REMOVE_UNMATCHED, GroupSettings.HIDE_UNMATCHED, AcceptedRisks.SETTING);
            case ROWS -> List.of(GroupSettings.MODE);
            case DELAY -> List.of(GroupSettings.DELAY);
            case DEAD_LETTERS -> List.of(GroupSettings.MAX_DELIVERIES, GroupSettings.DEAD_LETTER_GROUP);
            case TRIM -> List.of(GroupSettings.RETENTION);
            case HIDE_COLUMNS -> List.of(GroupSettings.TRANSFORM);
            case SEND, SEEK, REPLAY, END, RESHAPE, BACKFILL -> List.of();
        };
    }

    private static boolean needs(GroupConfig config, Ability ability) {
        return switch (ability) {
            case LEASE ->
                DeliveryLimits.SETTINGS.stream()
                        .anyMatch(limit -> config.settings().has(limit.tag()));
            // An archive has to say that it gets all tables.
            case FILTER ->
                !config.filter().equals(EventFilter.ALL)
                        && !(config.queue().isEmpty()
                                && config.filter().equals(EventFilter.ALL.withTables(List.of(TablePattern.ALL))));
            case ROWS -> config.mode() == GroupConfig.Mode.ROWS;
            case DELAY -> config.delayMillis() > 0;
            case DEAD_LETTERS ->
                config.maxDeliveries() > 0 || !config.deadLetterGroup().isEmpty();
            case TRIM -> !config.hold();
            case HIDE_COLUMNS -> !GroupSettings.transformOf(config).isNone();
            case RESHAPE ->
                !GroupSettings.transformOf(config)
                        .equals(GroupSettings.transformOf(config).onlyHiding());
            // The requests that need these ask for them.
            case RECEIVE, SEND, SEEK, REPLAY, END, BACKFILL -> false;
        };
    }
}
