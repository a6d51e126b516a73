package dev.penstock.base.aws;

import dev.penstock.base.config.AwsSettings;
import dev.penstock.base.config.S3Settings;
import dev.penstock.base.config.Secret;
import dev.penstock.base.httpclient.EndpointAddress;
import dev.penstock.storage.backup.BackupTarget;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.utils.Md5Utils;

/** Keeps backups in a bucket. Has network threads of its own until it is closed. */
public final class S3Target implements BackupTarget {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** The pauses between these add up to at least 15 seconds after SlowDown, and 3 seconds after other failures. */
    private static final int ATTEMPTS = 8;

    private final String location;
    private final String bucket;
    private final String prefix;
    private final EndpointAddress server;
    private final AwsTransport transport;
    private final S3Client client;

    /**
     * @param target {@code s3://bucket/prefix}
     * @param identity is needed unless the bucket has a key of its own
     */
    public S3Target(URI target, S3Settings settings, Optional<AwsIdentity> identity) throws IOException {
        String path = target.getPath().replaceFirst("/$", "");
        this.bucket = target.getAuthority();
        this.location = S3Settings.SCHEME + bucket + path;
        this.prefix = (path + "/").substring(1);
        this.server = EndpointAddress.of(URI.create(settings.endpoint()));
        Optional<AwsSettings> aws = identity.map(AwsIdentity::settings);
        String region = settings.region()
                .or(() -> AwsHosts.region(server.host()))
                .or(() -> aws.filter(any -> settings.accessKeyId().isEmpty()).map(AwsSettings::region))
                .orElse(S3Settings.DEFAULT_REGION);
        var builder = SdkClients.configure(
                        S3Client.builder(),
                        server.origin(),
                        region,
                        () -> keys(settings, identity).forSdk(),
                        ATTEMPTS)
                // The SDK cannot put the bucket before a name with an underscore.
                .forcePathStyle(!settings.virtualHost() || server.host().contains("_"))
                // Many other stores refuse the newer checksums, or store the chunks' framing as a part of the object.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false));
        this.transport = new AwsTransport(
                settings.proxy().or(() -> aws.flatMap(AwsSettings::proxy)),
                settings.authoritiesFile().or(() -> aws.flatMap(AwsSettings::authoritiesFile)),
                TIMEOUT);
        this.client = builder.httpClient(transport).build();
    }

    private static AwsKeys keys(S3Settings settings, Optional<AwsIdentity> identity) {
        return settings.accessKeyId()
                .map(id -> AwsKeys.of(id, settings.secretAccessKey().orElseThrow(), settings.sessionToken()))
                .orElseGet(() -> identity.orElseThrow().keys());
    }

    /** A bucket with Object Lock requires a checksum, and MD5 is the one that all stores know. */
    @Override
    public void write(String name, byte[] content) throws IOException {
        String md5 = Md5Utils.md5AsBase64(content);
        RequestBody body = RequestBody.fromContentProvider(
                () -> new ByteArrayInputStream(content), content.length, "application/octet-stream");
        call(
                "write",
                name,
                "s3:PutObject",
                () -> client.putObject(
                        put -> put.bucket(bucket).key(prefix + name).contentMD5(md5), body));
    }

    @Override
    public Optional<byte[]> read(String name) throws IOException {
        var found = call(
                "read",
                name,
                "s3:GetObject",
                () -> unlessMissing(
                        () -> client.getObject(get -> get.bucket(bucket).key(prefix + name))));
        if (found.isEmpty()) {
            return Optional.empty();
        }
        try (var content = found.get()) {
            return Optional.of(
                    AwsTransport.readFully(content, content.response().contentLength()));
        }
    }

    @Override
    public void delete(String name) throws IOException {
        call(
                "delete",
                name,
                "s3:DeleteObject",
                () -> unlessMissing(() ->
                        client.deleteObject(delete -> delete.bucket(bucket).key(prefix + name))));
    }

    /** A list that is not provably whole is a failure, because a prune would delete the files of the backups that it lacks. */
    @Override
    public Map<String, Long> list(String folder) throws IOException {
        Map<String, Long> files = new TreeMap<>();
        ListObjectsV2Request.Builder next = ListObjectsV2Request.builder()
                .bucket(bucket)
                .prefix(prefix + folder)
                .maxKeys(1_000);
        while (true) {
            ListObjectsV2Request request = next.build();
            ListObjectsV2Response page = call("list", folder, "s3:ListBucket", () -> client.listObjectsV2(request));
            for (S3Object object : page.contents()) {
                if (object.key() == null || !object.key().startsWith(prefix + folder) || object.size() == null) {
                    throw notAList();
                }
                files.put(object.key().substring(prefix.length()), object.size());
            }
            if (page.isTruncated() != null && !page.isTruncated()) {
                return files;
            }
            String token = Objects.toString(page.nextContinuationToken(), "");
            if (token.isEmpty() || token.equals(request.continuationToken())) {
                throw notAList();
            }
            next.continuationToken(token);
        }
    }

    private IOException notAList() {
        return new IOException(
                server + " did not respond with a list of the objects in " + bucket + "; check the endpoint");
    }

    private static <T> Optional<T> unlessMissing(Supplier<T> request) {
        try {
            return Optional.of(request.get());
        } catch (NoSuchKeyException e) {
            return Optional.empty();
        }
    }

    private <T> T call(String verb, String name, String permission, Supplier<T> request) throws IOException {
        try {
            return request.get();
        } catch (SdkException | AwsIdentity.Unavailable | Secret.Unreadable e) {
            String reason = e instanceof SdkException failure
                    ? AwsFailures.ofS3(server.authority(), permission, failure)
                    : e.getMessage();
            throw new IOException("cannot " + verb + " " + location + "/" + name + ": " + reason, e);
        }
    }

    @Override
    public void close() {
        client.close();
        transport.close();
    }

    @Override
    public String toString() {
        return location;
    }
}
