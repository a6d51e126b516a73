package dev.penstock.base.aws;

import dev.penstock.base.config.Secret;
import dev.penstock.base.httpclient.AddressRule;
import dev.penstock.base.httpclient.EndpointClient;
import dev.penstock.base.httpclient.EndpointProxy;
import dev.penstock.base.httpclient.EndpointRequest;
import dev.penstock.base.httpclient.EndpointResponse;
import dev.penstock.base.httpclient.EndpointTransport;
import dev.penstock.base.httpclient.HttpEndpointClient;
import dev.penstock.base.net.EventLoops;
import dev.penstock.storage.backup.BackupTarget;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.SdkHttpResponse;

/**
 * Sends the SDK's requests with the HTTP client of webhooks, so that a node has one client for proxies, certificates and timeouts.
 * Thread-safe; blocks until the response has ended or the caller is interrupted.
 */
public final class AwsTransport implements SdkHttpClient {

    private static final int MAX_SINK_RESPONSE_BYTES = 1 << 20;
    private static final int MAX_IDLE_CONNECTIONS = 32;

    private final EndpointClient client;
    private final Duration timeout;
    private final int maxResponseBytes;
    private final Runnable closer;

    private AwsTransport(EndpointClient client, Duration timeout, int maxResponseBytes) {
        this.client = client;
        this.timeout = timeout;
        this.maxResponseBytes = maxResponseBytes;
        this.closer = () -> {};
    }

    /** Opens a client of its own, which has a network thread until it is closed. */
    public AwsTransport(Optional<Secret> proxy, Optional<Path> authorities, Duration timeout) throws IOException {
        EndpointProxy through =
                EndpointProxy.parse(proxy.map(url -> url.reveal().strip()).orElse(EndpointProxy.NONE));
        // No client of the API chooses these addresses, so they may be private ones.
        AddressRule anywhere = AddressRule.allowing(List.of("0.0.0.0/0", "::/0"));
        this.timeout = timeout;
        this.maxResponseBytes = BackupTarget.MAX_FILE_BYTES;
        EventLoops loops = new EventLoops(1);
        try {
            HttpEndpointClient own =
                    HttpEndpointClient.open(loops, anywhere, authorities, through, MAX_IDLE_CONNECTIONS);
            this.client = own;
            this.closer = () -> {
                own.close();
                loops.close();
            };
        } catch (IOException e) {
            loops.close();
            throw e;
        }
    }

    /** Returns a transport for a sink. It uses the node's client with its rule for addresses, and leaves that open. */
    public static AwsTransport over(EndpointClient client, Duration timeout) {
        return over(client, timeout, MAX_SINK_RESPONSE_BYTES);
    }

    static AwsTransport over(EndpointClient client, Duration timeout, int maxResponseBytes) {
        return new AwsTransport(client, timeout, maxResponseBytes);
    }

    EndpointResponse send(String method, URI url, Map<String, String> headers, byte[] body) throws IOException {
        try {
            return client.send(new EndpointRequest(
                            url,
                            method,
                            headers,
                            body,
                            timeout.toMillis(),
                            /* batch= */ true,
                            EndpointTransport.DEFAULT,
                            maxResponseBytes))
                    .get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the request was interrupted", e);
        } catch (ExecutionException e) {
            throw new IOException("the request failed: " + e.getCause(), e);
        }
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        return new ExecutableHttpRequest() {
            @Override
            public HttpExecuteResponse call() throws IOException {
                return execute(request);
            }

            @Override
            public void abort() {
                // The SDK also interrupts the caller, and the timeout closes the connection.
            }
        };
    }

    private HttpExecuteResponse execute(HttpExecuteRequest request) throws IOException {
        SdkHttpRequest head = request.httpRequest();
        Map<String, String> headers = new HashMap<>();
        head.forEachHeader((name, values) -> headers.put(name, String.join(",", values)));
        EndpointResponse response = send(head.method().name(), head.getUri(), headers, body(request));
        if (!response.failure().isEmpty()) {
            throw new IOException(response.failure().whole());
        }
        SdkHttpResponse.Builder result = SdkHttpResponse.builder()
                .statusCode(response.status())
                .putHeader("Content-Length", Integer.toString(response.body().length));
        response.headers().forEach(result::putHeader);
        // The SDK would take the tag of a whole object for its MD5, because it does not get the headers about
        // encryption.
        if (!head.rawQueryParameters().containsKey("partNumber")) {
            result.removeHeader("etag");
        }
        return HttpExecuteResponse.builder()
                .response(result.build())
                .responseBody(AbortableInputStream.create(new ByteArrayInputStream(response.body())))
                .build();
    }

    private static byte[] body(HttpExecuteRequest request) throws IOException {
        if (request.contentStreamProvider().isEmpty()) {
            return new byte[0];
        }
        String length =
                request.httpRequest().firstMatchingHeader("Content-Length").orElseThrow();
        return readFully(request.contentStreamProvider().get().newStream(), Long.parseLong(length));
    }

    /** Needs half the memory of {@link InputStream#readAllBytes}. */
    public static byte[] readFully(InputStream in, long length) throws IOException {
        byte[] bytes = new byte[Math.toIntExact(length)];
        new DataInputStream(in).readFully(bytes);
        return bytes;
    }

    @Override
    public void close() {
        closer.run();
    }
}
