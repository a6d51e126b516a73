package dev.penstock.sinks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileSinkTest extends SinkContract {

    @TempDir
    Path directory;

    private Path file;

    @BeforeEach
    void createDirectory() throws IOException {
        file = Files.createDirectory(directory.resolve("up")).resolve("events.jsonl");
    }

    @Override
    protected Sink newSink() {
        return new FileSink(file);
    }

    @Override
    protected Sink newMisconfiguredSink() {
        return new FileSink(directory);
    }

    @Override
    protected List<Long> storedOffsets() throws IOException {
        return Files.readAllLines(file).stream()
                .map(line -> Long.valueOf(line.replaceFirst(".*?\"offset\":\"(\\d+)\".*", "$1")))
                .toList();
    }

    @Override
    protected void setReachable(boolean reachable) throws IOException {
        Files.move(directory.resolve(reachable ? "down" : "up"), directory.resolve(reachable ? "up" : "down"));
    }

    @Test
    void shouldBeTheExampleOfTheManual() throws IOException {
        String source = Files.readString(Path.of("src/test/java/dev/penstock/sinks/FileSink.java"));

        assertThat(source.lines()).hasSizeLessThan(100);
        assertThat(Files.readString(Path.of("../docs/internals/writing-a-sink.md")))
                .contains(source.substring(source.indexOf("final class")));
    }
}
