package dev.penstock.storage.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The comment of each command describes its repetition after an unknown outcome. */
class RepeatedCommandsTest {
    private static final Path SOURCES = Path.of("src/main/java/dev/penstock/storage/command");
    private static final Pattern RECORD = Pattern.compile("\\*/\\s+record (\\w+)\\(");

    @Test
    void shouldSayOfEachCommandWhatHappensWhenItIsRepeated() throws IOException {
        StringBuilder files = new StringBuilder();
        try (DirectoryStream<Path> all = Files.newDirectoryStream(SOURCES, "*Command.java")) {
            for (Path file : all) {
                files.append(Files.readString(file));
            }
        }
        String source = files.toString();
        Set<String> commented = new TreeSet<>();
        RECORD.matcher(source).results().forEach(record -> {
            String comment = source.substring(source.lastIndexOf("/**", record.start()), record.start());
            if (comment.contains("Repeated: ")) {
                commented.add(record.group(1));
            }
        });

        Set<String> commands =
                commandsOf(Command.class).map(Class::getSimpleName).collect(Collectors.toSet());
        assertThat(commented).containsExactlyInAnyOrderElementsOf(commands);
    }

    static Stream<Class<?>> commandsOf(Class<?> type) {
        return type.isRecord()
                ? Stream.of(type)
                : Arrays.stream(type.getPermittedSubclasses()).flatMap(RepeatedCommandsTest::commandsOf);
    }
}
