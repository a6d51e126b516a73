package dev.penstock.broker.features.streams.api;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.base.ports.AppliedState;
import dev.penstock.broker.base.ports.ErrorCode;
import dev.penstock.broker.base.ports.Refused;
import dev.penstock.broker.engine.events.ReaderTransforms;
import dev.penstock.broker.engine.settings.GroupSettings;
import dev.penstock.broker.expressions.transforms.Transform;
import dev.penstock.broker.expressions.transforms.TransformJson;
import dev.penstock.broker.features.sources.FilterCheck;
import dev.penstock.broker.features.sources.warnings.TransformNames;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.JsonMembers;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** The member {@code transform} of a body, and the query parameter of that name. Stateless. */
public final class TransformMembers {

    static final String NAME = "transform";

    private TransformMembers() {}

    public static Transform of(JsonMembers body) {
        return body.any(NAME).map(TransformMembers::read).orElse(Transform.NONE);
    }

    /** Writes the member unless the group has no transform. */
    public static void write(JsonGenerator out, GroupConfig config) throws IOException {
        Transform transform = GroupSettings.transformOf(config);
        if (!transform.isNone()) {
            out.writeObjectField(NAME, TransformJson.write(transform));
        }
    }

    /** Returns the transforms of the request's token and of its query. */
    static ReaderTransforms ofReader(Exchange exchange) {
        Transform asked =
                exchange.request().query(NAME).map(text -> read(object(text))).orElse(Transform.NONE);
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
        return new ReaderTransforms(granted, asked);
    }

    /** Refuses a transform that names a table or a column wrongly. The publication should have been read just before. */
    public static void requireNames(FilterCheck check, Transform transform, EventFilter filter, String stream) {
        check.names(transform, filter, FilterMembers.compiled(filter), stream)
                .refusal(TransformNames.Doubt.UNKNOWN)
                .ifPresent(refusal -> {
                    throw HttpFailure.invalid(refusal);
                });
    }

    /** A reader goes on at another node after a fault, so all nodes must know transforms. */
    static void requireLevel(AppliedState state, Transform transform) {
        if (!transform.isNone() && !state.hasFeatureLevel(transform.featureLevel())) {
            throw new Refused(
                    ErrorCode.UPGRADE_UNFINISHED,
                    "'transform' can be used when the upgrade of the cluster is finished, because a node of the version"
                            + " before does not apply it");
        }
    }

    private static JsonNode object(String text) {
        try {
            return Json.object(text.getBytes(StandardCharsets.UTF_8));
        } catch (HttpFailure notAnObject) {
            throw HttpFailure.invalid("expected a JSON object for 'transform', with each member once, but got '"
                    + HttpFailure.shown(text) + "'");
        }
    }

    private static Transform read(JsonNode json) {
        try {
            return TransformJson.read(json, NAME);
        } catch (IllegalArgumentException wrong) {
            throw HttpFailure.invalid(String.valueOf(wrong.getMessage()));
        }
    }
}
