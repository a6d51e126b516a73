package dev.penstock.broker.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.broker.DurationText;
import dev.penstock.broker.settings.AddedSourceSettings;
import dev.penstock.broker.settings.Setting;
import dev.penstock.broker.settings.ValueType;
import dev.penstock.broker.webhooks.RouteSettings;
import dev.penstock.client.GroupUpdate;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** One option for each of some settings, made from their definitions. The node checks the values. */
@Command
final class SettingOptions {

    private final Map<Setting<?>, OptionSpec> options = new LinkedHashMap<>();

    private SettingOptions(List<Setting<?>> settings, String beforeDefault) {
        settings.forEach(setting -> options.put(setting, option(setting, beforeDefault)));
    }

    static SettingOptions ofGroup(List<Setting<?>> settings) {
        return new SettingOptions(settings, " Default of a new group: ");
    }

    static SettingOptions ofWebhook() {
        return new SettingOptions(RouteSettings.ALL, " Default of a new webhook: ");
    }

    static SettingOptions ofSource() {
        return new SettingOptions(AddedSourceSettings.ALL, " Default: ");
    }

    @Spec
    void addTo(CommandSpec mixin) {
        options.values().forEach(mixin::addOption);
    }

    /** Returns the settings that were given, by their names in the HTTP API. */
    Map<String, Object> given() {
        Map<String, Object> given = new LinkedHashMap<>();
        options.forEach((setting, option) -> {
            Object value = option.getValue();
            if (value instanceof Duration duration) {
                given.put(setting.name(), DurationText.ofMillis(duration.toMillis()));
            } else if (value instanceof Path file) {
                String secret = PasswordFile.read(file);
                given.put(setting.name(), setting.type().argument() == ValueType.Argument.JSON ? json(secret) : secret);
            } else if (value != null) {
                given.put(setting.name(), value);
            }
        });
        return given;
    }

    GroupUpdate update() {
        return GroupUpdate.none().withSettings(given());
    }

    private static OptionSpec option(Setting<?> setting, String beforeDefault) {
        String description =
                (setting.description() + beforeDefault + setting.defaultInWords() + ".").replace("%", "%%");
        OptionSpec.Builder option =
                OptionSpec.builder(setting.option()).description(description).arity("1");
        if (setting.isReadFromFile()) {
            // Other users of the machine can see the arguments of a command.
            return option.paramLabel("FILE").type(Path.class).build();
        }
        option.paramLabel(setting.type().label());
        List<String> words = List.of(setting.type().label().split("\\|", -1));
        OptionSpec.Builder typed = switch (setting.type().argument()) {
            case TEXT, PEM -> option.type(String.class);
            case INTEGER -> option.type(Integer.class);
            case DURATION -> option.type(Duration.class);
            case WORD -> option.type(String.class).completionCandidates(words).converters(text -> word(text, words));
            case LIST ->
                option.type(Object.class)
                        .converters(text -> List.of(text.strip().split("\\s*,\\s*", -1)));
            case FLAG, JSON -> option.type(Object.class).converters(SettingOptions::json);
        };
        return typed.build();
    }

    private static String word(String text, List<String> words) {
        return words.stream()
                .filter(text::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(() -> new TypeConversionException(
                        "expected one of " + words + " (case-insensitive) but was '" + text + "'"));
    }

    private static JsonNode json(String text) {
        try {
            return new ObjectMapper().readValue(text, JsonNode.class);
        } catch (JsonProcessingException e) {
            throw new TypeConversionException("expected well-formed JSON");
        }
    }
}
