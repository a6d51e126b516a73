package dev.penstock.storage.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.model.Feature;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class FeatureReferenceTest {
    private static final Path PAGE = Path.of("../docs/internals/stored-format.md");
    private static final String HEAD = "| Level | Feature | Brings | Commands |\n| --- | --- | --- | --- |\n";

    @Test
    void shouldListEachFeatureInTheManual() throws IOException {
        String page = Files.readString(PAGE);
        assertThat(page).contains(HEAD);
        int start = page.indexOf(HEAD);
        String table = Arrays.stream(Feature.values())
                .map(FeatureReferenceTest::row)
                .collect(Collectors.joining("\n", HEAD, "\n\n"));
        if (Boolean.getBoolean("penstock.docs.write")) {
            Files.writeString(PAGE, page.substring(0, start) + table + page.substring(page.indexOf("\n\n", start) + 2));
        }

        assertThat(Files.readString(PAGE).contains(table))
                .as("%s is up to date; -Dpenstock.docs.write=true rewrites it", PAGE)
                .isTrue();
    }

    /** A node of a release would meet what it does not know, if a feature joined its level. */
    @Test
    void shouldAddNoFeatureToAReleasedLevel() throws IOException {
        List<String> released = Files.readAllLines(Path.of("src/test/resources/released-features.txt"));
        int lastLevel = Integer.parseInt(released.get(released.size() - 1).replaceAll(" .*", ""));

        assertThat(Arrays.stream(Feature.values())
                        .filter(feature -> feature.isIn(lastLevel))
                        .map(feature -> feature.level() + " " + feature))
                .as("features up to the released level %d; a new one needs a higher level", lastLevel)
                .isSubsetOf(released);
    }

    private static String row(Feature feature) {
        String commands = Arrays.stream(CommandType.values())
                .filter(type -> type.feature() == feature)
                .map(type -> Integer.toString(type.tag()))
                .collect(Collectors.joining(", "));
        return "| %d | `%s` | %s | %s |".formatted(feature.level(), feature, feature.description(), commands);
    }
}
