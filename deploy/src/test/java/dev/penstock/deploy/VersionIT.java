package dev.penstock.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files that Maven does not write have the version of the build. */
@Tag("slow")
class VersionIT {
    @Test
    void shouldBeTheSameEverywhere() {
        assertVersion(Path.of(""), Shell.VERSION);
    }

    @Test
    void shouldBeSetByOneCommand(@TempDir Path copy) throws Exception {
        try (Shell shell = new Shell(copy)) {
            shell.run("tar cf - -C \"$DEPLOY/..\" --exclude=.git --exclude=target --exclude=node_modules . | tar xf -");

            shell.run("deploy/set-version.sh 98.7.6");

            assertVersion(copy.resolve("deploy"), "98.7.6");
            assertThat(
                            shell.run(
                                    "grep -L 98.7.6 pom.xml */pom.xml broker/*/pom.xml sinks/*/pom.xml package.json */package*.json || true"))
                    .isBlank();
        }
    }

    private static void assertVersion(Path deploy, String version) {

        assertThat(deploy.resolve("Dockerfile")).content().contains("ARG VERSION=" + version + "\n");
        assertThat(deploy.resolve("compose.yaml")).content().contains("image: penstock:" + version + "\n");
        assertThat(deploy.resolve("helm/Chart.yaml"))
                .content()
                .contains("version: " + version + "\nappVersion: " + version + "\n");
        assertThat(deploy.resolve("../client/typescript/package.json"))
                .content()
                .contains("\"version\": \"" + version + "\"");
        assertThat(deploy.resolve("../client/python/pyproject.toml"))
                .content()
                .contains("version = \"" + version + "\"");
        assertThat(deploy.resolve("../docs/production/install.md"))
                .content()
                .contains("/download/v" + version + "/", "release.sh v" + version + " ");
        assertThat(deploy.resolve("../CHANGELOG.md")).content().contains("## " + version + "\n");
    }
}
