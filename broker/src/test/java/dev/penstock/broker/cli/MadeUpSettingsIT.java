package dev.penstock.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.broker.features.documents.DocumentSettings;
import dev.penstock.broker.features.documents.TimerSettings;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.storage.model.Feature;
import dev.penstock.testkit.FreePorts;
import dev.penstock.testkit.TestPostgres;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the recipe for a new setting. It adds two definitions to a copy of the one file that lists the settings of each kind, compiles
 * these copies, and runs {@link MadeUpSettings} with them in a process of its own.
 */
@Tag("slow")
class MadeUpSettingsIT {
    private static final String DEFINITIONS = """
            Setting.tagged(98, %1$s, "made_up", ValueType.integer(1, 9999), "Is made up.").byDefault(3).safe(),
            Setting.tagged(99, %1$s, "made_up_pin", ValueType.integer(1, 9999), "Is not declared safe."),
            """.formatted(Feature.class.getName() + "." + Feature.ARCHIVES);

    @TempDir
    Path directory;

    @Test
    void shouldOfferANewSettingOfEachKindEverywhere() throws Exception {
        String classes = System.getProperty("java.class.path");
        List<String> javac = new ArrayList<>(List.of("-proc:none", "-cp", classes, "-d", directory.toString()));
        javac.add(extended(GroupSettings.class, "FURTHER"));
        for (Class<?> kind : List.of(CaptureSettings.class, TimerSettings.class, DocumentSettings.class)) {
            javac.add(extended(kind, "ALL"));
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, javac.toArray(String[]::new)))
                .isZero();

        try (TestPostgres postgres = TestPostgres.started()) {
            postgres.execute("create table notes (id int primary key, at timestamptz unique)");
            Path output = directory.resolve("output");
            Process process = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-XX:TieredStopAtLevel=1",
                            "-cp",
                            directory + File.pathSeparator + classes,
                            MadeUpSettings.class.getName(),
                            directory.toString(),
                            Integer.toString(FreePorts.one()),
                            postgres.url())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            try {
                boolean hasPassed = process.waitFor(3, TimeUnit.MINUTES) && process.exitValue() == 0;
                assertThat(hasPassed).as("%s", Files.readString(output)).isTrue();
            } finally {
                process.destroyForcibly().waitFor();
            }
        }
    }

    private String extended(Class<?> kind, String list) throws IOException {
        String name = "src/main/java/" + kind.getName().replace('.', '/') + ".java";
        try (Stream<Path> modules = Files.list(Path.of(".."))) {
            Path file = modules.map(module -> module.resolve(name))
                    .filter(Files::exists)
                    .findFirst()
                    .orElseThrow();
            String source =
                    Files.readString(file).replaceFirst(" " + list + " =[^;]*?List[.]of[(]", "$0" + DEFINITIONS);
            return Files.writeString(directory.resolve(file.getFileName()), source)
                    .toString();
        }
    }
}
