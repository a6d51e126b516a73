package dev.penstock.broker.node.api;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.ReaderPool;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * {@code GET /openapi.yaml} and {@code GET /openapi.json}. The document is written by hand beside this class; tests
 * compare it with the table of routes and with a node's responses. Thread-safe.
 */
final class OpenApiDocument {

    private static final String FILE = "openapi.yaml";
    private static final String YAML = "application/yaml";

    private final ReaderPool readers;

    /** Read when it is first asked for: few ask, and a node starts without it. */
    private volatile byte @Nullable [] yaml;

    private volatile byte @Nullable [] json;

    OpenApiDocument(ReaderPool readers) {
        this.readers = readers;
    }

    CompletableFuture<Response> asYaml(Exchange exchange) {
        exchange.request().onlyQuery();
        return readers.read(this::yaml).thenApply(body -> Response.of(200, YAML, body));
    }

    CompletableFuture<Response> asJson(Exchange exchange) {
        exchange.request().onlyQuery();
        return readers.read(this::json).thenApply(body -> Response.of(200, Response.JSON, body));
    }

    private byte[] yaml() {
        byte[] known = yaml;
        if (known != null) {
            return known;
        }
        try (InputStream file = OpenApiDocument.class.getResourceAsStream(FILE)) {
            if (file == null) {
                throw new FileNotFoundException("expected " + FILE + " in the program's jar");
            }
            byte[] read = file.readAllBytes();
            yaml = read;
            return read;
        } catch (IOException e) {
            throw new UncheckedIOException("reading the program's own files", e);
        }
    }

    private byte[] json() {
        byte[] known = json;
        if (known != null) {
            return known;
        }
        try {
            byte[] made = new ObjectMapper().writeValueAsBytes(new ObjectMapper(new YAMLFactory()).readTree(yaml()));
            json = made;
            return made;
        } catch (IOException e) {
            throw new UncheckedIOException("reading the program's own files", e);
        }
    }
}
