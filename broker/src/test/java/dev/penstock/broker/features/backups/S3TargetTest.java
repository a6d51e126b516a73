package dev.penstock.broker.features.backups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.base.aws.AwsStandIn;
import dev.penstock.base.aws.S3Target;
import dev.penstock.base.config.NodeConfig;
import dev.penstock.base.config.SettingsFile;
import dev.penstock.storage.backup.BackupTarget;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.profiles.ProfileFileLocation;

/** What Amazon S3 documents and SeaweedFS does not do. */
class S3TargetTest {

    @TempDir
    Path directory;

    private AwsStandIn server;

    @BeforeEach
    void start() throws IOException {
        server = new AwsStandIn();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private S3Target open(String endpoint, String more) throws IOException {
        NodeConfig config = SettingsFile.load(
                directory,
                SettingsFile.MINIMAL
                        + "backup: { target: 's3://vault', s3: { endpoint: '%s', access_key_id: KEY, secret_access_key: s, %s } }"
                                .formatted(endpoint, more));
        return new S3Target(
                URI.create("s3://vault"), config.backup().orElseThrow().s3().orElseThrow(), Optional.empty());
    }

    private void write(String endpoint, String more) throws IOException {
        server.respond(200, "");
        try (S3Target target = open(endpoint, more)) {
            target.write("data/a", "abc".getBytes(StandardCharsets.UTF_8));
        }
    }

    @Test
    void shouldSendTheChecksumThatObjectLockNeedsAndNoNewerOne() throws IOException {
        write(server.url(), "session_token: session");

        AwsStandIn.Request put = server.requests.get(0);
        assertThat(put.line()).isEqualTo("PUT /vault/data/a");
        assertThat(put.body()).isEqualTo("abc");
        assertThat(put.header("content-md5")).isEqualTo("kAFQmDzST7DWlj99KOF/cg==");
        assertThat(put.header("x-amz-security-token")).isEqualTo("session");
        assertThat(put.header("authorization")).contains("/us-east-1/s3/");
        assertThat(put.headers().keySet()).noneMatch(name -> name.contains("checksum") || name.contains("trailer"));
    }

    @Test
    void shouldKeepTheSdkAwayFromTheUsersProfiles() throws IOException {
        open(server.url(), "").close();

        assertThat(List.of(ProfileFileLocation.configurationFilePath(), ProfileFileLocation.credentialsFilePath()))
                .containsOnly(Path.of("/dev/null"));
    }

    @ParameterizedTest
    @CsvSource({"400, RequestTimeout", "503, SlowDown", "500, InternalError", "0, closed"})
    void shouldRepeatTheWholeRequest(int status, String code) throws IOException {
        server.refuse(status, code);

        write(server.url(), "");

        assertThat(server.requests).extracting(AwsStandIn.Request::body).containsExactly("abc", "abc");
    }

    @ParameterizedTest
    @CsvSource({
        "s3.localhost, true, vault.s3.localhost",
        "s3.localhost, false, s3.localhost/vault",
        "minio_1.localhost, true, minio_1.localhost/vault",
        "minio_1.localhost, false, minio_1.localhost/vault"
    })
    void shouldAddressTheBucketThroughAProxy(String host, boolean virtual, String expected) throws IOException {
        String port = ":" + URI.create(server.url()).getPort();

        write("http://" + host + port, "virtual_host: " + virtual + ", proxy: 'http://me:pw@127.0.0.1" + port + "'");

        assertThat(server.requests.get(0).line())
                .isEqualTo("PUT http://" + expected.replace("localhost", "localhost" + port) + "/data/a");
        assertThat(server.requests.get(0).header("proxy-authorization")).isEqualTo("Basic bWU6cHc=");
    }

    @ParameterizedTest
    @CsvSource({
        "403, RequestTimeTooSkewed, clocks",
        "403, AccessDenied, s3:PutObject",
        "403, InvalidAccessKeyId, session token",
        "400, ExpiredToken, have expired",
        "301, PermanentRedirect, is in eu-north-1"
    })
    void shouldNameTheCauseAtOnce(int status, String code, String cause) {
        server.refuse(status, code);

        assertThatThrownBy(() -> write(server.url(), ""))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll(status + " " + code, cause)
                .hasMessageNotContaining("quoted secret");
    }

    @Test
    void shouldNotTakeAWebPageForAnEmptyBucketOrAMissingFile() throws IOException {
        server.respond(200, "<!doctype html><p>Hello");
        server.respond(200, "<html></html>");
        server.respond(404, "<!doctype html><p>Hello");

        try (S3Target target = open(server.url(), "")) {
            assertThatThrownBy(() -> target.list("backups/")).hasMessageContaining("check the endpoint");
            assertThatThrownBy(() -> target.list("backups/")).hasMessageContaining("check the endpoint");
            assertThatThrownBy(() -> target.read("data/a")).hasMessageContaining("404");
        }
    }

    @Test
    void shouldTellColdStorageAndAServerThatIgnoresTheBeginningOfAList() throws IOException {
        String page = """
                <ListBucketResult><IsTruncated>true</IsTruncated><NextContinuationToken>t</NextContinuationToken>
                <Contents><Key>data/b</Key><Size>3</Size><StorageClass>DEEP_ARCHIVE</StorageClass></Contents>
                </ListBucketResult>""";
        server.respond(200, page);
        server.refuse(403, "InvalidObjectState");
        server.respond(200, page);

        try (S3Target target = open(server.url(), "")) {
            assertThat(target.list("data/", "data/a", 1)).containsExactly(new BackupTarget.Listed("data/b", 3, true));
            assertThatThrownBy(() -> target.requireWarm("data/b")).isInstanceOf(BackupTarget.InColdStorage.class);
            assertThatThrownBy(() -> target.list("data/", "data/c", 1)).hasMessageContaining("ignores");
        }
        assertThat(server.requests.getFirst().line()).contains("start-after=data%2Fa", "max-keys=1");
    }

    @Test
    void shouldNotTakeAWebPageForAnUpload() throws IOException {
        server.respond(200, "<html></html>");

        try (S3Target target = open(server.url(), "")) {
            assertThatThrownBy(target::probe).hasMessageContaining("check the endpoint");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "3, 900150983cd24fb0d6963f7d28e17f72, true",
        "2, 900150983cd24fb0d6963f7d28e17f72, false",
        "3, 00000000000000000000000000000000, false"
    })
    void shouldBelieveOnlyTheSizeAndTheChecksumOfTheFile(int size, String tag, boolean isReported) throws IOException {
        server.respond(200, listed("<Size>" + size + "</Size><ETag>&quot;" + tag + "&quot;</ETag>"));

        try (S3Target target = open(server.url(), "");
                FileChannel file = FileChannel.open(Files.writeString(directory.resolve("a"), "abc"))) {
            assertThat(target.reports("a", file)).isEqualTo(isReported);
        }
    }

    @ParameterizedTest
    @CsvSource({"0, s3:ListBucket", "1, s3:PutObject", "2, s3:GetObject", "3, ignores the header Range"})
    void shouldNameWhatAFillWouldLack(int step, String cause) throws IOException {
        String content = "A test of Penstock wrote this file. You can delete it.\n";
        if (step == 1) {
            server.respond(200, "<ListBucketResult><IsTruncated>false</IsTruncated></ListBucketResult>");
        } else if (step > 1) {
            server.respond(200, listed("<Size>1</Size>"));
            server.respond(200, listed("<Size>1</Size>"));
        }
        if (step == 3) {
            server.respond(200, content);
            server.respond(200, content);
        }
        server.refuse(403, "AccessDenied");

        try (S3Target target = open(server.url(), "")) {
            assertThatThrownBy(() -> target.rehearse("a")).hasMessageContaining(cause);
        }
    }

    private static String listed(String members) {
        return "<ListBucketResult><IsTruncated>false</IsTruncated><Contents><Key>a</Key>" + members
                + "</Contents></ListBucketResult>";
    }

    @Test
    void shouldFailAndStayInterruptedWhenTheNodeStops() throws IOException {
        try (S3Target target = open(server.url(), "")) {
            Thread.currentThread().interrupt();
            try {
                assertThatThrownBy(() -> target.read("data/a"))
                        .isInstanceOf(IOException.class)
                        .hasMessageContaining("interrupted");
            } finally {
                assertThat(Thread.interrupted()).isTrue();
            }
        }
    }
}
