package dev.penstock.broker.cli.common;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.ValueType;
import dev.penstock.base.text.DurationText;
import dev.penstock.client.GroupUpdate;
import dev.penstock.sinks.types.SinkTypes;
import dev.penstock.sinks.types.settings.SinkSettings;
import dev.penstock.sinks.types.spi.SinkType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** One option for each of some settings, made from their definitions. The node checks the values. */
@Command
public final class SettingOptions {

    private final Map<Setting<?>, OptionSpec> options = new LinkedHashMap<>();

    /** For each secret, the option that names an environment variable. */
    private final Map<Setting<?>, OptionSpec> variables = new LinkedHashMap<>();

    private SettingOptions(List<Setting<?>> settings, String beforeDefault) {
        this(settings, setting -> setting.description() + beforeDefault + setting.defaultInWords() + ".");
    }

    private SettingOptions(List<Setting<?>> settings, Function<Setting<?>, String> description) {
        for (Setting<?> setting : settings) {
            options.put(setting, option(setting, description.apply(setting).replace("%", "%%")));
            if (setting.isSecret()) {
                variables.put(
                        setting,
                        OptionSpec.builder(setting.environmentOption())
                                .description(
                                        "Environment variable with the value, instead of " + setting.option() + ".")
                                .paramLabel("VARIABLE")
                                .type(String.class)
                                .arity("1")
                                .build());
            }
        }
    }

    public static SettingOptions ofSink(Stream<Setting<?>> settings) {
        return new SettingOptions(settings.toList(), " Default: ");
    }

    /** Returns the options of all types of sinks. Settings of several types that have one name share an option. */
    public static SettingOptions ofAnySink() {
        Map<String, Setting<?>> byOption = new LinkedHashMap<>();
        SinkSettings.SHARED.forEach(setting -> byOption.put(setting.option(), setting));
        SinkTypes.ALL.forEach(
                type -> type.settings().forEach(setting -> byOption.putIfAbsent(setting.option(), setting)));
        return new SettingOptions(List.copyOf(byOption.values()), setting -> {
            String types = SinkTypes.ALL.stream()
                    .filter(type -> type.settings().stream()
                            .anyMatch(one -> one.option().equals(setting.option())))
                    .map(SinkType::name)
                    .collect(Collectors.joining(", "));
            return SinkSettings.SHARED.contains(setting) ? setting.description() : "For " + types + ".";
        });
    }

    public static SettingOptions ofGroup(List<Setting<?>> settings) {
        return new SettingOptions(settings, " Default of a new group: ");
    }

    public static SettingOptions ofSource() {
        return withDefaults(CaptureSettings.AS_NEW);
    }

    public static SettingOptions withDefaults(List<Setting<?>> settings) {
        return new SettingOptions(
                settings,
                setting -> setting.description()
                        + (setting.isRequired() ? "" : " Default: " + setting.defaultInWords() + "."));
    }

    public static SettingOptions withoutDefaults(List<Setting<?>> settings) {
        return new SettingOptions(settings, Setting::description);
    }

    @Spec
    void addTo(CommandSpec mixin) {
        options.values().forEach(mixin::addOption);
        variables.values().forEach(mixin::addOption);
    }

    /** Returns the settings that were given, by their names in the HTTP API. */
    public Map<String, Object> given() {
        Map<String, Object> given = new LinkedHashMap<>();
        options.forEach((setting, option) -> {
            Object value = option.getValue();
            if (value instanceof Duration duration) {
                given.put(setting.name(), DurationText.ofMillis(duration.toMillis()));
            } else if (value instanceof Path file) {
                given.put(setting.name(), parsed(setting, PasswordFile.read(file)));
            } else if (value instanceof List<?> items && setting.optionForm() != Setting.OptionForm.VALUE) {
                given.put(
                        setting.name(),
                        items.stream().filter(item -> !item.equals("")).toList());
            } else if (value != null) {
                given.put(setting.name(), value);
            }
        });
        variables.forEach((setting, option) -> {
            String variable = option.getValue();
            if (variable != null && given.containsKey(setting.name())) {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        "expected " + setting.option() + " or " + option.longestName() + ", not both",
                        "");
            } else if (variable != null) {
                given.put(setting.name(), parsed(setting, secretIn(variable, option)));
            }
        });
        return given;
    }

    /** Does the same, but fails with this message if a required setting is missing. */
    public Map<String, Object> complete(String expected) {
        Map<String, Object> given = given();
        if (options.keySet().stream().anyMatch(setting -> setting.isRequired() && !given.containsKey(setting.name()))) {
            throw new CommandFailed(ExitCode.USAGE, expected, "");
        }
        return given;
    }

    private static String secretIn(String variable, OptionSpec option) {
        String secret = CliEnvironment.of(option.command()).variable(variable);
        if (secret.isEmpty()) {
            // The name is not quoted, because the secret itself may have been given by mistake.
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "the variable that " + option.longestName() + " names is not set, or empty",
                    "give the name of an exported variable, without $");
        }
        return secret;
    }

    private static Object parsed(Setting<?> setting, String text) {
        return setting.type().argument() == ValueType.Argument.JSON ? json(text) : text;
    }

    public GroupUpdate update() {
        return GroupUpdate.none().withSettings(given());
    }

    private static OptionSpec option(Setting<?> setting, String description) {
        OptionSpec.Builder option = OptionSpec.builder(setting.option())
                .description(
                        description + (setting.optionForm() == Setting.OptionForm.REPEATED ? " May be repeated." : ""))
                .arity("1");
        if (setting.isReadFromFile()) {
            // Other users of the machine can see the arguments of a command.
            return option.paramLabel("FILE").type(Path.class).build();
        }
        option.paramLabel(setting.type().label());
        OptionSpec.Builder formed = switch (setting.optionForm()) {
            case VALUE -> typed(setting, option);
            case SWITCH -> option.type(Boolean.class).arity("0");
            case REPEATED -> option.type(List.class).auxiliaryTypes(String.class);
            case SPLIT ->
                option.type(List.class)
                        .auxiliaryTypes(String.class)
                        .splitRegex("\\s*,\\s*")
                        .splitRegexSynopsisLabel(",");
        };
        return formed.build();
    }

    private static OptionSpec.Builder typed(Setting<?> setting, OptionSpec.Builder option) {
        List<String> words = List.of(setting.type().label().split("\\|", -1));
        return switch (setting.type().argument()) {
            case TEXT, PEM -> option.type(String.class);
            case INTEGER -> option.type(Integer.class);
            case NUMBER -> option.type(Double.class);
            case DURATION -> option.type(Duration.class);
            case WORD -> option.type(String.class).completionCandidates(words).converters(text -> word(text, words));
            case LIST ->
                option.type(Object.class)
                        .converters(text -> List.of(text.strip().split("\\s*,\\s*", -1)));
            case FLAG -> option.type(Boolean.class).arity("0..1").fallbackValue("true");
            case JSON -> option.type(Object.class).converters(SettingOptions::json);
        };
    }

    private static String word(String text, List<String> words) {
        return words.stream()
                .filter(text::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(() -> new TypeConversionException(
                        "expected one of " + words + " (case-insensitive) but was '" + text + "'"));
    }

    public static JsonNode json(String text) {
        try {
            // A member that comes twice would silently replace its first value.
            return new ObjectMapper()
                    .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
                    .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .readValue(text, JsonNode.class);
        } catch (JsonProcessingException e) {
            throw new TypeConversionException("expected well-formed JSON");
        }
    }
}
