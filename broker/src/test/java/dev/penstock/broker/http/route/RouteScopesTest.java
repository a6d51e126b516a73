package dev.penstock.broker.http.route;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.features.keys.KeyService;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.broker.http.auth.Scope;
import dev.penstock.storage.model.GroupConfig;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Tests every route of the table with keys that must pass and keys that must not. Each request is about an object named
 * {@code x}, so that a rule which does not find its object fails.
 */
class RouteScopesTest {

    private static final Map<Scope, String> KEY_OF_ALL = new EnumMap<>(Map.of(
            Scope.MONITOR, "MONITOR",
            Scope.VIEW, "VIEWER",
            Scope.CONSUME, "CONSUMER",
            Scope.READ, "READER",
            Scope.SEND, "SENDER",
            Scope.ADMIN, "ADMIN"));

    private static final Map<Scope, String> KEY_OF_X = new EnumMap<>(Map.of(
            Scope.CONSUME, "CONSUMES-X",
            Scope.READ, "READS-X",
            Scope.SEND, "SENDS-X"));

    /** A name, or the end of a queue's URL; the one stream of the fake log is called main. */
    private static final String NAMES_X = "[\"/]x\"|\"main\"";

    private static TestNode node;
    private static String revoked;
    private static String rotated;

    @BeforeAll
    static void start() throws IOException {
        node = TestNode.start();
        KeyService.Issued gone =
                node.keys.create(Optional.of("GONE"), List.of("admin")).join();
        node.keys.revoke("GONE", false).join();
        revoked = "Bearer GONE." + gone.secret();
        KeyService.Issued old =
                node.keys.create(Optional.of("ROTATED"), List.of("admin")).join();
        node.keys.rotate("ROTATED", 0).join();
        rotated = "Bearer ROTATED." + old.secret();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @TestFactory
    List<DynamicTest> shouldDenyByDefault() {
        List<DynamicTest> tests = new ArrayList<>();
        for (Route route : node.router.routes()) {
            if (route.access().isOpen()) {
                assertThat(route.name())
                        .as("only probes are open, the page for newcomers and the console's files")
                        .matches("GET /(health/[a-z]+|console(/.*)?)?");
                continue;
            }
            int unauthenticated = route.method().isEmpty() ? 403 : 401;
            tests.add(expect(route, "no key", "", unauthenticated));
            tests.add(expect(route, "no scheme", "ADMIN." + TestNode.SECRET, unauthenticated));
            tests.add(expect(route, "wrong secret", "Bearer ADMIN.wrong", unauthenticated));
            tests.add(expect(route, "longer secret", "Bearer ADMIN." + TestNode.SECRET + "x", unauthenticated));
            tests.add(expect(route, "unknown id", "Bearer NOBODY." + TestNode.SECRET, unauthenticated));
            tests.add(expect(route, "empty token", "Bearer .", unauthenticated));
            tests.add(expect(route, "revoked key", revoked, unauthenticated));
            tests.add(expect(route, "secret before a rotation", rotated, unauthenticated));
            tests.add(expect(
                    route,
                    "made-up signature",
                    "AWS4-HMAC-SHA256 Credential=ADMIN/20261121/x/sqs/aws4_request, SignedHeaders=host, Signature=00",
                    unauthenticated));
            tests.addAll(scopes(route));
        }
        return tests;
    }

    /** The key of other objects has {@code monitor} too, which sees every alert. */
    @Test
    void shouldShowEachKeyTheAlertsOfItsOwnObjects() throws IOException {
        try (RawClient client = node.connect()) {
            assertThat(client.call("GET", "/v1/alerts", bearer("MONITOR"), "").text())
                    .contains("\"n3\"", "\"x\"", "\"main\"");
            assertThat(client.call("GET", "/v1/alerts", bearer("VIEWER"), "").text())
                    .contains("\"n3\"", "\"x\"", "\"main\"");
            assertThat(client.call("GET", "/v1/alerts", bearer("CONSUMES-X"), "")
                            .text())
                    .contains("\"x\"")
                    .doesNotContain("\"n3\"", "\"main\"");
            assertThat(client.call("GET", "/v1/alerts", bearer("READER"), "").text())
                    .contains("\"main\"")
                    .doesNotContain("\"n3\"", "\"x\"");
            assertThat(client.call("GET", "/v1/alerts", bearer("READS-X"), "").text())
                    .endsWith("\"alerts\":[]}");
        }
    }

    private static List<DynamicTest> scopes(Route route) {
        Set<Scope> wanted = wanted(route);
        boolean ofObject = route.access() instanceof Access.NamedObject;
        List<DynamicTest> tests = new ArrayList<>();
        KEY_OF_ALL.forEach((scope, key) -> tests.add(
                wanted.contains(scope) || scope == Scope.ADMIN
                        ? passes(route, "scope " + scope, key)
                        : expect(route, "scope " + scope, bearer(key), 403)));
        KEY_OF_X.forEach((scope, key) -> tests.add(
                wanted.contains(scope)
                        ? passes(route, "scope " + scope + " of x", key)
                        : expect(route, "scope " + scope + " of x", bearer(key), 403)));
        if (ofObject) {
            tests.add(expect(route, "its scope of other objects", bearer("OTHERS"), 403));
        } else if (wanted.stream().anyMatch(KEY_OF_X::containsKey)
                && !route.path().startsWith("/openapi")
                && !route.path().equals("/v1/me")
                && !route.path().equals("/v1/alerts")) {
            tests.add(showsNothingOfX(route));
        }
        return tests;
    }

    /** A rule without an object admits a key for other objects: the response must not reveal x. */
    private static DynamicTest showsNothingOfX(Route route) {
        return DynamicTest.dynamicTest(route.name() + ": shows nothing of x to a key of other objects", () -> {
            // Other tests delete it.
            node.groups.with("x", GroupConfig.Ordering.NONE);

            assertThat(call(route, bearer("OTHERS")).text()).doesNotContainPattern(NAMES_X);
            assertThat(call(route, TestNode.ADMIN).text()).containsPattern(NAMES_X);
        });
    }

    private static Set<Scope> wanted(Route route) {
        return route.access() instanceof Access.NamedObject covering
                ? covering.scopes()
                : ((Access.AnyObject) route.access()).scopes();
    }

    private static DynamicTest passesAsForm(String action, String key) {
        return DynamicTest.dynamicTest(
                action + " as a form, key " + key + " passes",
                () -> assertThat(form(action, bearer(key)).status()).isNotIn(401, 403, 500));
    }

    private static String bearer(String key) {
        return "Bearer " + key + "." + TestNode.SECRET;
    }

    private static DynamicTest passes(Route route, String what, String key) {
        return DynamicTest.dynamicTest(
                route.name() + ": " + what + " passes",
                () -> assertThat(call(route, bearer(key)).status()).isNotIn(401, 403, 500));
    }

    private static DynamicTest expect(Route route, String what, String authorization, int status) {
        return DynamicTest.dynamicTest(route.name() + ": " + what + " -> " + status, () -> {
            RawClient.RawResponse response = call(route, authorization);

            assertThat(response.status()).isEqualTo(status);
            if (route.method().isEmpty()) {
                assertThat(response.text()).contains("__type");
                assertThat(response.header("x-amzn-query-error")).endsWith(";Sender");
                assertThat(response.header("x-amzn-requestid")).isNotEmpty();
            } else if (route.path().startsWith("/api/")) {
                assertThat(response.header("content-type")).isEqualTo("application/json");
                assertThat(response.text()).startsWith("{\"summary\":\"").endsWith("\"}");
            } else {
                assertThat(response.header("content-type")).isEqualTo("application/problem+json");
            }
            assertThat(response.text()).doesNotContain(TestNode.SECRET);
        });
    }

    private static RawClient.RawResponse call(Route route, String authorization) throws IOException {
        try (RawClient client = node.connect()) {
            if (route.method().isEmpty()) {
                String body = "{\"QueueUrl\":\"http://elsewhere/000000000000/x\",\"QueueName\":\"x\"}";
                return client.sqs(route.path().substring("AmazonSQS.".length()), authorization, body);
            }
            String path = route.path().replaceAll("\\{[a-z]+\\}", "x");
            boolean named = path.contains("/x") || route.method().get().equals("GET");
            return client.call(route.method().get(), path, authorization, named ? "" : "{\"stream\":\"x\"}");
        }
    }

    /** The Query protocol leads to the same operations: it must not lead around the keys. */
    @TestFactory
    List<DynamicTest> shouldDenyFormsByDefault() {
        List<DynamicTest> tests = new ArrayList<>();
        for (Route route : node.router.routes()) {
            if (route.method().isEmpty()) {
                String action = route.path().substring("AmazonSQS.".length());
                tests.add(expectForm(action, "", 403));
                tests.add(expectForm(action, "Bearer ADMIN.wrong", 403));
                Set<Scope> wanted = wanted(route);
                KEY_OF_ALL.forEach((scope, key) -> tests.add(
                        wanted.contains(scope) || scope == Scope.ADMIN
                                ? passesAsForm(action, key)
                                : expectForm(action, bearer(key), 403)));
                if (route.access() instanceof Access.NamedObject) {
                    tests.add(expectForm(action, bearer("OTHERS"), 403));
                }
            }
        }
        return tests;
    }

    private static DynamicTest expectForm(String action, String authorization, int status) {
        return DynamicTest.dynamicTest(action + " as a form, '" + authorization + "' -> " + status, () -> {
            RawClient.RawResponse response = form(action, authorization);

            assertThat(response.status()).isEqualTo(status);
            assertThat(response.text()).contains("<ErrorResponse ").doesNotContain(TestNode.SECRET);
        });
    }

    private static RawClient.RawResponse form(String action, String authorization) throws IOException {
        try (RawClient client = node.connect()) {
            return client.call("POST", "/?Action=" + action, authorization, "");
        }
    }

    @Test
    void shouldNotTellStrangersWhatExists() throws IOException {
        try (RawClient client = node.connect()) {
            assertThat(client.call("GET", "/nothing/here", "", "").status()).isEqualTo(401);
            assertThat(client.call("GET", "/nothing/here", TestNode.ADMIN, "").status())
                    .isEqualTo(404);
            assertThat(client.call("PUT", "/v1/groups", TestNode.ADMIN, "").status())
                    .isEqualTo(405);
            assertThat(client.sqs("NoSuchThing", "", "{}").status()).isEqualTo(403);
            assertThat(client.sqs("NoSuchThing", TestNode.ADMIN, "{}").status()).isEqualTo(404);
        }
    }

    /** The page at the root and the Query protocol share a path; only the page is open. */
    @Test
    void shouldShowStrangersWhatThisIs() throws IOException {
        try (RawClient client = node.connect()) {
            RawClient.RawResponse page = client.call("GET", "/", "", "");

            assertThat(page.status()).isEqualTo(200);
            assertThat(page.header("content-type")).isEqualTo("text/html; charset=utf-8");
            assertThat(page.text()).contains("<h1>Penstock</h1>").doesNotContain("src=", "://");
            assertThat(client.call("GET", "/?Action=ListQueues", "", "").status())
                    .isEqualTo(403);
            assertThat(client.call("GET", "/?Action=ListQueues", TestNode.ADMIN, "")
                            .text())
                    .contains("<ListQueuesResponse ");
            assertThat(client.call("POST", "/?Version=2012-11-05", "", "Action=ListQueues")
                            .status())
                    .isEqualTo(403);
        }
    }

    @Test
    void shouldNameTheMethodsOfAnOpenPathToStrangers() throws IOException {
        try (RawClient client = node.connect()) {
            assertThat(client.call("POST", "/health/live", "", "").status()).isEqualTo(405);
            assertThat(client.call("GET", "/health/nothing", "", "").status()).isEqualTo(401);
        }
    }

    /** A key for some queues learns nothing about an object that cannot be identified. */
    @Test
    void shouldDenyAKeyOfSomeObjectsWhatNamesNone() throws IOException {
        String consumesX = bearer("CONSUMES-X");
        try (RawClient client = node.connect()) {
            for (String body : List.of(
                    "{}",
                    "",
                    "nonsense",
                    "{\"QueueUrl\":7}",
                    "{\"QueueUrl\":\"http://x\"}",
                    "[]",
                    "{\"QueueUrl\":\"x.fifo.fifo\"}",
                    "{\"QueueUrl\":\"y\"}",
                    "{\"QueueUrl\":\"/x/y/\"}")) {
                assertThat(client.sqs("ReceiveMessage", consumesX, body).status())
                        .as(body)
                        .isEqualTo(403);
            }
            assertThat(client.call("POST", "/v1/groups/%zz/receive", consumesX, "")
                            .status())
                    .isEqualTo(403);
            assertThat(client.call("POST", "/v1/groups/%78/receive", consumesX, "")
                            .status())
                    .isNotEqualTo(403);
            assertThat(client.call("POST", "/v1/groups/x%2f/receive", consumesX, "")
                            .status())
                    .isEqualTo(403);
            // Without a name it is the stream called main.
            assertThat(client.call("POST", "/v1/filters/test", bearer("READS-X"), "{}")
                            .status())
                    .isEqualTo(403);
            // A key for all objects learns the error.
            assertThat(client.sqs("ReceiveMessage", TestNode.CONSUMER, "nonsense")
                            .status())
                    .isEqualTo(400);
            assertThat(client.call("POST", "/v1/groups/%zz/receive", TestNode.CONSUMER, "")
                            .status())
                    .isEqualTo(400);
        }
    }

    @Test
    void shouldNameAFifoQueueByItsGroup() throws IOException {
        try (RawClient client = node.connect()) {
            RawClient.RawResponse response =
                    client.sqs("ReceiveMessage", bearer("CONSUMES-X"), "{\"QueueUrl\":\"http://h/1/x.fifo\"}");

            assertThat(response.status()).isEqualTo(400);
            assertThat(response.text()).contains("QueueDoesNotExist");
        }
    }

    @Test
    void shouldAnswerHealthWithoutAKey() throws IOException {
        try (RawClient client = node.connect()) {
            client.send("GET /health/live HTTP/1.1\r\nHost: n\r\n\r\n");

            assertThat(client.response().status()).isEqualTo(200);
        }
    }
}
