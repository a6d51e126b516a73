package dev.penstock.broker.features.documents;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.ports.Risk;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.base.settings.ValueType;
import dev.penstock.base.text.DurationText;
import dev.penstock.base.text.Excerpt;
import dev.penstock.broker.engine.resources.Member;
import dev.penstock.expressions.SqlCondition;
import dev.penstock.expressions.settings.AcceptedRisks;
import dev.penstock.storage.model.DocumentTree;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.OverdueRows;
import dev.penstock.storage.model.Timer;
import dev.penstock.storage.model.TimerControl;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The settings of a timer. A new one is a {@link Setting#tagged} constant in {@link #ALL}: docs/internals/extending.md has the recipe. Stateless. */
public final class TimerSettings {
    static final String DEFAULT_ZONE = "UTC";
    public static final String NEW_LIMIT = OverdueRows.ALARMING_DAYS + "d";

    static final Setting<String> TABLE = DocumentSettings.table("table", "Table whose rows fire, as schema.table.");

    static final Setting<String> WHERE = Setting.released(
                    "where",
                    Member.text(TimerSettings::checkedWhere).withLabel("CONDITION"),
                    "Condition that a row must fulfil when it is due.")
            .byDefault("", "all rows");

    static final Setting<String> DUE = Setting.released(
                    "due",
                    Member.text(text -> Due.parse(text).text()).withLabel("TIME"),
                    "Column with a time, and perhaps an offset, such as 'created_at + 30m' or 'ends_at - 3d'.")
            .required()
            .safe();

    private static final Setting<String> TIME_ZONE = Setting.released(
                    "time_zone",
                    Member.text(TimerSettings::checkedZone).withLabel("ZONE"),
                    "Time zone of a column with the type timestamp or date, such as Europe/Berlin.")
            .byDefault(DEFAULT_ZONE)
            .safe();

    private static final Setting<Boolean> FIRE_OVERDUE = Setting.released(
                    "fire_overdue",
                    ValueType.flag(),
                    "Also fire the rows that are overdue when the timer is added or changed, and have not fired. Each change has to ask for that.")
            .byDefault(false)
            .as(Setting.OptionForm.SWITCH)
            .safe();

    public static final Setting<String> MAX_OVERDUE = Setting.released(
                    "max_overdue",
                    Member.text(text -> limitText(limitMillis(text))).withLabel("DURATION"),
                    "A row that is more overdue than this when it is written is late, and does not fire by itself. An empty text means no limit.")
            .byDefault("", "but a new timer gets " + NEW_LIMIT)
            .safe();

    private static final String HOLD = "hold";
    private static final String SKIP = "skip";

    private static final Setting<String> LATE_ROWS = Setting.tagged(
                    1,
                    Feature.SKIPPED_LATE_ROWS,
                    "late_rows",
                    ValueType.words(HOLD, SKIP),
                    "Whether a late row waits until you fire or dismiss it, or is skipped without an alert.")
            .byDefault(HOLD)
            .safe();

    private static final Setting<Set<Risk>> ACCEPT = Setting.tagged(
                    2,
                    Feature.ACCEPTED_RISKS,
                    AcceptedRisks.SETTING.name(),
                    AcceptedRisks.SETTING.type(),
                    "Limitations to accept, for which it is otherwise refused. A timer has time_zone and key_spelling.")
            .byDefault(Set.of(), "none")
            .as(Setting.OptionForm.SPLIT)
            .safe();

    public static final List<Setting<?>> ALL = List.of(
            TABLE,
            WHERE,
            DUE,
            TIME_ZONE,
            FIRE_OVERDUE,
            MAX_OVERDUE,
            LATE_ROWS,
            ACCEPT,
            DocumentSettings.COLUMNS,
            DocumentSettings.WITH);

    /** The settings with the defaults of a new timer, as a resource file and the help of a command have them. */
    public static final List<Setting<?>> AS_NEW = ALL.stream()
            .<Setting<?>>map(setting -> setting.equals(MAX_OVERDUE) ? MAX_OVERDUE.byDefault(NEW_LIMIT) : setting)
            .toList();

    /** The values that a change sets unless it names others. */
    public static final SettingValues NOT_KEPT = SettingValues.NONE.with(FIRE_OVERDUE, false);

    private TimerSettings() {}

    /** Returns the settings that have a place in the stored timer. */
    static SettingValues of(Timer timer) {
        Timer.Settings settings = timer.settings();
        return SettingValues.NONE
                .with(DUE, new Due(settings.column(), Duration.ofMillis(settings.offsetMillis())).text())
                .with(TIME_ZONE, settings.timeZone())
                .with(FIRE_OVERDUE, settings.firesOverdue())
                .with(MAX_OVERDUE, limitText(timer.control().maxOverdueMillis()));
    }

    /** The timer gets its start when it is stored. */
    static Timer timer(SettingValues values) {
        Due due = Due.parse(values.json(DUE).asText());
        Timer.Settings settings = new Timer.Settings(
                due.column(),
                due.offset().toMillis(),
                values.json(TIME_ZONE).asText(),
                values.json(FIRE_OVERDUE).asBoolean());
        long limitMillis = limitMillis(values.json(MAX_OVERDUE).asText());
        boolean skips = values.getOrDefault(LATE_ROWS).equals(SKIP);
        if (skips && limitMillis == 0) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST,
                    "expected a max_overdue with late_rows 'skip', because no row is late without a limit");
        }
        return new Timer(
                settings, 0, TimerControl.NONE.withMaxOverdue(limitMillis).withSkipsLate(skips));
    }

    /** Returns the values of a creation. If it is repeated and names no limit, it finds a timer that was created without one. */
    public static SettingValues ofCreation(SettingValues given, Optional<DocumentRequest> present) {
        boolean hasNoLimit = present.filter(
                        timer -> timer.values().json(MAX_OVERDUE).asText().isEmpty())
                .isPresent();
        return given.get(MAX_OVERDUE).isPresent() ? given : given.with(MAX_OVERDUE, hasNoLimit ? "" : NEW_LIMIT);
    }

    /** Returns the words of {@code accept}, and none if the values lack it. */
    public static Set<Risk> accepted(SettingValues values) {
        return values.getOrDefault(ACCEPT);
    }

    private static String limitText(long millis) {
        return millis == 0 ? "" : Due.inLargestUnit(millis);
    }

    private static long limitMillis(String text) {
        long millis = text.matches(Due.DURATION) ? DurationText.parse(text).toMillis() : 0;
        if (!text.isEmpty() && (millis < Due.millisOf("s") || millis > Due.MAX_DAYS * Due.millisOf("d"))) {
            throw Due.invalid(
                    "a duration from 1s to " + Due.MAX_DAYS + "d as the limit for overdue rows, such as 12h", text);
        }
        return millis;
    }

    private static String checkedWhere(String text) {
        return condition(text).isPresent() ? text.strip() : "";
    }

    /** Postgres gives an offset the opposite sign, and an abbreviation no summer time. */
    private static String checkedZone(String name) {
        if (!name.equals(DEFAULT_ZONE)
                && !(name.contains("/") && ZoneId.getAvailableZoneIds().contains(name))) {
            throw Due.invalid("UTC or a name such as Europe/Berlin as the time zone", name);
        }
        return name;
    }

    static Optional<DocumentTree.Condition> condition(String text) {
        try {
            return text.isBlank() ? Optional.empty() : Optional.of(SqlCondition.of(text));
        } catch (IllegalArgumentException e) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST, "in the condition '" + Excerpt.of(text) + "', " + e.getMessage());
        }
    }
}
