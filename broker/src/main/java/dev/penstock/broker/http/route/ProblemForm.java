package dev.penstock.broker.http.route;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Hazard;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codec;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.RecordWriter;
import dev.penstock.broker.http.bind.Schemas;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Errors of the native API: {@code application/problem+json}. Stateless. */
public final class ProblemForm implements ErrorForm {

    public static final String CONTENT_TYPE = "application/problem+json";

    /** Describes what {@link #render} writes. */
    record Problem(
            String type,
            String title,
            int status,
            @Doc("The error, for programs.") @As(Code.class) ErrorCode code,

            @Doc("A message for people: what was expected, what was found, and what to do.")
            String detail,

            @Doc("The id of the request, as in the log of the node.")
            String requestId,

            @Doc("Only with METHOD_NOT_ALLOWED.") Optional<String> allow,

            @Doc("Only with OFFSET_TRIMMED and OFFSET_ABANDONED.") @As(Codecs.Offset.class)
            Optional<Long> earliest,

            @Doc("Only with OFFSET_TRIMMED and OFFSET_ABANDONED.") @As(Codecs.Offset.class)
            Optional<Long> latest,

            @Doc("Only with WAIT_TIMEOUT. A request with it continues the wait.")
            Optional<String> cursor,

            @Doc("Only with RISK_NOT_ACCEPTED.") Optional<List<RefusedRisk>> risks) {}

    static final class Code implements Codec<ErrorCode> {
        @Override
        public ObjectNode schema(Schemas schemas) {
            return Schemas.words(
                    Stream.of(ErrorCode.values()).map(ErrorCode::name).toList());
        }
    }

    @Override
    public Response render(HttpFailure failure, String requestId) {
        ErrorCode code = failure.code();
        byte[] body = Json.bytes(out -> {
            out.writeStartObject();
            out.writeStringField("type", code.type());
            out.writeStringField("title", code.title());
            out.writeNumberField("status", code.status());
            out.writeStringField("code", code.name());
            out.writeStringField("detail", failure.detail() + failure.suggestion());
            out.writeStringField("request_id", requestId);
            for (Map.Entry<String, String> member : new TreeMap<>(failure.members()).entrySet()) {
                out.writeStringField(member.getKey(), member.getValue());
            }
            if (!failure.hazards().isEmpty()) {
                out.writeArrayFieldStart("risks");
                for (Hazard hazard : failure.hazards()) {
                    out.writeTree(RecordWriter.tree(RefusedRisk.of(hazard)));
                }
                out.writeEndArray();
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
