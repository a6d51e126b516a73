package dev.penstock.broker.engine.settings;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.penstock.broker.features.destinations.SinkTypes;
import dev.penstock.broker.features.destinations.types.SinkType;
import dev.penstock.broker.features.destinations.webhook.EndpointSettings;
import dev.penstock.storage.command.CommandCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The parts of the OpenAPI document and the manual that are made from the definitions of the settings. */
class SettingsReferenceTest {

    private static final Path DOCUMENT = Path.of("src/main/resources/dev/penstock/broker/node/api/openapi.yaml");
    private static final Path PAGE = Path.of("..", "docs", "reference", "settings.md");

    /** A first line, its indentation and the name of the part, and the last line. */
    private static final Pattern PART = Pattern.compile(
            "(?ms)^(( *)(?:#|<!--) settings: ([a-z ]*[a-z])(?: -->)?\\n).*?^( *(?:#|<!--) end of settings)");

    @Test
    void shouldBeInTheOpenApiDocumentAndTheManual() throws IOException {
        for (Path file : files()) {
            String generated = PART.matcher(Files.readString(file))
                    .replaceAll(part -> Matcher.quoteReplacement(part.group(1)
                            + lines(part.group(3))
                                    .map(line -> part.group(2) + line + "\n")
                                    .collect(Collectors.joining())
                            + part.group(4)));
            if (Boolean.getBoolean("penstock.docs.write")) {
                Files.writeString(file, generated);
            }

            assertThat(generated).contains("end of settings");
            assertThat(Files.readString(file).equals(generated))
                    .as("%s is up to date; -Dpenstock.docs.write=true rewrites it", file)
                    .isTrue();
        }
    }

    @Test
    void shouldGiveEachSettingItsOwnNameAndTagAndAKnownLevel() {
        for (List<Setting<?>> settings : List.of(
                Stream.concat(GroupSettings.ALL.stream(), EndpointSettings.ALL.stream())
                        .toList(),
                AddedSourceSettings.ALL)) {
            assertThat(settings.stream().map(Setting::name)).doesNotHaveDuplicates();
            assertThat(settings.stream()
                            .filter(Setting::isTagged)
                            .map(Setting::tag)
                            .toList())
                    .doesNotHaveDuplicates();
            assertThat(settings).allMatch(setting -> setting.level() <= CommandCodec.FEATURE_LEVEL);
        }
        assertThat(GroupSettings.FURTHER).allMatch(setting -> setting.isTagged() && setting.level() >= 5);
    }

    private static List<Path> files() throws IOException {
        List<Path> files = new ArrayList<>(List.of(DOCUMENT, PAGE, Path.of("../docs/internals/stored-format.md")));
        try (Stream<Path> pages = Files.list(Path.of("../docs/recipes"))) {
            pages.filter(page -> page.getFileName().toString().startsWith("sink"))
                    .forEach(files::add);
        }
        return files;
    }

    private static Stream<String> lines(String part) {
        for (SinkType type : SinkTypes.ALL) {
            if (part.equals("sink " + type.name())) {
                return table(type.settings());
            }
        }
        return switch (part) {
            case "new group" -> GroupSettings.ALL.stream().map(setting -> request(setting, true));
            case "change of a group" -> GroupSettings.ALL.stream().map(setting -> request(setting, false));
            case "new webhook" -> GroupSettings.OF_WEBHOOKS.stream().map(setting -> request(setting, true));
            case "routes of a webhook" -> EndpointSettings.ALL.stream().map(setting -> request(setting, false));
            case "webhook" -> EndpointSettings.ALL.stream().map(SettingsReferenceTest::response);
            case "webhooks" -> table(EndpointSettings.ALL);
            case "new sink" ->
                Stream.concat(SinkSettings.SHARED.stream(), SinkSettings.OF_GROUP.stream())
                        .map(setting -> request(setting, true));
            case "change of a sink" ->
                Stream.concat(SinkSettings.SHARED.stream(), SinkSettings.OF_GROUP.stream())
                        .map(setting -> request(setting, false));
            case "types of sinks" ->
                Stream.concat(
                        Stream.concat(
                                Stream.of("NewSink:", "  oneOf:"),
                                SinkTypes.ALL.stream()
                                        .map(type ->
                                                "    - { $ref: '#/components/schemas/" + schemaName(type) + "' }")),
                        SinkTypes.ALL.stream().flatMap(SettingsReferenceTest::schema));
            case "sinks" -> table(SinkSettings.SHARED);
            case "change of a source" -> AddedSourceSettings.ALL.stream().map(setting -> request(setting, false));
            case "new source" -> AddedSourceSettings.ALL.stream().map(setting -> request(setting, true));
            case "group" -> GroupSettings.ALL.stream().map(SettingsReferenceTest::response);
            case "source" -> AddedSourceSettings.ALL.stream().map(SettingsReferenceTest::response);
            case "groups" -> table(GroupSettings.ALL);
            case "sources" -> table(AddedSourceSettings.ALL);
            case "tags" -> tags();
            default -> throw new IllegalArgumentException("expected a known part, but got " + part);
        };
    }

    private static Stream<String> tags() {
        return Stream.concat(
                Stream.of(
                        "| Of | Settings |",
                        "| --- | --- |",
                        tags("groups", GroupSettings.ALL),
                        tags("sources", AddedSourceSettings.ALL),
                        tags("all sinks", SinkSettings.SHARED)),
                SinkTypes.ALL.stream().map(type -> tags(type.name(), type.settings())));
    }

    private static String tags(String of, List<Setting<?>> settings) {
        return settings.stream()
                .filter(Setting::isTagged)
                .map(setting -> "`%s` %d (%d)".formatted(setting.name(), setting.tag(), setting.level()))
                .collect(Collectors.joining(", ", "| " + of + " | ", " |"));
    }

    private static String schemaName(SinkType type) {
        return "New" + type.name().substring(0, 1).toUpperCase(Locale.ROOT)
                + type.name().substring(1) + "Sink";
    }

    private static Stream<String> schema(SinkType type) {
        Stream<String> required =
                type.settings().stream().filter(Setting::isRequired).map(Setting::name);
        return Stream.concat(
                Stream.of(
                        schemaName(type) + ":",
                        "  description: " + TextNode.valueOf(type.description()),
                        "  allOf:",
                        "    - { $ref: '#/components/schemas/NewSinkMembers' }",
                        "    - type: object",
                        "      additionalProperties: true",
                        "      required: ["
                                + Stream.concat(Stream.of("type"), required).collect(Collectors.joining(", ")) + "]",
                        "      properties:",
                        "        type: { enum: [" + type.name() + "] }"),
                type.settings().stream().map(setting -> "        " + request(setting, true)));
    }

    private static String request(Setting<?> setting, boolean isNew) {
        String schema = setting.type().requestSchema();
        if (!isNew && setting.isTagged()) {
            return member(setting, "anyOf: [{ " + schema + " }, { type: 'null' }]", " Null restores the default.");
        }
        String fallback =
                isNew ? setting.defaultJson().map(json -> ", default: " + json).orElse("") : "";
        return member(
                setting,
                schema + fallback,
                setting.defaultMeaning().isEmpty() ? "" : " Default of a new one: " + setting.defaultInWords() + ".");
    }

    private static String response(Setting<?> setting) {
        return setting.isSecret()
                ? member(setting, "type: boolean", " True if it is set. The value is never shown.")
                : member(setting, setting.type().responseSchema(), "");
    }

    private static String member(Setting<?> setting, String schema, String note) {
        return setting.name() + ": { " + schema + ", description: " + TextNode.valueOf(setting.description() + note)
                + " }";
    }

    private static Stream<String> table(List<Setting<?>> settings) {
        return Stream.concat(
                Stream.of("| Member | Option | Default | Meaning |", "| --- | --- | --- | --- |"),
                settings.stream()
                        .map(setting -> "| `%s` | `%s %s` | %s | %s |"
                                .formatted(
                                        setting.name(),
                                        setting.option(),
                                        setting.isReadFromFile()
                                                ? "FILE"
                                                : setting.type().label().replace("|", "\\|"),
                                        setting.defaultInWords(),
                                        setting.description())));
    }
}
