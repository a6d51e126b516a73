package dev.penstock.broker.engine.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.base.settings.Setting;
import dev.penstock.broker.features.documents.DocumentSettings;
import dev.penstock.broker.features.documents.TimerSettings;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.sinks.types.SinkTypes;
import dev.penstock.sinks.types.settings.SinkSettings;
import dev.penstock.sinks.types.spi.SinkType;
import dev.penstock.sinks.types.webhook.EndpointSettings;
import dev.penstock.storage.model.Feature;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The parts of the manual that are made from the definitions of the settings. */
class SettingsReferenceTest {

    private static final Path PAGE = Path.of("..", "docs", "reference", "settings.md");

    /** deploy/site/build appends this file to the page. */
    private static final Path OF_SINKS = Path.of("target", "sink-settings.md");

    private static final List<String> HEAD =
            List.of("| Member | Option | Default | Meaning |", "| --- | --- | --- | --- |");

    /** A first line, its indentation and the name of the part, and the last line. */
    private static final Pattern PART =
            Pattern.compile("(?ms)^(( *)<!-- settings: ([a-z ]*[a-z])(?: -->)?\\n).*?^( *<!-- end of settings)");

    @Test
    void shouldBeInTheManual() throws IOException {
        for (Path file : List.of(PAGE, Path.of("../docs/internals/stored-format.md"))) {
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
    void shouldWriteATableForEachTypeOfSinkOnTheSite() throws IOException {
        // The page itself has the table of webhooks.
        List<SinkType> types = SinkTypes.ALL.stream()
                .filter(type -> !type.name().equals("webhook"))
                .toList();

        Files.write(
                OF_SINKS,
                types.stream()
                        .flatMap(type ->
                                Stream.concat(Stream.of("", "### " + type.name(), ""), table(type.allSettings())))
                        .toList());

        assertThat(Files.readString(OF_SINKS)).contains("\n### kafka\n", "| `brokers` | `--brokers HOST:PORT` |");
        assertThat(Files.readAllLines(PAGE))
                .filteredOn(line -> line.startsWith("## "))
                .as("the tables continue the last section of the page")
                .endsWith("## Sinks");
    }

    @Test
    void shouldGiveEachSettingItsOwnNameAndTagAndAKnownLevel() {
        for (List<Setting<?>> settings : List.of(
                Stream.concat(GroupSettings.ALL.stream(), EndpointSettings.ALL.stream())
                        .toList(),
                CaptureSettings.ALL,
                TimerSettings.ALL,
                DocumentSettings.ALL)) {
            assertThat(settings.stream().map(Setting::name)).doesNotHaveDuplicates();
            assertThat(settings.stream()
                            .filter(Setting::isTagged)
                            .map(Setting::tag)
                            .toList())
                    .doesNotHaveDuplicates();
            assertThat(settings).allMatch(setting -> setting.level() <= Feature.LATEST_LEVEL);
        }
        assertThat(Setting.joined(CaptureSettings.ALL, TimerSettings.ALL, DocumentSettings.ALL))
                .as("only the settings of groups and sinks are sealed and opened")
                .noneMatch(Setting::isSecret);
        assertThat(GroupSettings.FURTHER).allMatch(setting -> setting.isTagged() && setting.level() >= 5);
    }

    private static Stream<String> lines(String part) {
        return switch (part) {
            case "webhooks" -> table(EndpointSettings.ALL);
            case "groups" -> table(GroupSettings.ALL);
            case "sources" -> table(CaptureSettings.ALL);
            case "timers" -> table(TimerSettings.ALL);
            case "documents" -> table(DocumentSettings.ALL);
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
                                tags("sources", CaptureSettings.ALL),
                                tags("timers", TimerSettings.ALL),
                                tags("documents", DocumentSettings.ALL),
                                tags("all sinks", SinkSettings.SHARED)),
                        SinkTypes.ALL.stream().map(type -> tags(type.name(), type.settings())))
                .filter(row -> !row.endsWith("|  |"));
    }

    private static String tags(String of, List<Setting<?>> settings) {
        return settings.stream()
                .filter(Setting::isTagged)
                .map(setting -> "`%s` %d (%d)".formatted(setting.name(), setting.tag(), setting.level()))
                .collect(Collectors.joining(", ", "| " + of + " | ", " |"));
    }

    private static Stream<String> table(List<Setting<?>> settings) {
        return Stream.concat(HEAD.stream(), rows(settings).stream());
    }

    private static List<String> rows(List<Setting<?>> settings) {
        return settings.stream()
                .map(setting -> "| `%s` | `%s` | %s | %s |"
                        .formatted(setting.name(), option(setting), setting.defaultInWords(), setting.description()))
                .toList();
    }

    private static String option(Setting<?> setting) {
        String value =
                setting.isReadFromFile() ? "FILE" : setting.type().label().replace("|", "\\|");
        return setting.option() + (setting.optionForm() == Setting.OptionForm.SWITCH ? "" : " " + value);
    }
}
