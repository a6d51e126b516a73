package dev.penstock.base.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.base.tls.CertificateAuthority;
import dev.penstock.base.tls.NodeFiles;
import dev.penstock.base.tls.TlsMode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A file that names every key, each with another value than its default. */
class SettingsMappingTest {

    private static final String EVERY_KEY = """
            cluster:
              id: shop-events
              secret: { env: CLUSTER_SECRET }
              master_key: { env: MASTER_KEY }
              finalize_upgrade_after: 1h
              disk_share: 55
            node:
              id: n2
              data_dir: data/n2
              secrets_dir: vault
              marker_dir: volume
              join: true
            http:
              bind: 0.0.0.0:7001
              advertise: b.example:7001
              tls:
                certificate_file: tls.crt
                key_file: /etc/penstock/tls.key
              cors_origins: [https://app.example, "*"]
              client_url: https://penstock.example/events/
              trusted_proxies: [10.1.2.0/24, "::1"]
              insecure: true
            raft:
              bind: 0.0.0.0:7101
              advertise: b.example:7101
              tls:
                certificate_file: raft/raft.crt
                key_file: raft/raft.key
                ca_file: raft/raft-ca.crt
                mode: prefer
              insecure: true
            peers:
              - { id: n1, http: "a.example:7001", raft: "a.example:7101" }
              - { id: n2, http: "b.example:7001", raft: "b.example:7101" }
              - { id: n3, http: "[2001:db8::3]:7001", raft: "[2001:db8::3]:7101" }
            source:
              name: shop
              url: postgresql://reader@db.example:5433/shop?sslmode=require
              password: { env: DB_PASSWORD }
              slot: shop_slot
              publication: shop_pub
              tables: [public.orders, sales.invoices]
              numeric: number
              bigint: text
              large_values: stop
              wal_sender_timeout: 5s
              adopt_slot: false
              accept_decoding_bugs: true
            keys:
              - id: app
                secret: { value: abcdefghijklmnop }
                scopes: [admin, "consume:orders-*", read, send, monitor]
            metrics:
              public: true
            limits:
              connections: 3000
              connections_per_address: 300
              headers: 32KiB
              body: 3MiB
              batch_body: 9MiB
              header_time: 6s
              body_time: 16s
              idle_time: PT2M
              write_stall: 31s
              in_flight_per_group: 1000
              groups: 70
              webhooks: 7
              webhook_connections: 77
              purge_interval: 60s
            delivery:
              grants_with_appends: false
            sqs:
              region: eu-west-1
              account: "123456789012"
            webhooks:
              allowed_networks: [10.1.0.0/16, "::1"]
              ca_file: ca.pem
              proxy: http://proxy:3128
              disable_after: 2h
            storage:
              block_cache: 128MiB
              write_buffers: 96MiB
              snapshot_bytes: 1GiB
              snapshot_interval: 1h
              preserve_log_bytes: 2GiB
              min_free: 10GB
            backup:
              target: s3://vault/shop
              interval: 10m
              keep: 5
              rate: 4MiB
              no_gap: true
              max_wal: 1GiB
              max_hold: 2h
              s3:
                endpoint: https://s3.example
                region: eu-west-1
                access_key_id: KEY
                secret_access_key: { env: DB_PASSWORD }
                ca_file: /etc/penstock/s3.crt
                session_token: session
                virtual_host: True
                proxy: none
            aws:
              credentials: web_identity
              region: eu-west-2
              role_arn: arn:role
              token_file: token
              endpoint: http://127.0.0.1:1/sts
              proxy: http://127.0.0.1:2
              ca_file: ca.pem
              rds_logins: [reader@db.example]
              sinks: [sqs.example/1/orders-*]
              # These belong to other providers.
              access_key_id:
              secret_access_key:
              session_token:
              token:
            timeouts:
              election_min: 1s
              election_max: 2s
              step_down_wait: 3s
              leader_wait: 3s
              shutdown: 20s
            log:
              level: debug
              format: json
              file: logs/node.log
              file_size: 1MiB
              files_kept: 3
            allow_loopback: true
            insecure: true
            """;

    private static final Map<String, String> ENVIRONMENT =
            Map.of("CLUSTER_SECRET", SettingsFile.SECRET, "MASTER_KEY", SettingsFile.SECRET, "DB_PASSWORD", "hunter2");

    @TempDir
    Path directory;

    @Test
    void shouldMapEveryKey() throws IOException {
        // given
        CertificateAuthority authority = CertificateAuthority.create("c1", Instant.now());
        NodeFiles files =
                NodeFiles.in(directory.resolve("raft")).write(authority.issue("n2", Instant.now()), authority);

        // when
        NodeConfig config = SettingsFile.load(directory, EVERY_KEY, ENVIRONMENT);

        // then
        assertThat(config)
                .isEqualTo(new NodeConfig(
                        new ClusterSettings(
                                "shop-events",
                                new Secret.FromEnvironment("CLUSTER_SECRET", SettingsFile.SECRET),
                                Optional.of(new Secret.FromEnvironment("MASTER_KEY", SettingsFile.SECRET)),
                                3_600_000,
                                55),
                        new IdentitySettings(
                                "n2",
                                directory.resolve("data/n2"),
                                directory.resolve("vault"),
                                directory.resolve("volume"),
                                true),
                        new HttpSettings(
                                new Address("0.0.0.0", 7001),
                                Optional.of(new Address("b.example", 7001)),
                                Optional.of(new TlsSettings(
                                        directory.resolve("tls.crt"), Path.of("/etc/penstock/tls.key"))),
                                true,
                                List.of("https://app.example", "*"),
                                List.of("10.1.2.0/24", "::1"),
                                Optional.of("https://penstock.example/events")),
                        new RaftSettings(
                                new Address("0.0.0.0", 7101),
                                Optional.of(new Address("b.example", 7101)),
                                Optional.of(new RaftTlsSettings(
                                        files.certificate(), files.key(), files.authorities(), TlsMode.PREFER)),
                                true),
                        List.of(
                                new PeerSettings("n1", new Address("a.example", 7001), new Address("a.example", 7101)),
                                new PeerSettings("n2", new Address("b.example", 7001), new Address("b.example", 7101)),
                                new PeerSettings(
                                        "n3", new Address("2001:db8::3", 7001), new Address("2001:db8::3", 7101))),
                        Optional.of(new SourceSettings(
                                "shop",
                                new DatabaseUrl(
                                        "reader",
                                        List.of(new Address("db.example", 5433)),
                                        "shop",
                                        List.of("sslmode=require")),
                                Optional.of(new Secret.FromEnvironment("DB_PASSWORD", "hunter2")),
                                "shop_slot",
                                "shop_pub",
                                List.of("public.orders", "sales.invoices"),
                                5_000,
                                Optional.of(false),
                                SettingValues.NONE
                                        .with(CaptureSettings.NUMERIC, "number")
                                        .with(CaptureSettings.BIGINT, "text")
                                        .with(CaptureSettings.LARGE_VALUES, "stop")
                                        .with(CaptureSettings.ACCEPT_DECODING_BUGS, true))),
                        List.of(new KeySettings(
                                "app",
                                new Secret.Inline("abcdefghijklmnop"),
                                List.of("admin", "consume:orders-*", "read", "send", "monitor"))),
                        new MetricsSettings(true),
                        new LimitSettings(
                                3_000, 300, 32 << 10, 3 << 20, 9 << 20, 6_000, 16_000, 120_000, 31_000, 1_000, 60_000,
                                70, 7, 77),
                        new DeliverySettings(false),
                        new SqsSettings("eu-west-1", "123456789012"),
                        new WebhookSettings(
                                List.of("10.1.0.0/16", "::1"),
                                Optional.of(directory.resolve("ca.pem")),
                                Optional.of(new Secret.Inline("http://proxy:3128")),
                                7_200_000),
                        new StorageSettings(128 << 20, 96 << 20, 1 << 30, 3_600_000, 2L << 30, 10_000_000_000L),
                        Optional.of(new BackupSettings(
                                "s3://vault/shop",
                                600_000,
                                5,
                                4 << 20,
                                true,
                                1 << 30,
                                7_200_000,
                                Optional.of(new S3Settings(
                                        "https://s3.example",
                                        Optional.of("eu-west-1"),
                                        Optional.of("KEY"),
                                        Optional.of(new Secret.FromEnvironment("DB_PASSWORD", "hunter2")),
                                        Optional.of(new Secret.Inline("session")),
                                        true,
                                        Optional.of(new Secret.Inline("none")),
                                        Optional.of(Path.of("/etc/penstock/s3.crt")))))),
                        Optional.of(new AwsSettings(
                                AwsSettings.Provider.WEB_IDENTITY,
                                "eu-west-2",
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.of("arn:role"),
                                Optional.of(directory.resolve("token")),
                                Optional.empty(),
                                Optional.of("http://127.0.0.1:1/sts"),
                                Optional.of(new Secret.Inline("http://127.0.0.1:2")),
                                Optional.of(directory.resolve("ca.pem")),
                                List.of("reader@db.example"),
                                List.of("sqs.example/1/orders-*"))),
                        new TimeoutSettings(1_000, 2_000, 3_000, 3_000, 20_000),
                        new LogSettings(
                                LogSettings.Level.DEBUG,
                                LogSettings.Format.JSON,
                                Optional.of(directory.resolve("logs/node.log")),
                                1 << 20,
                                3),
                        true,
                        true));
    }

    @Test
    void shouldNameEveryKeyInThisTest() {
        // given
        ConfigProblems problems = new ConfigProblems();
        YamlNode.Mapping file = new YamlReader("test", problems).read(EVERY_KEY);

        // when
        Set<String> named = new TreeSet<>();
        gather(file, "", named);
        // These have no component that could be mixed up with another.
        CaptureSettings.ALL.forEach(setting -> named.add("source." + setting.name()));

        // then
        List<String> known = new KnownKeys(NodeConfig.class).all();
        assertThat(named).containsAll(known);
    }

    @Test
    void shouldReportAllWrongSettingsOfTheSource() {
        String source =
                "source: { url: 'postgresql://a@db/shop', numeric: , bigint: big, large_values: , accept_decoding_bugs: [], bigin: safe }";

        assertThat(SettingsFile.problems(directory, SettingsFile.MINIMAL + source))
                .map(problem -> problem.split(" ", 2)[1])
                .containsExactlyInAnyOrder(
                        "source.numeric: expected string or number, but got nothing; remove the key to take the default string",
                        "source.bigint: expected number, text or safe, but got 'big'",
                        "source.accept_decoding_bugs: expected true or false, but got a list",
                        "source.bigin: unknown key; did you mean source.bigint?");
    }

    private static void gather(YamlNode node, String path, Set<String> keys) {
        if (node instanceof YamlNode.Mapping mapping) {
            mapping.entries().forEach((name, entry) -> {
                String key = path.isEmpty() ? name : path + "." + name;
                keys.add(key);
                gather(entry.value(), key, keys);
            });
        } else if (node instanceof YamlNode.Sequence sequence) {
            sequence.items().forEach(item -> gather(item, path + "[]", keys));
        }
    }
}
