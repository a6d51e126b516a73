package dev.penstock.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The files that Maven does not write have the version of the build. */
@Tag("slow")
class VersionIT {
    @Test
    void shouldBeTheSameEverywhere() {
        String version = Shell.VERSION;

        assertThat(Path.of("Dockerfile")).content().contains("ARG VERSION=" + version + "\n");
        assertThat(Path.of("compose.yaml")).content().contains("image: penstock:" + version + "\n");
        assertThat(Path.of("helm/Chart.yaml"))
                .content()
                .contains("version: " + version + "\nappVersion: " + version + "\n");
        assertThat(Path.of("../client/typescript/package.json")).content().contains("\"version\": \"" + version + "\"");
        assertThat(Path.of("../client/python/pyproject.toml")).content().contains("version = \"" + version + "\"");
        assertThat(Path.of("../CHANGELOG.md")).content().contains("## " + version + "\n");
    }
}
