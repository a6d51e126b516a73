package dev.penstock.broker.transform;

import dev.penstock.broker.http.Json;
import java.nio.charset.StandardCharsets;

/** Transforms for tests, written with single quotes. */
public final class Transforms {

    private Transforms() {}

    public static Transform of(String json) {
        return TransformJson.read(Json.object(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8)), "transform");
    }
}
