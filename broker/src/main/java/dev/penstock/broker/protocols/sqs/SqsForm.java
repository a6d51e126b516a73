package dev.penstock.broker.protocols.sqs;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.broker.http.Headers;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.auth.Authenticator;
import dev.penstock.broker.http.route.ErrorForm;
import dev.penstock.broker.protocols.sqs.SqsFailure.SqsError;

/** Errors of AWS JSON 1.0: {@code __type} in the body and {@code x-amzn-query-error} in a header. Stateless. */
public final class SqsForm implements ErrorForm {

    @Override
    public boolean knows(Throwable failure) {
        return failure instanceof SqsFailure || ErrorForm.super.knows(failure);
    }

    @Override
    public Response renderAny(Throwable failure, String requestId) {
        return failure instanceof SqsFailure known
                ? render(known, requestId)
                : ErrorForm.super.renderAny(failure, requestId);
    }

    @Override
    public Response render(HttpFailure failure, String requestId) {
        return render(translate(failure), requestId, failure.code().retryAfterSeconds());
    }

    /** Some errors about limits have the status 403 too. */
    @Override
    public boolean isDenial(Response response) {
        return new Headers(response.headers())
                .first("x-amzn-query-error")
                .filter(error -> error.startsWith(SqsError.ACCESS_DENIED.code() + ";"))
                .isPresent();
    }

    private static SqsFailure translate(HttpFailure failure) {
        String detail = failure.detail() + failure.suggestion();
        return switch (failure.code()) {
            case UNKNOWN_GROUP, UNKNOWN_STREAM, UNKNOWN_EVENT -> SqsFailure.noSuchQueue(failure.meant());
            case INVALID_RECEIPT -> new SqsFailure(SqsError.RECEIPT_HANDLE_IS_INVALID, detail);
            case IN_FLIGHT_LIMIT, GROUP_LIMIT -> new SqsFailure(SqsError.OVER_LIMIT, detail);
            case NOT_FOUND, METHOD_NOT_ALLOWED ->
                new SqsFailure(SqsError.UNKNOWN_OPERATION, "The requested operation is not known or not offered here.");
            case FORBIDDEN, UNAUTHENTICATED -> new SqsFailure(SqsError.ACCESS_DENIED, detail);
            case BODY_TOO_LARGE -> new SqsFailure(SqsError.TOO_LARGE, detail);
            case HEADERS_TOO_LARGE, TARGET_TOO_LONG -> new SqsFailure(SqsError.HEADERS_TOO_LARGE, detail);
            case REQUEST_TIMEOUT -> new SqsFailure(SqsError.TIMEOUT, detail);
            case MALFORMED_REQUEST, EXPECTATION_FAILED, PRECONDITION_FAILED ->
                new SqsFailure(SqsError.SERIALIZATION, detail);
            case INTERNAL -> new SqsFailure(SqsError.INTERNAL, detail);
            case GROUP_CHANGED -> new SqsFailure(SqsError.UNAVAILABLE, detail);
            // SQS has no error of its own for the other codes, so a client learns only whether a retry can help.
            default ->
                new SqsFailure(
                        failure.code().temporary() ? SqsError.UNAVAILABLE : SqsError.INVALID_PARAMETER_VALUE, detail);
        };
    }

    static Response render(SqsFailure failure, String requestId) {
        return render(failure, requestId, ErrorCode.NO_LEADER.retryAfterSeconds());
    }

    private static Response render(SqsFailure failure, String requestId, String retryAfterSeconds) {
        SqsError kind = failure.kind();
        byte[] body = Json.bytes(out -> {
            out.writeStartObject();
            out.writeStringField("__type", kind.type());
            out.writeStringField("message", failure.text());
            out.writeEndObject();
        });
        Response response = SqsResponses.of(kind.status(), body, requestId)
                .with("x-amzn-query-error", kind.code() + (kind.senderFault() ? ";Sender" : ";Receiver"));
        return kind == SqsError.UNAVAILABLE ? response.with("Retry-After", retryAfterSeconds) : response;
    }

    @Override
    public Response denied(Authenticator.Denied denied, String requestId) {
        return render(
                switch (denied.reason()) {
                    case MISSING -> new SqsFailure(SqsError.MISSING_TOKEN, "Request is missing Authentication Token");
                    case MALFORMED -> new SqsFailure(SqsError.INCOMPLETE_SIGNATURE, denied.detail());
                    case UNKNOWN_KEY ->
                        new SqsFailure(
                                SqsError.UNKNOWN_CLIENT, "The security token included in the request is invalid.");
                    case BAD_SIGNATURE ->
                        new SqsFailure(
                                SqsError.INVALID_SIGNATURE,
                                "The request signature we calculated does not match the signature you provided."
                                        + " Check your AWS Secret Access Key and signing method.");
                    case EXPIRED -> new SqsFailure(SqsError.EXPIRED, denied.detail());
                    case NOT_KNOWN_YET -> new SqsFailure(SqsError.UNAVAILABLE, denied.detail());
                },
                requestId);
    }
}
