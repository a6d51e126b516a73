package dev.penstock.client;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the settings of a client from environment variables. Each method throws {@link IllegalStateException} for a bad one. */
record ClientVariables(Map<String, String> environment) {

    List<URI> urls() {
        List<URI> urls = Stream.of(variable("PENSTOCK_URL").split(","))
                .map(url -> URI.create(url.strip()))
                .collect(Collectors.toCollection(ArrayList::new));
        // Spreads the clients over the nodes.
        Collections.shuffle(urls);
        return urls;
    }

    String token() {
        return variable("PENSTOCK_TOKEN");
    }

    ClientOptions options() {
        ClientOptions options = ClientOptions.defaults();
        String authorities = environment.getOrDefault("PENSTOCK_CA_FILE", "").strip();
        try {
            return authorities.isEmpty() ? options : options.withCaFile(Path.of(authorities));
        } catch (IOException e) {
            throw new IllegalStateException("expected certificates in the file that PENSTOCK_CA_FILE names", e);
        }
    }

    private String variable(String name) {
        String value = environment.get(name);
        if (value == null || value.isBlank()) {
            throw new IllegalStateException("expected the environment variable " + name + ", but it is not set");
        }
        return value.strip();
    }
}
