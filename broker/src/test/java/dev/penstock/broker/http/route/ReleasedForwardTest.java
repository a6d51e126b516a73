package dev.penstock.broker.http.route;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.features.groups.api.PartialResponse;
import dev.penstock.broker.http.Headers;
import dev.penstock.broker.http.Request;
import dev.penstock.broker.http.RequestHead;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.auth.Identity;
import dev.penstock.broker.http.auth.Permission;
import dev.penstock.storage.codec.GoldenFile;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** During an upgrade nodes of two versions forward requests to each other: the released bytes are written and read. */
class ReleasedForwardTest {

    private static final HexFormat HEX = HexFormat.of();
    private static final byte[] BODY = "{\"max\":7}".getBytes(StandardCharsets.UTF_8);
    private static final Headers HEADERS = new Headers(List.of(new Headers.Header("Content-Type", "text/plain; é")));

    private static final ForwardedRequest REQUEST = new ForwardedRequest(
            new Request(new RequestHead("POST", "/v1/groups/g/receive?wait=1s", true, HEADERS), BODY, true),
            "9f0c",
            new Identity("APP", Set.of(Permission.parse("consume:g*"))),
            4_711,
            0);
    private static final ForwardedResponse.Relayed ANSWER = new ForwardedResponse.Relayed(
            new Response(200, HEADERS.fields(), List.of(BODY), Optional.empty()), 1_000_000, Long.MAX_VALUE);

    static List<String> lines() {
        return List.of(
                "request " + HEX.formatHex(REQUEST.encode()),
                "answer " + HEX.formatHex(ANSWER.encode()),
                "not leader " + HEX.formatHex(new ForwardedResponse.NotLeader().encode()),
                "unknown " + HEX.formatHex(new ForwardedResponse.Unknown("no answer").encode()));
    }

    @Test
    void shouldWriteAndReadWhatTheReleaseDoes() {
        GoldenFile.check("forwarded-0ae78f2.txt", lines());

        ForwardedRequest read = ForwardedRequest.decode(REQUEST.encode());
        assertThat(read).usingRecursiveComparison().isEqualTo(REQUEST);
        assertThat(ForwardedResponse.decode(ANSWER.encode()))
                .usingRecursiveComparison()
                .isEqualTo(ANSWER);
    }

    @Test
    void shouldWriteAndReadTheReleasedFormOfAFollowersRead() {
        ForwardedRequest request = new ForwardedRequest(
                REQUEST.request().viaTrustedProxy(true),
                "9f0c",
                new Identity("APP", Set.of(Permission.parse("view"))),
                4_711,
                42);
        List<byte[]> json = Stream.of("[", "", ",", "", "]")
                .map(piece -> piece.getBytes(StandardCharsets.UTF_8))
                .toList();
        ForwardedResponse answer =
                new ForwardedResponse.Relayed(PartialResponse.encode(3, List.of(7L, 9L), json), 1, 2);

        GoldenFile.check(
                "forwarded-56aa7724.txt",
                List.of(
                        "request " + HEX.formatHex(request.encode()),
                        "partial answer " + HEX.formatHex(answer.encode())));

        assertThat(ForwardedRequest.decode(request.encode()))
                .usingRecursiveComparison()
                .isEqualTo(request);
    }

    /** So a later version may add to them, without a number that a node of this one refuses. */
    @Test
    void shouldLeaveAloneWhatStandsBehind() {
        byte[] request = REQUEST.encode();
        byte[] answer = ANSWER.encode();

        assertThat(ForwardedRequest.decode(Arrays.copyOf(request, request.length + 9)))
                .usingRecursiveComparison()
                .isEqualTo(REQUEST);
        assertThat(ForwardedResponse.decode(Arrays.copyOf(answer, answer.length + 9)))
                .usingRecursiveComparison()
                .isEqualTo(ANSWER);
    }

    @Test
    void shouldPutTheFollowersIndexWhereTheReleaseDoesNotLook() {
        for (boolean viaProxy : List.of(false, true)) {
            ForwardedRequest request = new ForwardedRequest(
                    REQUEST.request().viaTrustedProxy(viaProxy),
                    REQUEST.requestId(),
                    REQUEST.identity(),
                    REQUEST.remainingMillis(),
                    42);

            assertThat(request.encode()).startsWith(REQUEST.encode());
            assertThat(ForwardedRequest.decode(request.encode()))
                    .usingRecursiveComparison()
                    .isEqualTo(request);
        }
    }
}
