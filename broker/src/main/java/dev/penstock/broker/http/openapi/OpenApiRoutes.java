package dev.penstock.broker.http.openapi;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.auth.Scope;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Api;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Route;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Serves the OpenAPI document. It is made when it is first asked for, so that a node starts without that work. Thread-safe. */
public final class OpenApiRoutes {

    private static final String YAML = "application/yaml";

    record OpenApiDocument(
            String openapi,
            ObjectNode info,
            List<ObjectNode> servers,
            List<ObjectNode> tags,
            ObjectNode paths,
            ObjectNode components) {}

    private final List<Route> routes;
    private final Map<String, byte[]> byMediaType = new ConcurrentHashMap<>();

    private OpenApiRoutes(List<Route> others, ReaderPool readers) {
        routes = new ArrayList<>(others);
        routes.add(route("/openapi.yaml", "document", YAML, String.class, readers));
        routes.add(route("/openapi.json", "documentAsJson", Response.JSON, OpenApiDocument.class, readers));
    }

    /** Returns the routes together with those of their document. */
    public static List<Route> addedTo(List<Route> routes, ReaderPool readers) {
        return List.copyOf(new OpenApiRoutes(routes, readers).routes);
    }

    private Route route(String path, String id, String mediaType, Class<?> type, ReaderPool readers) {
        return Api.NODE
                .get(path, Access.any("the document is the same for everybody", Scope.values()))
                .named(id, "Get this document.")
                .returns(200, mediaType, type, "The document.")
                .handleRaw(call -> readers.read(
                        () -> Response.of(200, mediaType, byMediaType.computeIfAbsent(mediaType, this::write))));
    }

    private byte[] write(String mediaType) {
        ObjectMapper mapper = mediaType.equals(YAML)
                ? YAMLMapper.builder()
                        .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER, YAMLGenerator.Feature.SPLIT_LINES)
                        .enable(
                                YAMLGenerator.Feature.MINIMIZE_QUOTES,
                                YAMLGenerator.Feature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
                        .build()
                : new ObjectMapper();
        try {
            return mapper.writeValueAsBytes(OpenApi.of(routes));
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException("writing the OpenAPI document to memory", e);
        }
    }
}
