package dev.penstock.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.testcontainers.PenstockContainer;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Starts the image that the property {@code penstock.image} names. */
@Tag("deploy")
@EnabledIfSystemProperty(
        named = "penstock.image",
        matches = ".+",
        disabledReason = "needs a container engine, and -Dpenstock.image")
class ImageIT {
    @Test
    void shouldServeClients(@TempDir Path directory) throws Exception {
        try (PenstockContainer node = new PenstockContainer(System.getProperty("penstock.image"));
                Shell shell = new Shell(directory)) {
            node.start();
            shell.export("PENSTOCK_URL", node.getUrl());
            shell.export("PENSTOCK_TOKEN", node.getToken());

            assertThat(shell.run("sh \"$DEPLOY/target/archive/penstock\" cluster"))
                    .contains("n1");
        }
    }
}
