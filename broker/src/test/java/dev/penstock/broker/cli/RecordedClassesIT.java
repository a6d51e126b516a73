package dev.penstock.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Lets the JVM record the classes of the packaged program. It leaves out those that are compiled for Java 5, as picocli's are. */
@Timeout(120)
class RecordedClassesIT {

    @TempDir
    private Path directory;

    @Test
    void shouldTakePicocliFromTheRecord() throws Exception {
        Path record = directory.resolve("classes.jsa");

        printVersion("-XX:ArchiveClassesAtExit=" + record);

        assertThat(printVersion("-XX:SharedArchiveFile=" + record).lines())
                .filteredOn(line -> line.contains("] picocli.CommandLine"))
                .isNotEmpty()
                .allMatch(line -> line.contains("source: shared objects file"));
    }

    private static String printVersion(String option) throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process process = new ProcessBuilder(
                        java,
                        "-XX:TieredStopAtLevel=1",
                        "-Xlog:class+load",
                        option,
                        "-jar",
                        "target/penstock.jar",
                        "-V")
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
