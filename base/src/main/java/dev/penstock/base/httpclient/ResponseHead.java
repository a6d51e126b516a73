package dev.penstock.base.httpclient;

import dev.penstock.storage.model.Failure;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * What is kept of the head of a response.
 *
 * @param headers the fields that explain it, by name in lower case
 * @param keepsConnection whether another request may follow once the body has ended
 */
record ResponseHead(int status, OptionalLong retryAfterMillis, Map<String, String> headers, boolean keepsConnection) {

    /** Other fields may hold secrets, as Set-Cookie does. */
    private static final Set<String> EXPLAINING = Set.of(
            "accept",
            "accept-encoding",
            "allow",
            "cf-mitigated",
            "cf-ray",
            "content-encoding",
            "content-type",
            "etag",
            "location",
            "proxy-authenticate",
            "proxy-status",
            "ratelimit",
            "request-id",
            "retry-after",
            "server",
            "upgrade",
            "via",
            "www-authenticate",
            "x-amz-bucket-region",
            "x-amzn-errortype",
            "x-amzn-requestid",
            "x-ratelimit-limit",
            "x-ratelimit-remaining",
            "x-ratelimit-reset",
            "x-request-id");

    private static final int MAX_VALUE_CHARACTERS = 512;

    /** A 1xx response comes before the final one, except 101, after which the server speaks another protocol. */
    static boolean isInterim(HttpResponse response) {
        return response.status().codeClass() == HttpStatusClass.INFORMATIONAL
                && response.status().code() != 101;
    }

    static ResponseHead of(HttpResponse response, long nowWallMillis) {
        HttpHeaders all = response.headers();
        Map<String, String> kept = new HashMap<>();
        for (String name : EXPLAINING) {
            if (all.contains(name)) {
                kept.put(name, value(all, name));
            }
        }
        // RFC 9112, 6.1 and 6.3: with another transfer coding, or with any in HTTP/1.0, the body's end is uncertain.
        boolean framed = !all.contains(HttpHeaderNames.TRANSFER_ENCODING)
                || (value(all, "transfer-encoding").equalsIgnoreCase("chunked")
                        && response.protocolVersion().equals(HttpVersion.HTTP_1_1));
        if (!framed && !value(all, "transfer-encoding").equalsIgnoreCase("chunked")) {
            kept.put("transfer-encoding", value(all, "transfer-encoding"));
        }
        int status = response.status().code();
        return new ResponseHead(
                status,
                RetryAfter.millis(all.get(HttpHeaderNames.RETRY_AFTER), all.get(HttpHeaderNames.DATE), nowWallMillis),
                kept,
                framed && status != 101 && HttpUtil.isKeepAlive(response));
    }

    private static String value(HttpHeaders headers, String name) {
        String value = String.join(", ", headers.getAll(name));
        return value.length() <= MAX_VALUE_CHARACTERS ? value : value.substring(0, MAX_VALUE_CHARACTERS) + "…";
    }

    /** @param failure why the body is not whole, or empty */
    EndpointResponse with(Failure failure, byte[] body, long millis) {
        return new EndpointResponse(status, failure, retryAfterMillis, headers, body, millis);
    }
}
