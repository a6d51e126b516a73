package dev.penstock.broker.http.auth;

import dev.penstock.storage.codec.Digests;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Signs requests to S3 with AWS signatures of version 4. The body is signed too, so the server refuses one that arrives damaged.
 *
 * @param secret is asked for each request, so that a rotated one takes effect
 */
public record S3Signer(String keyId, Supplier<String> secret, String region) {

    private static final String SIGNED = "host;x-amz-content-sha256;x-amz-date";

    /**
     * Returns the header fields to add.
     *
     * @param host the value of the request's Host field
     */
    public Map<String, String> sign(String method, String host, URI url, byte[] body, Instant now) {
        String time = SigV4.TIME.format(now.atOffset(ZoneOffset.UTC));
        String date = time.substring(0, 8);
        String bodyHash = sha256(body);
        String fields = "host:" + host + "\nx-amz-content-sha256:" + bodyHash + "\nx-amz-date:" + time + "\n";
        String query = CanonicalRequest.query(Objects.toString(url.getRawQuery(), ""), false);
        String canonical = String.join("\n", method, url.getRawPath(), query, fields, SIGNED, bodyHash);
        String scope = date + "/" + region + "/s3/aws4_request";
        String text =
                String.join("\n", SigV4.ALGORITHM, time, scope, sha256(canonical.getBytes(StandardCharsets.UTF_8)));
        byte[] signature =
                SigningKeys.derive(secret.get(), date, region, "s3").of(text.getBytes(StandardCharsets.UTF_8));
        String authorization = SigV4.ALGORITHM + " Credential=" + keyId + "/" + scope + ", SignedHeaders=" + SIGNED
                + ", Signature=" + HexFormat.of().formatHex(signature);
        return Map.of("x-amz-content-sha256", bodyHash, "x-amz-date", time, "authorization", authorization);
    }

    private static String sha256(byte[] bytes) {
        return HexFormat.of().formatHex(Digests.sha256().digest(bytes));
    }
}
