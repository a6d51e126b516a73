package dev.penstock.broker.protocols.pulse;

import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.ErrorForm;
import dev.penstock.broker.http.route.ProblemForm;
import java.util.Map;
import java.util.TreeMap;

/** Errors of the native API with Prisma Pulse's codes and {@code message}, which its client reads. Stateless. */
final class PulseForm implements ErrorForm {

    private static final String UNAUTHORIZED = "P6102";
    private static final String OTHER = "P6100";

    @Override
    public Response render(HttpFailure failure, String requestId) {
        int status = failure.code().status();
        byte[] body = Json.bytes(out -> {
            out.writeStartObject();
            out.writeStringField("type", failure.code().type());
            out.writeStringField("title", failure.code().title());
            out.writeNumberField("status", status);
            out.writeStringField("code", status == 401 || status == 403 ? UNAUTHORIZED : OTHER);
            out.writeStringField("message", failure.detail());
            out.writeStringField("requestId", requestId);
            for (Map.Entry<String, String> member : new TreeMap<>(failure.members()).entrySet()) {
                out.writeStringField(member.getKey(), member.getValue());
            }
            out.writeEndObject();
        });
        return Response.of(status, ProblemForm.CONTENT_TYPE, body);
    }
}
