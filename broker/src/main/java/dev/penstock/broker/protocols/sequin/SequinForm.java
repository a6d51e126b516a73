package dev.penstock.broker.protocols.sequin;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.ErrorForm;

/** Errors in Sequin's form, {@code {"summary":"…"}}, with the native error code in a header. Stateless. */
final class SequinForm implements ErrorForm {

    private static final String NOT_FOUND = "Not found: No `sink consumer` found matching the provided ID or name";

    @Override
    public Response render(HttpFailure failure, String requestId) {
        ErrorCode code = failure.code();
        String summary = (code == ErrorCode.UNKNOWN_GROUP ? NOT_FOUND : failure.detail()) + failure.suggestion();
        byte[] body = Json.bytes(out -> {
            out.writeStartObject();
            out.writeStringField("summary", summary);
            out.writeEndObject();
        });
        Response response = Response.of(code.status(), Response.JSON, body)
                .with("penstock-problem", code.name())
                .with("x-request-id", requestId);
        if (code == ErrorCode.METHOD_NOT_ALLOWED) {
            response = response.with("Allow", failure.members().getOrDefault("allow", ""));
        }
        return code.temporary() ? response.with("Retry-After", code.retryAfterSeconds()) : response;
    }
}
