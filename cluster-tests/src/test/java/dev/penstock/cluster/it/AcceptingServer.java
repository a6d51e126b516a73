package dev.penstock.cluster.it;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.StringJoiner;

/**
 * Responds as a webhook's endpoint, Elasticsearch, Meilisearch and Typesense do when they accept a request. It takes documents
 * for which the real servers would need gigabytes. Only as Elasticsearch it keeps them, because that sink reads them again.
 */
final class AcceptingServer implements Closeable {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    /** The server's one thread owns this. */
    private final Map<String, String> documents = new HashMap<>();

    AcceptingServer() throws IOException {
        server.createContext("/", this::respond);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            String request = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            byte[] body = response(exchange.getRequestURI().getPath(), request).getBytes(UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private String response(String path, String request) throws IOException {
        return switch (path.substring(path.lastIndexOf('/') + 1)) {
            case "" -> "{\"version\":{\"number\":\"8.0.0\"}}";
            case "_bulk" -> bulk(request.lines().iterator());
            case "_mget" -> stored(JSON.readTree(request).path("docs"));
            case "tasks" -> "{\"results\":[]}";
            case "documents", "delete-batch" -> "{\"taskUid\":1,\"num_deleted\":1}";
            case "collections" -> "[]";
            case "import" -> "{\"success\":true}\n".repeat((int) request.lines().count());
            case "export" -> "\n";
            default -> "{\"status\":\"succeeded\"}";
        };
    }

    private String bulk(Iterator<String> lines) throws IOException {
        StringJoiner items = new StringJoiner(",", "{\"items\":[", "]}");
        while (lines.hasNext()) {
            JsonNode action = JSON.readTree(lines.next());
            if (action.has("index")) {
                documents.put(address(action.path("index")), lines.next());
            }
            items.add("{\"" + action.fieldNames().next() + "\":{\"status\":200}}");
        }
        return items.toString();
    }

    private String stored(JsonNode targets) {
        StringJoiner docs = new StringJoiner(",", "{\"docs\":[", "]}");
        for (JsonNode target : targets) {
            String document = documents.get(address(target));
            docs.add(document == null ? "{\"found\":false}" : "{\"_version\":0,\"_source\":" + document + "}");
        }
        return docs.toString();
    }

    private static String address(JsonNode target) {
        return target.path("_index").asText() + "/" + target.path("_id").asText();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
