package dev.penstock.broker.http.route;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.http.InMemoryGroups;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.testkit.DelayRelay;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The warnings of filters in the responses of a follower. */
class FilterWarningsForwardTest {

    private static final String MISSPELT = "'filter':{'tables':['audit.log'],'where':'record.lien == 1'}";
    private static final String ACCEPTED = MISSPELT + ",'accept':['unknown_names']";
    private static final String GOOD =
            "'filter':{'tables':['audit.log'],'actions':['insert'],'where':'record.line == 1'}";
    private static final String WARNING = "did you mean line?";

    private static final String TOKENS = "/v1/streams/main/tokens";

    private TestNode leader;
    private TestNode follower;

    @BeforeEach
    void start() throws IOException {
        leader = TestNode.start("n1", new InMemoryGroups());
        follower = TestNode.start("n2", new InMemoryGroups());
        leader.leader.leads("n1");
        follower.leader.follows("n1");
        follower.peers.put("n1", leader.uri());
    }

    @AfterEach
    void stop() {
        follower.close();
        leader.close();
    }

    private String warnings(String method, String path, String body) throws IOException {
        try (RawClient client = follower.connect()) {
            RawClient.RawResponse response = client.call(method, path, TestNode.ADMIN, body.replace('\'', '"'));
            assertThat(response.status()).as(response.text()).isBetween(200, 201);
            return Json.trustedObject(response.body()).findPath("warnings").toString();
        }
    }

    @Test
    void shouldWarnOfAGroupUntilItsFilterIsCorrected() throws IOException {
        assertThat(warnings("POST", "/v1/groups", "{'name':'g'," + ACCEPTED + "}"))
                .contains(WARNING);
        assertThat(warnings("GET", "/v1/groups/g", "")).contains(WARNING);
        assertThat(warnings("GET", "/v1/groups", "")).contains(WARNING);

        assertThat(warnings("PATCH", "/v1/groups/g", "{" + GOOD + "}")).isEmpty();
        assertThat(warnings("GET", "/v1/groups/g", "")).isEmpty();
        assertThat(warnings("PATCH", "/v1/groups/g", "{" + ACCEPTED + "}")).contains(WARNING);
    }

    @Test
    void shouldWarnOfAWebhook() throws IOException {
        String webhook = "{'name':'w','url':'http://127.0.0.1:" + leader.uri().getPort() + "/hook'," + ACCEPTED + "}";

        assertThat(warnings("POST", "/v1/webhooks", webhook)).contains(WARNING);
        assertThat(warnings("PATCH", "/v1/webhooks/w", "{'batch_size':2}")).contains(WARNING);
        assertThat(warnings("GET", "/v1/webhooks/w", "")).contains(WARNING);
        assertThat(warnings("GET", "/v1/webhooks", "")).contains(WARNING);
    }

    @Test
    void shouldWarnOfATokenAndStillJudgeItWithoutALeader() throws IOException {
        assertThat(warnings("POST", "/v1/streams/main/tokens", "{" + ACCEPTED + "}"))
                .contains(WARNING);
        assertThat(warnings("POST", "/v1/streams/main/tokens", "{" + GOOD + "}"))
                .isEmpty();

        follower.leader.leaderless();

        assertThat(warnings("POST", "/v1/streams/main/tokens", "{" + GOOD + "}"))
                .isEmpty();
        try (RawClient client = follower.connect()) {
            String body = "{" + MISSPELT.replace('\'', '"') + "}";
            assertThat(client.call("POST", "/v1/streams/main/tokens", TestNode.ADMIN, body)
                            .text())
                    .contains("RISK_NOT_ACCEPTED", WARNING);
        }
    }

    @Test
    void shouldGrantATokenForANewColumnThatTheLeaderIsSlowToFind() throws IOException {
        leader.catalogRead = () -> CompletableFuture.runAsync(
                () -> leader.columns = Map.of("audit.log", List.of("id", "line", "lien")),
                CompletableFuture.delayedExecutor(1_200, TimeUnit.MILLISECONDS));

        assertThat(warnings("POST", "/v1/streams/main/tokens", "{" + GOOD.replace("line", "lien") + "}"))
                .isEmpty();
    }

    private void assertTryAgain(String path, String body, String code) throws IOException {
        try (RawClient client = follower.connect()) {
            RawClient.RawResponse response = client.call("POST", path, TestNode.ADMIN, body.replace('\'', '"'));
            assertThat(response.status()).as(response.text()).isEqualTo(503);
            assertThat(response.text()).contains(code);
        }
    }

    @Test
    void shouldNeitherGrantNorRefuseATokenWhileTheLeaderDoesNotRespond() throws IOException {
        try (DelayRelay relay = new DelayRelay(leader.uri().getPort(), Duration.ZERO)) {
            relay.loseResponses();
            follower.peers.put("n1", URI.create("http://127.0.0.1:" + relay.port()));

            assertTryAgain(TOKENS, "{" + GOOD + "}", "NO_LEADER");
        }
        assertTryAgain(TOKENS, "{" + MISSPELT + "}", "NO_LEADER");
    }

    @Test
    void shouldStopWaitingForALeaderThatItHasGivenUp() throws IOException {
        leader.catalogRead = () -> {
            follower.leader.leaderless();
            return new CompletableFuture<>();
        };

        assertTryAgain(TOKENS, "{" + MISSPELT + "}", "the leader was lost");
    }

    @Test
    void shouldReadTheCatalogForATransformUntilThatHasSucceeded() throws IOException {
        String token = "{" + GOOD + ",'transform':{'exclude':{'audit.log':['line']}}}";
        leader.catalogRead = () -> CompletableFuture.failedFuture(new Refused(ErrorCode.SOURCE_UNAVAILABLE, "late"));

        assertTryAgain(TOKENS, token, "SOURCE_UNAVAILABLE");
        assertTryAgain(TOKENS, token, "SOURCE_UNAVAILABLE");
    }

    @Test
    void shouldJudgeARepeatedRequestByTheLookThatWasLateForTheFirst() throws IOException {
        String group = "{'name':'g'," + GOOD.replace("line", "lien") + "}";
        CompletableFuture<Void> look = new CompletableFuture<>();
        leader.catalogRead = () -> look;
        assertTryAgain("/v1/groups", group, "SOURCE_UNAVAILABLE");

        leader.catalogRead = CompletableFuture::new;
        leader.columns = Map.of("audit.log", List.of("id", "line", "lien"));
        look.complete(null);

        assertThat(warnings("POST", "/v1/groups", group)).isEmpty();
    }

    @Test
    void shouldTestAFilterOnTheLeader() throws IOException {
        assertThat(warnings("POST", "/v1/filters/test", "{" + MISSPELT + "}")).contains(WARNING);
        assertThat(warnings("POST", "/v1/filters/test", "{" + GOOD + "}")).isEmpty();
        assertThat(follower.handled.get()).isZero();
    }
}
