package dev.penstock.broker.http.route;

import dev.penstock.broker.http.Headers;
import java.util.Optional;

/** The header fields that name the attempt of a receive. Pure. */
public final class AttemptFields {

    public static final String ID = "Penstock-Attempt-Id";

    private AttemptFields() {}

    static boolean hasOurs(Exchange exchange) {
        return exchange.request().headers().first(ID).isPresent();
    }

    /** The SDKs of AWS give each call an id, which they keep when they retry it. That for PHP has a name of its own. */
    public static Optional<String> ofAwsSdk(Headers headers) {
        return headers.first("amz-sdk-invocation-id").or(() -> headers.first("aws-sdk-invocation-id"));
    }
}
