package dev.penstock.base.aws;

import dev.penstock.base.config.AwsSettings;
import dev.penstock.base.config.S3Settings;
import dev.penstock.base.config.Secret;
import dev.penstock.base.httpclient.EndpointAddress;
import dev.penstock.base.httpclient.EndpointClient;
import dev.penstock.storage.backup.BackupTarget;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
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
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.ObjectStorageClass;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.services.s3.model.UploadPartRequest;
import software.amazon.awssdk.utils.Md5Utils;

/** Keeps files in a bucket. */
public final class S3Target implements BackupTarget {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** The pauses between these add up to at least 15 seconds after SlowDown, and 3 seconds after other failures. */
    private static final int ATTEMPTS = 8;

    /** A large file travels in parts of this size. S3 wants at least 5 MiB, and at most 10,000 parts. */
    private static final int PART_BYTES = 5 << 20;

    private final String location;
    private final String bucket;
    private final String prefix;
    private final EndpointAddress server;
    private final AwsTransport transport;
    private final S3Client client;

    /** @param virtualHost whether requests have the bucket in the host name instead of the path */
    public record Server(EndpointAddress address, String region, boolean virtualHost) {}

    /**
     * Has network threads of its own until it is closed.
     *
     * @param target {@code s3://bucket/prefix}
     * @param identity is needed unless the bucket has a key of its own
     */
    public S3Target(URI target, S3Settings settings, Optional<AwsIdentity> identity) throws IOException {
        this(
                target,
                server(settings, identity.map(AwsIdentity::settings)),
                () -> keys(settings, identity),
                new AwsTransport(
                        settings.proxy()
                                .or(() -> identity.flatMap(aws -> aws.settings().proxy())),
                        settings.authoritiesFile()
                                .or(() -> identity.flatMap(aws -> aws.settings().authoritiesFile())),
                        TIMEOUT));
    }

    /** Uses the node's client with its rule for addresses. The timeout is that of one request. */
    public S3Target(URI target, Server server, Supplier<AwsKeys> keys, EndpointClient http, Duration timeout) {
        this(target, server, keys, AwsTransport.over(http, timeout, PART_BYTES + 1));
    }

    private S3Target(URI target, Server at, Supplier<AwsKeys> keys, AwsTransport transport) {
        String path = target.getPath().replaceFirst("/$", "");
        this.bucket = target.getAuthority();
        this.location = S3Settings.SCHEME + bucket + path;
        this.prefix = (path + "/").substring(1);
        this.server = at.address;
        this.transport = transport;
        this.client = SdkClients.configure(
                        S3Client.builder(),
                        server.origin(),
                        at.region,
                        () -> keys.get().forSdk(),
                        ATTEMPTS)
                // The SDK cannot put the bucket before a name with an underscore.
                .forcePathStyle(!at.virtualHost || server.host().contains("_"))
                // Many other stores refuse the newer checksums, or store the chunks' framing as a part of the object.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false))
                .httpClient(transport)
                .build();
    }

    private static Server server(S3Settings settings, Optional<AwsSettings> aws) {
        EndpointAddress address = EndpointAddress.of(URI.create(settings.endpoint()));
        String region = settings.region()
                .or(() -> AwsHosts.region(address.host()))
                .or(() -> aws.filter(any -> settings.accessKeyId().isEmpty()).map(AwsSettings::region))
                .orElse(S3Settings.DEFAULT_REGION);
        return new Server(address, region, settings.virtualHost());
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
        call(
                "write",
                name,
                "s3:PutObject",
                () -> client.putObject(
                        put -> put.bucket(bucket).key(prefix + name).contentMD5(md5), body(content)));
    }

    private static RequestBody body(byte[] content) {
        return RequestBody.fromContentProvider(
                () -> new ByteArrayInputStream(content), content.length, "application/octet-stream");
    }

    @Override
    public void upload(String name, FileChannel content) throws IOException {
        long size = content.size();
        InputStream in = Channels.newInputStream(content.position(0));
        if (size <= PART_BYTES) {
            write(name, AwsTransport.readFully(in, size));
        } else {
            uploadInParts(name, in, size);
        }
    }

    private void uploadInParts(String name, InputStream in, long size) throws IOException {
        String id = beginUpload(name);
        try {
            List<CompletedPart> parts = new ArrayList<>();
            for (long at = 0; at < size; at += PART_BYTES) {
                parts.add(uploadPart(
                        name, id, parts.size() + 1, AwsTransport.readFully(in, Math.min(PART_BYTES, size - at))));
            }
            call(
                    "write",
                    name,
                    "s3:PutObject",
                    () -> client.completeMultipartUpload(end -> end.bucket(bucket)
                            .key(prefix + name)
                            .uploadId(id)
                            .multipartUpload(upload -> upload.parts(parts))));
        } catch (IOException e) {
            try {
                abortUpload(name, id);
            } catch (IOException alsoFailed) {
                e.addSuppressed(alsoFailed);
            }
            throw e;
        }
    }

    private String beginUpload(String name) throws IOException {
        String id = call(
                        "write",
                        name,
                        "s3:PutObject",
                        () -> client.createMultipartUpload(
                                begin -> begin.bucket(bucket).key(prefix + name)))
                .uploadId();
        if (id == null) {
            throw new IOException(server + " did not begin an upload to " + bucket + "; check the endpoint");
        }
        return id;
    }

    private CompletedPart uploadPart(String name, String id, int number, byte[] content) throws IOException {
        UploadPartRequest request = UploadPartRequest.builder()
                .bucket(bucket)
                .key(prefix + name)
                .uploadId(id)
                .partNumber(number)
                .contentMD5(Md5Utils.md5AsBase64(content))
                .build();
        String tag = call("write", name, "s3:PutObject", () -> client.uploadPart(request, body(content)))
                .eTag();
        return CompletedPart.builder().partNumber(number).eTag(tag).build();
    }

    private void abortUpload(String name, String id) throws IOException {
        call(
                "write",
                name,
                "s3:AbortMultipartUpload",
                () -> client.abortMultipartUpload(
                        abort -> abort.bucket(bucket).key(prefix + name).uploadId(id)));
    }

    /** An upload in parts needs the permission to write, and is no file until it is completed. */
    @Override
    public void probe() throws IOException {
        abortUpload("probe", beginUpload("probe"));
    }

    /** The file stays. Only a real one shows that it can be read, also with the bucket's KMS key. */
    @Override
    public void rehearse(String name) throws IOException {
        byte[] content = "A test of Penstock wrote this file. You can delete it.\n".getBytes(StandardCharsets.UTF_8);
        if (!has(name)) {
            uploadInParts(name, new ByteArrayInputStream(content), content.length);
        }
        if (!has(name) || !Arrays.equals(read(name).orElse(null), content)) {
            throw new IOException(server + " has accepted " + location + "/" + name
                    + ", but does not list or return it; check the endpoint and a proxy before it");
        }
        byte[] range = call("read", name, "s3:GetObject", () -> part(name, "bytes=2-5"));
        if (!Arrays.equals(range, Arrays.copyOfRange(content, 2, 6))) {
            throw ignoresRange(name);
        }
    }

    /** With some kinds of encryption the tag of an object is no checksum. */
    @Override
    public boolean reports(String name, FileChannel content) throws IOException {
        long size = content.size();
        String tag = EntityTags.of(content, PART_BYTES);
        ListObjectsV2Response page = call(
                "list",
                name,
                "s3:ListBucket",
                () -> client.listObjectsV2(
                        list -> list.bucket(bucket).prefix(prefix + name).maxKeys(1)));
        return page.contents().stream()
                .anyMatch(object -> (prefix + name).equals(object.key())
                        && Long.valueOf(size).equals(object.size())
                        && tag.equals(Objects.toString(object.eTag(), "").replace("\"", "")));
    }

    private IOException ignoresRange(String name) {
        return new IOException("cannot read " + location + "/" + name + ": " + server + " ignores the header Range");
    }

    @Override
    public boolean download(String name, OutputStream out) throws IOException {
        for (long at = 0; ; at += PART_BYTES) {
            String range = "bytes=" + at + "-" + (at + PART_BYTES - 1);
            Optional<byte[]> part = call("read", name, "s3:GetObject", () -> unlessMissing(() -> part(name, range)));
            if (part.isEmpty()) {
                return false;
            }
            if (part.get().length > PART_BYTES) {
                throw ignoresRange(name);
            }
            out.write(part.get());
            if (part.get().length < PART_BYTES) {
                return true;
            }
        }
    }

    @Override
    public void requireWarm(String name) throws IOException {
        call("read", name, "s3:GetObject", () -> unlessMissing(() -> part(name, "bytes=0-0")));
    }

    /** Returns no bytes for a range after the end of the file. */
    private byte[] part(String name, String range) {
        try {
            return client.getObjectAsBytes(
                            get -> get.bucket(bucket).key(prefix + name).range(range))
                    .asByteArrayUnsafe();
        } catch (S3Exception e) {
            if (e.statusCode() == 416) {
                return new byte[0];
            }
            throw e;
        }
    }

    @Override
    public boolean has(String name) throws IOException {
        return list(name).containsKey(name);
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

    @Override
    public Map<String, Long> list(String folder) throws IOException {
        Map<String, Long> files = new TreeMap<>();
        list(folder, "", Integer.MAX_VALUE).forEach(file -> files.put(file.name(), file.bytes()));
        return files;
    }

    /** A list that is not provably whole is a failure, because a prune would delete the files of the backups that it lacks. */
    @Override
    public List<Listed> list(String folder, String after, int limit) throws IOException {
        List<Listed> files = new ArrayList<>();
        ListObjectsV2Request.Builder next = ListObjectsV2Request.builder()
                .bucket(bucket)
                .prefix(prefix + folder)
                .startAfter(after.isEmpty() ? null : prefix + after);
        while (true) {
            ListObjectsV2Request request =
                    next.maxKeys(Math.min(1_000, limit - files.size())).build();
            ListObjectsV2Response page = call("list", folder, "s3:ListBucket", () -> client.listObjectsV2(request));
            for (S3Object object : page.contents()) {
                if (object.key() == null || !object.key().startsWith(prefix + folder) || object.size() == null) {
                    throw notAList();
                }
                files.add(new Listed(
                        object.key().substring(prefix.length()),
                        object.size(),
                        object.storageClass() == ObjectStorageClass.GLACIER
                                || object.storageClass() == ObjectStorageClass.DEEP_ARCHIVE));
            }
            if (!after.isEmpty() && !files.isEmpty() && files.getFirst().name().compareTo(after) <= 0) {
                throw new IOException("cannot list " + location + "/" + folder + ": " + server
                        + " ignores the parameter start-after");
            }
            if (files.size() >= limit) {
                return files.subList(0, limit);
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
            String message = "cannot " + verb + " " + location + "/" + name + ": " + reason;
            throw e instanceof S3Exception refusal && AwsFailures.code(refusal).equals("InvalidObjectState")
                    ? new InColdStorage(message, e)
                    : new IOException(message, e);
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
