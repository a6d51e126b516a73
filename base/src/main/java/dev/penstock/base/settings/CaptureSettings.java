package dev.penstock.base.settings;

import dev.penstock.storage.model.AddedSource;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.TaggedFields;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The settings of a source, whether it is added or stands in the configuration. A new one is a constant in {@link #ALL}: docs/internals/extending.md
 * has the recipe. Stateless.
 */
public final class CaptureSettings {

    public static final Setting<String> NUMERIC = Setting.tagged(
                    1,
                    Feature.FIRST_RELEASE,
                    "numeric",
                    oneOf("string or number", "string", "number"),
                    "Format of numeric values. A string keeps every digit in every parser.")
            .byDefault("string")
            .safe();

    public static final Setting<String> BIGINT = Setting.tagged(
                    2,
                    Feature.BIGINT_FORM,
                    "bigint",
                    oneOf("number, text or safe", "number", "text", "safe"),
                    "Format of bigint values. JavaScript rounds large numbers: text writes all values as strings, safe"
                            + " only those beyond 2^53.")
            .byDefault("number", "but a new source gets safe")
            .safe();

    public static final Setting<String> LARGE_VALUES = Setting.tagged(
                    3,
                    Feature.LARGE_VALUES,
                    "large_values",
                    oneOf("omit or stop", "omit", "stop"),
                    "What a change above 16 MiB does: omit leaves out its largest values, and stop stops the source. By default a"
                            + " new source omits them.")
            .safe();

    public static final Setting<Boolean> ACCEPT_DECODING_BUGS = Setting.tagged(
                    4,
                    Feature.ACCEPTED_DECODING_BUGS,
                    "accept_decoding_bugs",
                    ValueType.flag(),
                    "Accept an old minor release of Postgres, such as 16.8. It can silently lose changes, or stop"
                            + " sending them, when a publication or a table is altered beside an open transaction."
                            + " It also accepts partitioned tables on Postgres 14, which can overlook a partition that is attached.")
            .byDefault(false)
            .safe();

    public static final Setting<Boolean> WHOLE_ROWS = Setting.tagged(
                    5,
                    Feature.WHOLE_ROWS,
                    "whole_rows",
                    ValueType.flag(),
                    "Read from the table the large values that an update has left unchanged, which Postgres does not send.")
            .byDefault(false, "but a new source gets true")
            .safe();

    public static final List<Setting<?>> ALL = List.of(NUMERIC, BIGINT, LARGE_VALUES, ACCEPT_DECODING_BUGS, WHOLE_ROWS);

    /** What a new source gets unless it names another value. The default of a definition is that of the sources which exist. */
    public static final SettingValues OF_NEW_SOURCE =
            SettingValues.NONE.with(BIGINT, "safe").with(WHOLE_ROWS, true);

    /** The settings with the defaults of a new source, as a resource file and the help of a command have them. */
    public static final List<Setting<?>> AS_NEW =
            ALL.stream().<Setting<?>>map(CaptureSettings::asNew).toList();

    /** The settings that decide whether a database is accepted, as options of {@code doctor} and {@code init}. */
    public static final List<Setting<?>> OF_CHECKS = List.of(ACCEPT_DECODING_BUGS.as(Setting.OptionForm.SWITCH));

    private static final String BIGINT_SEPARATOR = " bigint=";

    private CaptureSettings() {}

    private static <T> Setting<T> asNew(Setting<T> setting) {
        return OF_NEW_SOURCE.get(setting).map(setting::byDefault).orElse(setting);
    }

    /** Returns the name to which the secrets of a source are bound. */
    public static String owner(String source) {
        return "source " + source;
    }

    /** Returns the settings of a source, whichever feature level has stored them. */
    public static TaggedFields of(AddedSource source) {
        String text = source.setup().numeric();
        if (text.isEmpty()) {
            return source.settings();
        }
        int at = text.indexOf(BIGINT_SEPARATOR);
        TaggedFields fields = with(source.settings(), NUMERIC, at < 0 ? text : text.substring(0, at));
        return at < 0 ? fields : with(fields, BIGINT, text.substring(at + BIGINT_SEPARATOR.length()));
    }

    /** Returns the change that gives each known setting its value in these fields, and leaves unknown fields alone. */
    public static TaggedFields replacingWith(TaggedFields fields) {
        TaggedFields change = TaggedFields.NONE;
        for (Setting<?> setting : ALL) {
            change = change.with(setting.tag(), fields.get(setting.tag()));
        }
        return change;
    }

    private static TaggedFields with(TaggedFields fields, Setting<String> setting, String word) {
        return fields.with(
                setting.tag(), setting.type().writer().apply(word).toString().getBytes(StandardCharsets.UTF_8));
    }

    private static ValueType<String> oneOf(String inWords, String... words) {
        ValueType<String> listed = ValueType.words(words);
        return ValueType.text(listed.label(), (text, name) -> {
                    if (!List.of(words).contains(text)) {
                        throw new IllegalArgumentException("expected " + inWords + " in '" + name + "'");
                    }
                })
                .withSchema(listed.schema());
    }
}
