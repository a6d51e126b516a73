package dev.penstock.sinks.types.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.penstock.base.aws.AwsIdentity;
import dev.penstock.base.aws.AwsSigner;
import dev.penstock.base.httpclient.EndpointAddress;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.types.spi.IamLogin;
import dev.penstock.storage.model.Failure;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;

/** Signs each request for a domain of Amazon OpenSearch Service. It throws {@link RequestFailed} if the credentials fail. Thread-safe. */
record SignedRequests(SearchHttp http, IamLogin login) implements SearchHttp {

    @Override
    public Response send(Request request) throws InterruptedException {
        Map<String, String> headers = new HashMap<>(request.headers());
        headers.putAll(signerFor(request).headers("es", request.method(), request.url(), request.body()));
        Response response = http.send(new Request(
                request.method(),
                request.url(),
                headers,
                request.body(),
                request.timeoutMillis(),
                request.maxResponseBytes()));
        // An error without a type comes from AWS, and not from OpenSearch behind it.
        if (response.status() == 403 && ElasticsearchErrors.type(response).isEmpty()) {
            throw new RequestFailed(denial(new String(response.body(), UTF_8)));
        }
        return response;
    }

    static EndpointAddress serverOf(URI url) {
        EndpointAddress address = EndpointAddress.of(url);
        return new EndpointAddress(address.tls(), address.host(), address.port(), "");
    }

    private AwsSigner signerFor(Request request) {
        try {
            return login.signerFor(serverOf(request.url()));
        } catch (IllegalArgumentException notListed) {
            throw new RequestFailed(Outcome.misconfigured(String.valueOf(notListed.getMessage())));
        } catch (AwsIdentity.Unavailable e) {
            throw new RequestFailed(Outcome.unavailable(String.valueOf(e.getMessage())));
        }
    }

    /** The reason does not quote the message, because that can contain the session's token. */
    private Outcome denial(String message) {
        if (message.contains("is expired") || message.contains("Signature expired")) {
            login.credentials().renew();
            return Outcome.unavailable(Failure.of(
                    "AWS says that the node's credentials or the signature have expired; check the node's clock"));
        }
        if (message.contains("throttled")) {
            return Outcome.unavailable(Failure.of("AWS throttles the requests to the domain"));
        }
        return Outcome.misconfigured(
                Failure.of(
                        "AWS refused the node's credentials; allow its role es:ESHttp* on the domain, and check the setting region"));
    }
}
