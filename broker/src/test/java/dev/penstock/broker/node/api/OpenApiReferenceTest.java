package dev.penstock.broker.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The copy of the OpenAPI document that the packages include, and from which the console's types are made. */
class OpenApiReferenceTest extends OnTestNode {

    private static final Path FILE = Path.of("openapi.yaml");

    @Test
    void shouldBeWhatANodeServes() throws IOException {
        String served = "# Generated from the declarations of the routes. Do not edit it.\n"
                + client.call("GET", "/openapi.yaml", TestNode.ADMIN, "").text();

        if (Boolean.getBoolean("penstock.docs.write")) {
            Files.writeString(FILE, served);
        }

        assertThat(Files.readString(FILE).equals(served))
                .as("%s is up to date; -Dpenstock.docs.write=true rewrites it", FILE)
                .isTrue();
    }
}
