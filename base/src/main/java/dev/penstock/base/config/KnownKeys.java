package dev.penstock.base.config;

import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.base.text.DidYouMean;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** All valid keys of a configuration, to suggest one for an unknown key. Immutable. */
final class KnownKeys {

    private static final Pattern INDEX = Pattern.compile("\\[[0-9]+]");

    private final List<String> all = new ArrayList<>();

    KnownKeys(Class<? extends Record> root) {
        gather(root, "");
    }

    /** Returns what to tell of a key that the newest release had, and this version lacks. */
    static Optional<String> removal(String key) {
        return key.equals("delivery.prefetch")
                ? Optional.of("this setting was removed, because the leader no longer prefetches messages; delete it")
                : Optional.empty();
    }

    private void gather(Class<? extends Record> type, String prefix) {
        for (RecordComponent component : keysOf(type)) {
            ConfigKey setting = settingOf(component);
            String key = prefix + setting.key();
            all.add(key);
            Class<?> inner = valueClass(component);
            if (isSection(inner)) {
                gather(inner.asSubclass(Record.class), key + (component.getType() == List.class ? "[]." : "."));
            }
        }
        settingsOf(type).forEach(setting -> all.add(prefix + setting.name()));
    }

    /** Returns the components that stand for one key each. */
    static List<RecordComponent> keysOf(Class<? extends Record> section) {
        return Stream.of(section.getRecordComponents())
                .filter(component -> component.getType() != SettingValues.class)
                .toList();
    }

    /** Returns the further keys of a section, whose values are all in its last component. */
    static List<Setting<?>> settingsOf(Class<? extends Record> section) {
        return section == SourceSettings.class ? CaptureSettings.ALL : List.of();
    }

    /** Full names of sections and keys, in the order of the records; keys in lists as {@code peers[].id}. */
    List<String> all() {
        return List.copyOf(all);
    }

    /** Most similar valid key: preferably one in the same section, else the same word in another section. */
    Optional<String> nearest(String unknown) {
        String path = INDEX.matcher(unknown).replaceAll("[]");
        String section = path.substring(0, path.lastIndexOf('.') + 1);
        String word = path.substring(section.length());
        Optional<String> neighbour = DidYouMean.nearest(
                word,
                all.stream()
                        .filter(key -> key.startsWith(section) && key.indexOf('.', section.length()) < 0)
                        .toList(),
                KnownKeys::lastWord);
        if (neighbour.isPresent()) {
            return neighbour;
        }
        return DidYouMean.nearest(word, all, KnownKeys::lastWord);
    }

    private static String lastWord(String key) {
        return key.substring(key.lastIndexOf('.') + 1);
    }

    static ConfigKey settingOf(RecordComponent component) {
        ConfigKey setting = component.getAnnotation(ConfigKey.class);
        if (setting == null) {
            throw new IllegalStateException(
                    "expected @ConfigKey on " + component.getDeclaringRecord() + "." + component);
        }
        return setting;
    }

    /** Type of the value; for a list or an optional value that of its elements. */
    static Class<?> valueClass(RecordComponent component) {
        Type type = component.getGenericType();
        return type instanceof ParameterizedType parameterized
                ? (Class<?>) parameterized.getActualTypeArguments()[0]
                : component.getType();
    }

    static boolean isSection(Class<?> type) {
        return type.isRecord() && type.getRecordComponents()[0].isAnnotationPresent(ConfigKey.class);
    }
}
