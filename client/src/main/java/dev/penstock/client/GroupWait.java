package dev.penstock.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One wait for a group, as a series of short requests that outlasts proxies and changes of the leader. One thread. */
final class GroupWait {

    /** As long as the longest receive, which a proxy in front of the nodes must allow anyway. */
    private static final Duration LONGEST_REQUEST = Duration.ofSeconds(20);

    private final Transport transport;
    private final String path;
    private final Map<String, Object> body = new LinkedHashMap<>();

    GroupWait(Transport transport, String group, @Nullable String lsn) {
        this.transport = transport;
        this.path = Requests.groupPath(group, "/wait");
        if (lsn != null) {
            body.put("lsn", lsn);
        }
    }

    Waited run(Duration timeout) {
        if (timeout.isNegative()) {
            throw new IllegalArgumentException("expected a timeout that is not negative, but got " + timeout);
        }
        long beganNanos = System.nanoTime();
        Retries retries = new Retries(failure -> {});
        Duration left = timeout;
        while (true) {
            try {
                return request(left.compareTo(LONGEST_REQUEST) < 0 ? left : LONGEST_REQUEST);
            } catch (PenstockException e) {
                if (!e.code().equals("WAIT_TIMEOUT")) {
                    retries.pauseAfter(e);
                }
                left = timeout.minusNanos(System.nanoTime() - beganNanos);
                if (left.isNegative()) {
                    throw e;
                }
            }
        }
    }

    private Waited request(Duration timeout) {
        body.put("timeout", Json.duration(timeout));
        HttpResponse<byte[]> answer =
                Requests.await(transport.send(new Transport.Call("POST", path, Json.write(body), timeout, true)));
        if (answer.statusCode() == 409) {
            body.put(
                    "cursor",
                    Answers.of(JsonNode.class).apply(answer).path("cursor").asText());
        }
        return Answers.of(Waited.class).apply(Answers.successful(answer));
    }
}
