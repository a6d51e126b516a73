package dev.penstock.broker.http.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.ProblemForm;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.WebhookGuard;
import dev.penstock.broker.node.api.ApiDocument;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Whoever adds a route or a member decides whether the scopes {@code view} and {@code monitor} get it. */
class ViewFilterTest extends OnTestNode {

    private final ApiDocument document = ApiDocument.read();
    private final List<String> undecided = new ArrayList<>();

    ViewFilterTest() throws IOException {}

    @Test
    void shouldHaveDecidedOnEveryDocumentedMember() {
        List<String> checked = new ArrayList<>();
        for (ApiDocument.Operation operation : document.operations()) {
            String route = operation.method() + " " + operation.path();
            if (ViewFilter.SHAPES.containsKey(route)) {
                JsonNode schema =
                        document.responses(operation).get("200").requiredAt("/content/application~1json/schema");
                collectUndecided(route + " ", schema, ViewFilter.SHAPES.get(route));
                checked.add(route);
            }
        }

        assertThat(ViewFilter.SHAPES.keySet())
                .allMatch(route -> checked.contains(route) || route.startsWith("AmazonSQS."));
        assertThat(undecided)
                .as("members to declare in ConsumerShapes or ClusterShapes, as safe or by 'without'")
                .isEmpty();
    }

    private void collectUndecided(String path, JsonNode reference, Shape shape) {
        // The route of a stream gives events only to the scope read.
        if (reference.isMissingNode() || reference.path("$ref").asText().endsWith("/Events")) {
            return;
        }
        JsonNode schema = document.resolve(reference);
        for (String combination : List.of("allOf", "oneOf", "anyOf")) {
            schema.path(combination).forEach(part -> collectUndecided(path, part, shape));
        }
        collectUndecided(path, schema.path("items"), shape);
        List<Map.Entry<String, JsonNode>> members =
                new ArrayList<>(schema.path("properties").properties());
        if (schema.path("additionalProperties").isObject()) {
            members.add(Map.entry("*", schema.get("additionalProperties")));
        }
        for (Map.Entry<String, JsonNode> member : members) {
            String name = member.getKey();
            if (shape.member(name) != null) {
                collectUndecided(path + "." + name, member.getValue(), shape.member(name));
            } else if (!shape.unsafe().contains(name) && !name.equals(Shape.WITHHELD)) {
                undecided.add(path + "." + name);
            }
        }
    }

    @Test
    void shouldRefuseARouteForWhichNothingIsDeclared() {
        ViewFilter filter = new ViewFilter(new WebhookGuard(node.groups.service.appliedState()));

        for (Access access : List.of(Access.monitor(), Access.group().orView(), Access.openInPart())) {
            Route route = Route.of(
                    "GET",
                    "/v1/new",
                    access,
                    new ProblemForm(),
                    exchange -> CompletableFuture.completedFuture(Response.empty(204)));

            assertThatThrownBy(() -> filter.around(route)).hasMessageContaining("'GET /v1/new'");
        }
    }
}
