package dev.penstock.sinks.types.webhook;

import dev.penstock.base.httpclient.EndpointClient;
import dev.penstock.base.httpclient.EndpointRequest;
import dev.penstock.base.httpclient.EndpointResponse;
import dev.penstock.storage.model.Failure;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An endpoint in virtual time that refuses, hangs and fails in part, by a seed. */
public final class UnreliableEndpoint implements EndpointClient {

    /** Sees each request before it is answered. */
    public interface Reader {
        void sent(List<Integer> offsets);
    }

    /** Sees which events of a request the endpoint accepted. */
    public interface Judge {
        void accepted(List<Integer> offsets);
    }

    /** What the endpoint does with all requests for a while. */
    public enum Mood {
        USUAL,
        HANGS,
        ASKS_TO_WAIT,
        GONE
    }

    private record Pending(EndpointRequest request, long untilMillis, CompletableFuture<EndpointResponse> response) {}

    private static final Pattern EVENT = Pattern.compile("\"id\":\"(\\w{26})\",\"offset\":\"(\\d+)\"");

    private final Random random;
    private final Reader reader;
    private final Judge judge;
    private final List<Pending> pending = new ArrayList<>();
    private final Map<Integer, Integer> refusals = new HashMap<>();
    private Mood mood = Mood.USUAL;
    private int maxBodyBytes = Integer.MAX_VALUE;
    private long nowMillis;
    private int most;
    private int failures;
    private int works = 80;

    public UnreliableEndpoint(Random random, Reader reader, Judge judge) {
        this.random = random;
        this.reader = reader;
        this.judge = judge;
    }

    /** Most requests at one time so far. */
    public int mostAtOnce() {
        return most;
    }

    public int failures() {
        return failures;
    }

    /** Returns how often the endpoint got the event and failed it, except by refusing the size of its batch. */
    public int refusalsOf(int offset) {
        return refusals.getOrDefault(offset, 0);
    }

    public void be(Mood changed) {
        mood = changed;
    }

    public void takeAtMost(int bodyBytes) {
        maxBodyBytes = bodyBytes;
    }

    /** @param percent of the requests that succeed from now on */
    public void succeed(int percent) {
        works = percent;
    }

    @Override
    public CompletableFuture<EndpointResponse> send(EndpointRequest request) {
        reader.sent(events(request, 2).stream().map(Integer::valueOf).toList());
        boolean hangs = random.nextInt(50) == 0 || mood == Mood.HANGS;
        long takes = hangs ? request.timeoutMillis() : 1 + random.nextInt(40);
        pending.add(new Pending(request, nowMillis + takes, new CompletableFuture<>()));
        most = Math.max(most, pending.size());
        return pending.get(pending.size() - 1).response();
    }

    public void advance(long millis) {
        nowMillis += millis;
        for (Pending one : List.copyOf(pending)) {
            if (one.request().gate().abort().isDone()) {
                pending.remove(one);
                one.response().complete(EndpointResponse.failed(Failure.of("the request was aborted"), 1));
            } else if (one.untilMillis() <= nowMillis) {
                pending.remove(one);
                one.response().complete(response(one.request()));
            }
        }
    }

    private EndpointResponse response(EndpointRequest request) {
        List<String> ids = events(request, 1);
        List<Integer> offsets =
                events(request, 2).stream().map(Integer::valueOf).toList();
        if (request.body().length > maxBodyBytes && ids.size() > 1) {
            return response(413, "too large");
        }
        offsets.forEach(offset -> refusals.merge(offset, 1, Integer::sum));
        return switch (mood) {
            case USUAL -> usualResponse(ids, offsets);
            case HANGS -> EndpointResponse.failed(Failure.of("no answer"), 1);
            case ASKS_TO_WAIT ->
                new EndpointResponse(429, Failure.NONE, OptionalLong.of(15_000), Map.of(), new byte[0], 1);
            case GONE -> response(410, "gone");
        };
    }

    private void accept(List<Integer> offsets) {
        offsets.forEach(offset -> refusals.merge(offset, -1, Integer::sum));
        judge.accepted(offsets);
    }

    private EndpointResponse usualResponse(List<String> ids, List<Integer> offsets) {
        if (random.nextInt(100) < works) {
            accept(offsets);
            return response(200, "");
        }
        failures++;
        int kind = random.nextInt(4);
        if (kind < 2 && ids.size() > 1) {
            List<Integer> accepted = new ArrayList<>();
            List<String> failed = new ArrayList<>();
            for (int i = 0; i < ids.size(); i++) {
                if (random.nextBoolean()) {
                    accepted.add(offsets.get(i));
                } else {
                    failed.add("\"" + ids.get(i) + "\"");
                }
            }
            accept(accepted);
            return response(200, "{\"failed\":[" + String.join(",", failed) + "]}");
        }
        return kind == 1 ? EndpointResponse.failed(Failure.of("no answer"), 1) : response(kind == 2 ? 429 : 500, "no");
    }

    private static EndpointResponse response(int status, String body) {
        return new EndpointResponse(
                status, Failure.NONE, OptionalLong.empty(), Map.of(), body.getBytes(StandardCharsets.UTF_8), 1);
    }

    /** @param part 1 = ids, 2 = offsets */
    public static List<String> events(EndpointRequest request, int part) {
        Matcher events = EVENT.matcher(new String(request.body(), StandardCharsets.UTF_8));
        return events.results().map(event -> event.group(part)).toList();
    }
}
