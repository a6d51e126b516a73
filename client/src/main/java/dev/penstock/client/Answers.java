package dev.penstock.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Converts responses of nodes to results, or to exceptions. Stateless. */
final class Answers {

    private Answers() {}

    static HttpResponse<byte[]> successful(HttpResponse<byte[]> answer) {
        if (answer.statusCode() / 100 != 2) {
            throw refusal(answer);
        }
        return answer;
    }

    private static PenstockException refusal(HttpResponse<byte[]> answer) {
        JsonNode problem;
        try {
            problem = Json.tree(answer.body().length == 0 ? Json.EMPTY_OBJECT : answer.body());
        } catch (IOException e) {
            String detail = "expected a JSON answer from " + answer.uri() + ", but got "
                    + answer.headers().firstValue("Content-Type").orElse("something else");
            return new PenstockException(answer.statusCode(), "HTTP_" + answer.statusCode(), detail, "", e);
        }
        return new PenstockException(
                answer.statusCode(),
                problem.path("code").asText("HTTP_" + answer.statusCode()),
                problem.path("detail").asText(problem.path("title").asText("no further detail")),
                problem.path("request_id").asText(""),
                null,
                needsFullIdentity(problem.path("risks")));
    }

    private static List<String> needsFullIdentity(JsonNode risks) {
        Set<String> tables = new TreeSet<>();
        for (JsonNode risk : risks) {
            if (risk.path("needs_full_identity").isEmpty()) {
                return List.of();
            }
            risk.path("needs_full_identity").forEach(table -> tables.add(table.asText()));
        }
        return List.copyOf(tables);
    }

    static <T> Function<HttpResponse<byte[]>, T> of(Class<T> type) {
        return answer -> {
            try {
                return Json.read(answer.body(), type);
            } catch (IOException e) {
                throw unreadable(answer, e);
            }
        };
    }

    /** A list, bare or as the one member of an object. */
    static <T> Function<HttpResponse<byte[]>, List<T>> listOf(String member, Class<T> type) {
        return answer -> {
            try {
                JsonNode json = Json.tree(answer.body());
                List<T> items = new ArrayList<>();
                for (JsonNode item : json.isArray() ? json : json.path(member)) {
                    items.add(Json.convert(item, type));
                }
                return items;
            } catch (IOException e) {
                throw unreadable(answer, e);
            }
        };
    }

    static Received received(HttpResponse<byte[]> answer) {
        try {
            JsonBody.Received body = Json.read(answer.body(), JsonBody.Received.class);
            return new Received(body.messages(), body.results(), logIndex(answer), body.withheld(), body.lanes());
        } catch (IOException e) {
            throw unreadable(answer, e);
        }
    }

    /** Reads the response to a receive that prefers the compact form. */
    static Received streamed(HttpResponse<byte[]> answer) {
        try {
            return Json.read(answer.body(), JsonBody.Streamed.class).received();
        } catch (IOException e) {
            throw unreadable(answer, e);
        }
    }

    static Settled settled(HttpResponse<byte[]> answer) {
        try {
            return new Settled(Json.read(answer.body(), JsonBody.Settled.class).items(), logIndex(answer));
        } catch (IOException e) {
            throw unreadable(answer, e);
        }
    }

    private static long logIndex(HttpResponse<byte[]> answer) {
        String index = answer.headers().firstValue("penstock-log-index").orElse("");
        return index.matches("[0-9]{1,18}") ? Long.parseLong(index) : 0;
    }

    private static PenstockException unreadable(HttpResponse<byte[]> answer, IOException e) {
        return new PenstockException(
                answer.statusCode(),
                "UNREADABLE",
                "the answer of " + answer.uri() + " is not what this client knows",
                "",
                e);
    }
}
