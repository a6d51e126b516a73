package dev.penstock.broker.http.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.bind.RecordWriter;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Api;
import dev.penstock.broker.http.route.ProblemForm;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.WebhookGuard;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The scopes {@code view} and {@code monitor} get only what a route declares safe. */
class ViewFilterTest extends OnTestNode {

    record Inner(@Safe int count, String value) {}

    record Outer(
            @Safe List<Inner> list,
            @Safe Map<String, Inner> map,
            Inner other,
            @Safe JsonNode free) {}

    @Test
    void shouldWithholdEveryMemberThatIsNotDeclaredSafe() {
        Route route = Api.NODE
                .get("/v1/new", Access.monitor())
                .returns(200, Outer.class, "")
                .handleUnbound(exchange -> new CompletableFuture<>());
        Inner inner = new Inner(1, "private");
        Outer outer = new Outer(List.of(inner), Map.of("a", inner), inner, RecordWriter.tree(inner));

        byte[] rest = DeclaredShapes.of(route.contract().orElseThrow()).filter(RecordWriter.pieces(outer));

        assertThat(new String(rest, StandardCharsets.UTF_8).replace('"', '`'))
                .isEqualTo("{`list`:[{`count`:1,`withheld`:[`value`]}],`map`:{`a`:{`count`:1,`withheld`:[`value`]}},"
                        + "`withheld`:[`other`],`free`:{`withheld`:[`count`,`value`]}}");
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
