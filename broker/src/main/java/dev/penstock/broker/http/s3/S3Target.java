package dev.penstock.broker.http.s3;

import dev.penstock.broker.Excerpt;
import dev.penstock.broker.http.PercentCoding;
import dev.penstock.broker.http.auth.S3Signer;
import dev.penstock.broker.http.peer.EventLoops;
import dev.penstock.broker.http.webhooks.HttpEndpointClient;
import dev.penstock.broker.webhooks.AddressRule;
import dev.penstock.broker.webhooks.EndpointAddress;
import dev.penstock.broker.webhooks.EndpointProxy;
import dev.penstock.broker.webhooks.EndpointRequest;
import dev.penstock.broker.webhooks.EndpointResponse;
import dev.penstock.broker.webhooks.EndpointTransport;
import dev.penstock.storage.backup.BackupTarget;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/** Keeps backups in a bucket, which it names in the path of each request. Has network threads of its own until it is closed. */
public final class S3Target implements BackupTarget {

    private static final long TIMEOUT_MILLIS = 60_000;
    private static final int ATTEMPTS = 4;
    private static final long FIRST_PAUSE_MILLIS = 200;
    private static final byte[] NO_BODY = {};

    private final String location;
    private final String bucketUrl;
    private final String host;
    private final String prefix;
    private final S3Signer signer;
    private final EventLoops loops;
    private final HttpEndpointClient client;

    /** @param target {@code s3://bucket/prefix} */
    public S3Target(URI target, URI endpoint, S3Signer signer, Optional<Path> authorities) throws IOException {
        EndpointAddress server = EndpointAddress.of(endpoint);
        String path = target.getPath().replaceFirst("/$", "");
        this.location = "s3://" + target.getAuthority() + path;
        this.bucketUrl = server.origin() + "/" + target.getAuthority();
        this.host = server.authority();
        this.prefix = (path + "/").substring(1);
        this.signer = signer;
        this.loops = new EventLoops(1);
        // No client of the API chooses this address, so it may be a private one.
        AddressRule anywhere = AddressRule.allowing(List.of("0.0.0.0/0", "::/0"));
        try {
            this.client = HttpEndpointClient.open(loops, anywhere, authorities, new EndpointProxy.Direct());
        } catch (IOException e) {
            loops.close();
            throw e;
        }
    }

    @Override
    public void write(String name, byte[] content) throws IOException {
        requireSuccess("write", name, send("PUT", pathOf(name), content));
    }

    @Override
    public Optional<byte[]> read(String name) throws IOException {
        EndpointResponse response = send("GET", pathOf(name), NO_BODY);
        if (isMissing(response)) {
            return Optional.empty();
        }
        requireSuccess("read", name, response);
        return Optional.of(response.body());
    }

    @Override
    public void delete(String name) throws IOException {
        EndpointResponse response = send("DELETE", pathOf(name), NO_BODY);
        if (!isMissing(response)) {
            requireSuccess("delete", name, response);
        }
    }

    /** A list that is not provably whole is a failure, because a prune would delete the files of the backups that it lacks. */
    @Override
    public Map<String, Long> list(String folder) throws IOException {
        Map<String, Long> files = new TreeMap<>();
        String query = "?list-type=2&max-keys=1000&prefix=" + PercentCoding.encode(prefix + folder, false);
        String token = "";
        while (true) {
            String from = token.isEmpty() ? "" : "&continuation-token=" + PercentCoding.encode(token, false);
            EndpointResponse response = send("GET", query + from, NO_BODY);
            requireSuccess("list", folder, response);
            S3Xml page = S3Xml.parse(response.body());
            addFiles(page, folder, files);
            if (page.first("/ListBucketResult/IsTruncated").equals("false")) {
                return files;
            }
            String next = page.first("/ListBucketResult/NextContinuationToken");
            if (next.isEmpty() || next.equals(token)) {
                throw notAList();
            }
            token = next;
        }
    }

    private void addFiles(S3Xml page, String folder, Map<String, Long> files) throws IOException {
        List<String> keys = page.all("/ListBucketResult/Contents/Key");
        List<String> sizes = page.all("/ListBucketResult/Contents/Size");
        for (int i = 0; i < keys.size(); i++) {
            if (sizes.size() != keys.size()
                    || !keys.get(i).startsWith(prefix + folder)
                    || !sizes.get(i).matches("[0-9]{1,18}")) {
                throw notAList();
            }
            files.put(keys.get(i).substring(prefix.length()), Long.parseLong(sizes.get(i)));
        }
    }

    private IOException notAList() {
        return new IOException(bucketUrl + " did not respond with a list of objects; check the endpoint");
    }

    private String pathOf(String name) {
        return "/" + PercentCoding.encode(prefix + name, true);
    }

    /** Every request here can be repeated, and S3 expects that after a 5xx. */
    private EndpointResponse send(String method, String rest, byte[] body) throws IOException {
        URI url = URI.create(bucketUrl + rest);
        try {
            for (int attempt = 1; ; attempt++) {
                Map<String, String> headers = signer.sign(method, host, url, body, Instant.now());
                EndpointResponse response = client.send(new EndpointRequest(
                                url,
                                method,
                                headers,
                                body,
                                TIMEOUT_MILLIS,
                                /* batch= */ true,
                                EndpointTransport.DEFAULT,
                                MAX_FILE_BYTES))
                        .get();
                boolean temporary =
                        !response.failure().isEmpty() || response.status() >= 500 || response.status() == 429;
                if (!temporary || attempt == ATTEMPTS) {
                    return response;
                }
                TimeUnit.MILLISECONDS.sleep(FIRST_PAUSE_MILLIS << (attempt - 1));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("a request to " + host + " was interrupted", e);
        } catch (ExecutionException e) {
            throw new IOException("a request to " + host + " failed: " + e.getCause(), e);
        }
    }

    private static boolean isMissing(EndpointResponse response) {
        return response.status() == 404 && errorCode(response).equals("NoSuchKey");
    }

    private static String errorCode(EndpointResponse response) {
        return Excerpt.of(S3Xml.parse(response.body()).first("/Error/Code"));
    }

    private void requireSuccess(String verb, String name, EndpointResponse response) throws IOException {
        if (response.status() / 100 == 2 && response.failure().isEmpty()) {
            return;
        }
        String reason = response.status() < 300
                ? response.failure()
                : (host + " responded with " + response.status() + " " + errorCode(response)).strip()
                        + hint(response.status());
        throw new IOException("cannot " + verb + " " + location + "/" + name + ": " + reason);
    }

    private static String hint(int status) {
        return switch (status) {
            case 301, 307, 400 -> "; check the endpoint and the region";
            case 401, 403 -> "; check the access key, its secret and its permissions";
            case 404 -> "; check that the bucket exists";
            default -> "";
        };
    }

    @Override
    public void close() {
        client.close();
        loops.close();
    }

    @Override
    public String toString() {
        return location;
    }
}
