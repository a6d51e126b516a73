package dev.penstock.broker.http.route;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.text.Offsets;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.auth.Authenticator;
import java.util.Map;

/** Renders errors in a protocol's form. Thread-safe. */
public interface ErrorForm {

    Response render(HttpFailure failure, String requestId);

    /** A failed authentication: never 400, and 503 only where this node cannot decide. */
    default Response denied(Authenticator.Denied denied, String requestId) {
        if (denied.reason() == Authenticator.Reason.NOT_KNOWN_YET) {
            return render(new HttpFailure(ErrorCode.NOT_READY, denied.detail()), requestId);
        }
        return render(new HttpFailure(ErrorCode.UNAUTHENTICATED, denied.detail()), requestId)
                .with("WWW-Authenticate", "Bearer realm=\"penstock\"");
    }

    /** Renders any failure of a handler's future. Protocols with failures of their own override it. */
    default Response renderAny(Throwable failure, String requestId) {
        if (failure instanceof HttpFailure known) {
            return render(known, requestId);
        }
        if (failure instanceof Refused refused) {
            Response response = render(translate(refused), requestId);
            return refused.logIndex().isPresent()
                    ? response.withLogIndex(refused.logIndex().getAsLong())
                    : response;
        }
        return render(new HttpFailure(ErrorCode.INTERNAL, "see the node's log for request " + requestId), requestId);
    }

    private static HttpFailure translate(Refused refused) {
        String detail = String.valueOf(refused.getMessage());
        return switch (refused.code()) {
            case OUTCOME_UNKNOWN -> new HttpFailure(refused.code(), detail + "; repeat the request");
            case OFFSET_TRIMMED, OFFSET_ABANDONED ->
                new HttpFailure(
                        refused.code(),
                        detail,
                        Map.of(
                                "earliest", Offsets.format(refused.earliest()),
                                "latest", Offsets.format(refused.latest())));
            case RISK_NOT_ACCEPTED -> new HttpFailure(refused.code(), detail).because(refused.hazards());
            default ->
                new HttpFailure(refused.code(), detail)
                        .suggesting(refused.unknownGroup().flatMap(Refused.UnknownGroup::meant));
        };
    }

    /** Whether the response of a handler, perhaps on another node, says that the key lacks a scope. */
    default boolean isDenial(Response response) {
        return response.status() == ErrorCode.FORBIDDEN.status();
    }

    /** Whether {@link #renderAny} renders the failure itself, so that it is no fault of the node. */
    default boolean knows(Throwable failure) {
        return failure instanceof HttpFailure || failure instanceof Refused;
    }
}
