package dev.penstock.broker.protocols.sqs.operations;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.protocols.sqs.SqsFailure;
import dev.penstock.broker.protocols.sqs.SqsResponses;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The response of a batch: 200, with successful and failed entries. An empty list is left out, as in AWS. Stateless.
 */
final class BatchResponse {

    private BatchResponse() {}

    /** Members of an entry that succeeded, beside its id. */
    interface Members {
        void write(JsonGenerator out) throws IOException;
    }

    /** @param failure empty if the entry succeeded */
    record Result(String id, Optional<SqsFailure> failure, Members members) {

        Result(String id, Optional<SqsFailure> failure) {
            this(id, failure, out -> {});
        }

        static Result done(String id, Members members) {
            return new Result(id, Optional.empty(), members);
        }

        static Result failed(String id, SqsFailure failure) {
            return new Result(id, Optional.of(failure));
        }
    }

    static Response render(Exchange exchange, long logIndex, List<Result> results) {
        return render(exchange, results).withLogIndex(logIndex);
    }

    /** Renders results that the log did not decide. */
    static Response render(Exchange exchange, List<Result> results) {
        return SqsResponses.ok(exchange, out -> {
            out.writeStartObject();
            List<Result> successful = results.stream()
                    .filter(result -> result.failure().isEmpty())
                    .toList();
            if (!successful.isEmpty()) {
                out.writeArrayFieldStart("Successful");
                for (Result result : successful) {
                    out.writeStartObject();
                    out.writeStringField("Id", result.id());
                    result.members().write(out);
                    out.writeEndObject();
                }
                out.writeEndArray();
            }
            if (successful.size() < results.size()) {
                out.writeArrayFieldStart("Failed");
                for (Result result : results) {
                    if (result.failure().isPresent()) {
                        writeFailure(out, result.id(), result.failure().get());
                    }
                }
                out.writeEndArray();
            }
            out.writeEndObject();
        });
    }

    private static void writeFailure(JsonGenerator out, String id, SqsFailure failure) throws IOException {
        out.writeStartObject();
        out.writeStringField("Id", id);
        out.writeBooleanField("SenderFault", failure.kind().senderFault());
        out.writeStringField("Code", failure.kind().code());
        out.writeStringField("Message", failure.text());
        out.writeEndObject();
    }
}
