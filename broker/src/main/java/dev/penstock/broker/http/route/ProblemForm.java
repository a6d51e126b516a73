package dev.penstock.broker.http.route;

import dev.penstock.broker.base.ports.ErrorCode;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.Response;
import java.util.Map;
import java.util.TreeMap;

/** Errors of the native API: {@code application/problem+json}. Stateless. */
public final class ProblemForm implements ErrorForm {

    public static final String CONTENT_TYPE = "application/problem+json";

    @Override
    public Response render(HttpFailure failure, String requestId) {
        ErrorCode code = failure.code();
        byte[] body = Json.bytes(out -> {
            out.writeStartObject();
            out.writeStringField("type", code.type());
            out.writeStringField("title", code.title());
            out.writeNumberField("status", code.status());
            out.writeStringField("code", code.name());
            out.writeStringField("detail", failure.detail());
            out.writeStringField("request_id", requestId);
            for (Map.Entry<String, String> member : new TreeMap<>(failure.members()).entrySet()) {
                out.writeStringField(member.getKey(), member.getValue());
            }
            out.writeEndObject();
        });
        Response response = Response.of(code.status(), CONTENT_TYPE, body);
        if (code == ErrorCode.METHOD_NOT_ALLOWED) {
            response = response.with("Allow", failure.members().getOrDefault("allow", ""));
        }
        return code.temporary() ? response.with("Retry-After", code.retryAfterSeconds()) : response;
    }
}
