package dev.penstock.base.httpclient;

import java.net.URI;
import java.util.Map;

/**
 * One request to an endpoint. The client adds {@code host}, {@code content-length} and {@code accept-encoding}.
 *
 * @param url http or https
 * @param body nobody changes it
 * @param timeoutMillis for all of it, from the look-up of the name to the last byte of the response
 * @param batch whether the body of a 2xx response may name failed events, so that its end must be awaited
 * @param maxBodyBytes how much of the response's body is read
 */
public record EndpointRequest(
        URI url,
        String method,
        Map<String, String> headers,
        byte[] body,
        long timeoutMillis,
        boolean batch,
        EndpointTransport transport,
        int maxBodyBytes,
        RequestGate gate) {

    /** How much of the response to a webhook's request is read. */
    public static final int WEBHOOK_BODY_BYTES = 64 * 1024;

    public EndpointRequest(
            URI url,
            String method,
            Map<String, String> headers,
            byte[] body,
            long timeoutMillis,
            boolean batch,
            EndpointTransport transport) {
        this(url, method, headers, body, timeoutMillis, batch, transport, WEBHOOK_BODY_BYTES);
    }

    public EndpointRequest(
            URI url,
            String method,
            Map<String, String> headers,
            byte[] body,
            long timeoutMillis,
            boolean batch,
            EndpointTransport transport,
            int maxBodyBytes) {
        this(url, method, headers, body, timeoutMillis, batch, transport, maxBodyBytes, RequestGate.open());
    }

    public EndpointRequest through(RequestGate other) {
        return new EndpointRequest(url, method, headers, body, timeoutMillis, batch, transport, maxBodyBytes, other);
    }

    /** Without the values of the headers, and without the path, which may be secret too. */
    @Override
    public String toString() {
        return "EndpointRequest[" + method + " to " + url.getHost() + ", " + headers.keySet() + "]";
    }
}
