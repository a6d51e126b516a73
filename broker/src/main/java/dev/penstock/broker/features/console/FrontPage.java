package dev.penstock.broker.features.console;

import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Api;
import dev.penstock.broker.http.route.Route;
import java.util.concurrent.CompletableFuture;

/** {@code GET /}: explains to a browser without a key what this port is. Stateless. */
final class FrontPage {

    private static final String HTML = """
        <!doctype html>
        <html lang="en"><meta charset="utf-8"><title>Penstock</title>
        <h1>Penstock</h1>
        <p>Committed changes of a Postgres database, as a durable stream. Services receive them over HTTP: with any AWS SDK
        (SQS), with Sequin's clients, or with curl. This is one node of the cluster; each node answers every request.
        <p><a href="console/">Open the console</a> to connect a database, create a consumer and watch it work.
        <p>Without a key:
        <ul>
        <li><a href="health/ready">/health/ready</a>: can this node serve?
        <li><a href="health/sources">/health/sources</a>: are the databases being read?
        </ul>
        <p>With a key, as <code>Authorization: Bearer &lt;id&gt;.&lt;secret&gt;</code>:
        <ul>
        <li>/openapi.yaml: all there is, for people and machines
        <li>/metrics: for Prometheus
        <li>/v1/cluster, /v1/streams, /v1/groups
        </ul>
        <p>Keys are made by whoever runs the cluster: <code>penstock keys create my-service --scope consume</code>. The demo prints one.
        <p>How to begin: <code>docs/get-started/quickstart.md</code>, installed with the program.
        </html>
        """;

    private FrontPage() {}

    static Route route() {
        Response page = Response.text(200, "text/html; charset=utf-8", HTML);
        return Api.NODE
                .get("/", Access.open())
                .named("frontPage", "Get a page for people who open the address in a browser.")
                .returns(200, "text/html", String.class, "A page without secrets.")
                .handleUnbound(exchange -> CompletableFuture.completedFuture(page));
    }
}
