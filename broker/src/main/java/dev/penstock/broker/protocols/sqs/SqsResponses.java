package dev.penstock.broker.protocols.sqs;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Responses of SQS operations. Stateless. */
public final class SqsResponses {

    private static final String CONTENT_TYPE = "application/x-amz-json-1.0";

    private SqsResponses() {}

    static Response of(int status, byte[] body, String requestId) {
        return of(status, List.of(body), requestId);
    }

    private static Response of(int status, List<byte[]> body, String requestId) {
        return Response.of(status, CONTENT_TYPE, body).with("x-amzn-RequestId", requestId);
    }

    public static void writeMap(JsonGenerator out, String name, Map<String, String> map) throws IOException {
        out.writeObjectFieldStart(name);
        for (Map.Entry<String, String> entry : map.entrySet()) {
            out.writeStringField(entry.getKey(), entry.getValue());
        }
        out.writeEndObject();
    }

    public static Response ok(Exchange exchange, Json.Writer body) {
        return of(200, Json.pieces(body), exchange.requestId());
    }

    public static Response ok(Exchange exchange, long logIndex, Json.Writer body) {
        return ok(exchange, body).withLogIndex(logIndex);
    }

    /** The response about one receipt handle. */
    public static Response ofReceipt(Exchange exchange, long logIndex, Optional<SqsFailure> failure) {
        return failure.map(known -> SqsForm.render(known, exchange.requestId()).withLogIndex(logIndex))
                .orElseGet(() -> done(exchange, logIndex));
    }

    /** The response of an operation without output. */
    public static Response done(Exchange exchange, long logIndex) {
        return ok(exchange, logIndex, out -> {
            out.writeStartObject();
            out.writeEndObject();
        });
    }
}
