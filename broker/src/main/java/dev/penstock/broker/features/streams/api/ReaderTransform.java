package dev.penstock.broker.features.streams.api;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.broker.engine.events.ReaderTransforms;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.auth.StreamToken;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.TransformCodec;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.expressions.transforms.Transform;
import dev.penstock.storage.model.TableVersion;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The unwrapped query parameter {@code transform} of the routes that read a stream. */
record ReaderTransform(
        @Doc(
                "A transform as JSON. With a token it applies to what the token shows. If it fails on an event, an item with the action `error` takes its place.")
        Optional<String> transform) {

    static final ReaderTransform NONE = new ReaderTransform(Optional.empty());

    Transform asked() {
        return transform
                .map(text -> new TransformCodec().read(object(text), "transform"))
                .orElse(Transform.NONE);
    }

    /** Returns the transforms of the request's token and of its query. */
    ReaderTransforms withToken(Exchange exchange) {
        Transform asked = asked();
        Transform granted =
                exchange.token().map(token -> token.transform().ofToken()).orElse(Transform.NONE);
        boolean filters = exchange.request()
                .query("where")
                .filter(where -> !where.isEmpty())
                .isPresent();
        if (granted.hasBody() && (filters || !asked.isNone())) {
            throw new HttpFailure(
                    ErrorCode.FORBIDDEN,
                    "expected no 'where' and no 'transform' with this token, because they could show values that its"
                            + " 'body' leaves out; put the condition into the token");
        }
        return new ReaderTransforms(
                granted,
                asked,
                exchange.token().map(StreamToken::tableVersion).orElse(TableVersion.NONE),
                exchange.token().filter(StreamToken::hidesUnmatched).isPresent(),
                exchange.token().filter(token -> token.start().hasTime()).isPresent());
    }

    private static JsonNode object(String text) {
        try {
            return Json.object(text.getBytes(StandardCharsets.UTF_8));
        } catch (HttpFailure notAnObject) {
            throw HttpFailure.invalid("expected a JSON object for 'transform', with each member once, but got '"
                    + HttpFailure.shown(text) + "'");
        }
    }
}
