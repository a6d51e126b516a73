package dev.penstock.expressions.settings;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.base.settings.ValueType;
import dev.penstock.base.text.Excerpt;
import dev.penstock.expressions.transforms.Transform;
import dev.penstock.expressions.transforms.TransformJson;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupConfig.Mode;
import dev.penstock.storage.model.GroupName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The settings of groups, and so of webhooks. A new one is a {@link Setting#tagged} constant in {@link #FURTHER}:
 * docs/internals/extending.md has the recipe. The tags 10 to 19 are reserved for the fields of sinks. Stateless.
 */
public final class GroupSettings {

    /** The limit of SQS for a visibility timeout. */
    private static final long MAX_MILLIS = TimeUnit.HOURS.toMillis(12);

    public static final Setting<Long> VISIBILITY_TIMEOUT = Setting.released(
                    "visibility_timeout",
                    ValueType.duration(MAX_MILLIS),
                    "Time for which a received message is leased, at most 12h.")
            .byDefault(GroupConfig.DEFAULT_VISIBILITY_MILLIS)
            .safe();

    static final Setting<Long> DELAY = Setting.released(
                    "delay",
                    ValueType.duration(MAX_MILLIS),
                    "Time for which each event is hidden before its first delivery, at most 12h.")
            .byDefault(0L)
            .safe();

    static final Setting<Integer> MAX_DELIVERIES = Setting.released(
                    "max_deliveries",
                    ValueType.integer(0, Integer.MAX_VALUE),
                    "Failed deliveries after which a message becomes a dead letter.")
            .byDefault(0, "no limit")
            .safe();

    static final Setting<String> DEAD_LETTER_GROUP = Setting.released(
                    "dead_letter_group",
                    ValueType.text("GROUP", (text, name) -> checkGroup(text)),
                    "Group of the same stream that receives the dead letters as messages.")
            .byDefault("", "dead letters are kept")
            .safe();

    static final Setting<String> MODE = Setting.released(
                    "mode",
                    ValueType.words("changes", "rows"),
                    "rows: deliver only the newest version of a row, and no deletes.")
            .byDefault("changes")
            .safe();

    static final Setting<String> RETENTION = Setting.released(
                    "retention",
                    ValueType.words("trim", "hold"),
                    "hold: retention keeps the events that this group has not acknowledged.")
            .byDefault("trim")
            .safe();

    public static final Setting<Transform> TRANSFORM = Setting.tagged(
                    GroupConfig.TRANSFORM_TAG,
                    Feature.TRANSFORMS,
                    "transform",
                    ValueType.json(Transform.class, TransformJson::read, TransformJson::write),
                    "Columns to include, exclude, mask or rename, and the format or body of each message.")
            .byDefault(Transform.NONE, "events as they are")
            .safe();

    /** It has no default value, because false must be stored for a sink that keeps rows. */
    public static final Setting<Boolean> REMOVE_UNMATCHED = Setting.tagged(
                    5,
                    Feature.REMOVALS,
                    "remove_unmatched",
                    ValueType.flag(),
                    "Deliver a delete for a row that leaves the filter or is deleted. If it is not set, only sinks that keep rows do so.")
            .safe();

    /** It has no default value, because a consumer from before this setting has none, and gets all old values. */
    public static final Setting<Boolean> HIDE_UNMATCHED = Setting.tagged(
                    56,
                    Feature.HIDDEN_OLD_VALUES,
                    "hide_unmatched",
                    ValueType.flag(),
                    "Leave out the old values of a row that enters the filter, except those that the filter compares. A new condition sets it to true.")
            .safe();

    /** The settings that are stored in {@link GroupConfig#settings}. */
    public static final List<Setting<?>> FURTHER = Setting.joined(
            List.of(TRANSFORM, REMOVE_UNMATCHED, HIDE_UNMATCHED),
            DeliveryLimits.SETTINGS,
            List.of(AcceptedRisks.SETTING));

    public static final List<Setting<?>> ALL = Stream.concat(
                    Stream.<Setting<?>>of(
                            VISIBILITY_TIMEOUT, DELAY, MAX_DELIVERIES, DEAD_LETTER_GROUP, MODE, RETENTION),
                    FURTHER.stream())
            .toList();

    private GroupSettings() {}

    /** Returns the name to which the secrets of a group are bound. */
    public static String owner(String group) {
        return "group " + group;
    }

    /** Parses the transform of a group, which is {@link Transform#NONE} by default. */
    public static Transform transformOf(GroupConfig config) {
        return TRANSFORM.in(config.settings()).orElseThrow();
    }

    /** Parses the stored form of a transform. */
    public static Transform transformOf(String stored) {
        return TRANSFORM.parse(stored);
    }

    /** Returns the change of the settings that have a place in the released form of a group. */
    public static GroupChange.Builder releasedChange(SettingValues values) {
        GroupChange.Builder change = new GroupChange.Builder();
        values.get(VISIBILITY_TIMEOUT).ifPresent(change::visibilityMillis);
        values.get(DELAY).ifPresent(change::delayMillis);
        values.get(MAX_DELIVERIES).ifPresent(change::maxDeliveries);
        values.get(DEAD_LETTER_GROUP).ifPresent(change::deadLetterGroup);
        values.get(MODE).ifPresent(word -> change.mode(word.equals("rows") ? Mode.ROWS : Mode.CHANGES));
        values.get(RETENTION).ifPresent(word -> change.hold(word.equals("hold")));
        return change;
    }

    /** Returns the members of a response. A further setting is left out while it has its default. */
    public static Map<String, JsonNode> shown(GroupConfig config) {
        Map<String, JsonNode> members = new LinkedHashMap<>();
        put(members, VISIBILITY_TIMEOUT, config.visibilityMillis());
        if (config.queue().isEmpty() && config.delayMillis() > 0) {
            put(members, DELAY, config.delayMillis());
        }
        put(members, MAX_DELIVERIES, config.maxDeliveries());
        if (!config.deadLetterGroup().isEmpty()) {
            put(members, DEAD_LETTER_GROUP, config.deadLetterGroup());
        }
        put(members, MODE, config.mode() == Mode.ROWS ? "rows" : "changes");
        put(members, RETENTION, config.hold() ? "hold" : "trim");
        FURTHER.stream()
                .filter(setting -> config.settings().has(setting.tag()))
                .forEach(setting ->
                        setting.shownIn(config.settings()).ifPresent(value -> members.put(setting.name(), value)));

        return members;
    }

    private static <T> void put(Map<String, JsonNode> members, Setting<T> setting, T value) {
        members.put(setting.name(), setting.type().writer().apply(value));
    }

    private static void checkGroup(String name) {
        if (!name.isEmpty() && !GroupName.isValid(name)) {
            throw new IllegalArgumentException(
                    "expected 1 to 75 letters, digits, '-' and '_' as the name of a group, but got '" + Excerpt.of(name)
                            + "'");
        }
    }
}
