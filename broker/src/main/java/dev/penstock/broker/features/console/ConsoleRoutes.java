package dev.penstock.broker.features.console;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Api;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.ProblemForm;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.RouteHandler;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * {@code GET /console/} and the files below it. They need no key and no leader, because they are the same for everybody:
 * the page gets all its data from the public API. Thread-safe.
 */
public final class ConsoleRoutes {

    private static final String MANUAL = "manual/";

    private final ReaderPool readers;

    /** Only files that exist are kept, so requests cannot make this grow. */
    private final Map<String, ConsoleFile> loaded = new ConcurrentHashMap<>();

    private ConsoleRoutes(ReaderPool readers) {
        this.readers = readers;
    }

    public static List<Route> of(ReaderPool readers) {
        ConsoleRoutes files = new ConsoleRoutes(readers);
        return List.of(
                FrontPage.route(),
                open("/console", ConsoleRoutes::addSlash),
                Api.NODE
                        .get("/console/", Access.open())
                        .named(
                                "console",
                                "Get the console, a page that uses this API with the API key that you give it.")
                        .returns(200, "text/html", String.class, "A page without secrets.")
                        .handleUnbound(exchange -> files.serve(exchange, "index.html")),
                open("/console/{file}", exchange -> files.serve(exchange, exchange.parameter("file"))),
                open(
                        "/console/manual/{folder}/{file}",
                        exchange -> files.serve(
                                exchange, MANUAL + exchange.parameter("folder") + "/" + exchange.parameter("file"))),
                open(
                        "/console/{folder}/{file}",
                        exchange -> files.serve(
                                exchange, exchange.parameter("folder") + "/" + exchange.parameter("file"))));
    }

    private static Route open(String path, RouteHandler handler) {
        return Route.of("GET", path, Access.open(), new ProblemForm(), handler);
    }

    /** The page's own addresses are relative. So is this one, which therefore keeps the prefix of a proxy. */
    private static CompletableFuture<Response> addSlash(Exchange exchange) {
        return CompletableFuture.completedFuture(Response.empty(302).with("Location", "console/"));
    }

    private CompletableFuture<Response> serve(Exchange exchange, String path) {
        ConsoleFile known = loaded.get(path);
        CompletableFuture<ConsoleFile> file =
                known != null ? CompletableFuture.completedFuture(known) : readers.read(() -> load(path));
        return file.thenApply(found -> found.responseTo(exchange.request().headers()));
    }

    private ConsoleFile load(String path) {
        ConsoleFile file = (path.startsWith(MANUAL) ? ManualPages.read(path) : ConsoleFile.read(path))
                .orElseThrow(() ->
                        new HttpFailure(ErrorCode.NOT_FOUND, "the console has no such file; it begins at /console/"));
        loaded.put(path, file);
        return file;
    }
}
