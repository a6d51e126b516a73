package dev.penstock.broker.protocols.sqs;

import static org.awaitility.Awaitility.await;

import dev.penstock.broker.FreePorts;
import dev.penstock.broker.base.config.ConfigLoader;
import dev.penstock.broker.base.config.NodeConfig;
import dev.penstock.broker.node.Node;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sqs.SqsClient;

/** Three nodes in this process over a Postgres of their own, which can be stopped and started. One thread. */
public final class QueueCluster implements AutoCloseable {

    public static final String SECRET = "abcdefghijklmnopqrstuvwxyz";
    public static final String ROLE = "penstock_sender";
    public static final String PASSWORD = "not-in-any-answer";
    private static final int NODES = 3;

    private final Path directory;
    private final Path database;
    private final int postgresPort;
    private final List<Integer> http = new ArrayList<>();
    private final List<NodeConfig> configs = new ArrayList<>();
    private final Map<Integer, Node> nodes = new TreeMap<>();
    private final List<SqsClient> clients = new ArrayList<>();
    private EmbeddedPostgres postgres;

    public QueueCluster() throws Exception {
        directory = Files.createTempDirectory("penstock-queues-");
        database = directory.resolve("postgres");
        List<Integer> ports = FreePorts.several(2 * NODES + 1);
        postgresPort = ports.remove(0);
        postgres = startServer();
        sql(
                "create role " + ROLE + " login replication password '" + PASSWORD + "'",
                "create table notes (id int primary key, note text)",
                "create publication penstock for table notes");
        for (int i = 0; i < NODES; i++) {
            http.add(ports.get(i));
        }
        for (int i = 0; i < NODES; i++) {
            Path home = Files.createDirectories(directory.resolve("n" + (i + 1)));
            Path file = Files.writeString(home.resolve("penstock.yaml"), yaml(i, ports));
            Path password = Files.writeString(home.resolve("source.password"), PASSWORD);
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
            Files.setPosixFilePermissions(password, PosixFilePermissions.fromString("rw-------"));
            configs.add(ConfigLoader.load(file, Map.of()).config());
        }
        startNodes();
    }

    private EmbeddedPostgres startServer() throws IOException {
        return EmbeddedPostgres.builder()
                .setPort(postgresPort)
                .setDataDirectory(database)
                .setCleanDataDirectory(false)
                .setServerConfig("synchronous_commit", "on")
                .setServerConfig("wal_level", "logical")
                .setServerConfig("max_connections", "100")
                .start();
    }

    private String yaml(int node, List<Integer> ports) {
        StringBuilder peers = new StringBuilder();
        for (int i = 0; i < NODES; i++) {
            peers.append("  - { id: n%d, http: '127.0.0.1:%d', raft: '127.0.0.1:%d' }%n"
                    .formatted(i + 1, ports.get(i), ports.get(NODES + i)));
        }
        return """
                cluster:
                  id: c-queues
                  secret: { value: 'a-secret-of-the-cluster-of-this-test-alone' }
                  master_key: { value: 'a-master-key-of-the-cluster-of-this-test-alone' }
                node:
                  id: n%d
                  data_dir: data
                http:
                  bind: '127.0.0.1:%d'
                raft:
                  bind: '127.0.0.1:%d'
                peers:
                %ssource:
                  url: '%s'
                  password: { file: source.password }
                  slot: penstock
                  publication: penstock
                webhooks:
                  allowed_networks: [127.0.0.1]
                keys:
                  - id: ADMIN
                    secret: { value: '%s' }
                    scopes: [admin]
                  - id: STRANGER
                    secret: { value: '%s' }
                    scopes: ['send:nobody']
                """.formatted(node + 1, ports.get(node), ports.get(NODES + node), peers, url(), SECRET, SECRET);
    }

    private void startNodes() throws Exception {
        ExecutorService starters = Executors.newFixedThreadPool(NODES);
        List<Future<Node>> starts = new ArrayList<>();
        configs.forEach(config -> starts.add(starters.submit(() -> Node.open(config))));
        for (int i = 0; i < NODES; i++) {
            nodes.put(i, starts.get(i).get(120, TimeUnit.SECONDS));
        }
        starters.shutdownNow();
    }

    /** A client of the node, 0 to 2. */
    SqsClient client(int node) {
        SqsClient client = SqsClient.builder()
                .endpointOverride(URI.create("http://127.0.0.1:" + http.get(node)))
                .region(Region.EU_CENTRAL_1)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create("ADMIN", SECRET)))
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .build();
        clients.add(client);
        return client;
    }

    public URI uri(int node, String path) {
        return URI.create("http://127.0.0.1:" + http.get(node) + path);
    }

    public String get(int node, String path) throws IOException, InterruptedException {
        return send(node, "GET", path, "").body();
    }

    public HttpResponse<String> send(int node, String method, String path, String body)
            throws IOException, InterruptedException {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(uri(node, path))
                                .header("Authorization", "Bearer ADMIN." + SECRET)
                                .method(method, HttpRequest.BodyPublishers.ofString(body))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
    }

    /** Waits until one leads and reads the source. */
    public int leader() {
        int[] found = {-1};
        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(100))
                .until(() -> {
                    found[0] = streamingLeader();
                    return found[0] >= 0;
                });
        return found[0];
    }

    private int streamingLeader() throws InterruptedException {
        for (int i = 0; i < NODES; i++) {
            String report = nodes.containsKey(i) ? report(i) : "";
            if (report.contains("\"state\":\"streaming\"")) {
                int at = report.indexOf("\"leader\":\"n");
                return report.charAt(at + "\"leader\":\"n".length()) - '1';
            }
        }
        return -1;
    }

    /** Empty if that one cannot tell. */
    private String report(int node) throws InterruptedException {
        try {
            return get(node, "/v1/cluster");
        } catch (IOException e) {
            return "";
        }
    }

    public void stop(int node) {
        Objects.requireNonNull(nodes.remove(node)).close();
    }

    public void start(int node) throws Exception {
        nodes.put(node, Node.open(configs.get(node)));
    }

    /** Starts a further node, from 3 on, that waits to be added. Returns its HTTP address. */
    public String startNewcomer(int node) throws Exception {
        List<Integer> ports = FreePorts.several(2);
        NodeConfig first = configs.get(0);
        String own = "127.0.0.1:" + ports.get(0);
        String raft = "127.0.0.1:" + ports.get(1);
        String id = "n" + (node + 1);
        Path file = directory.resolve("n1/" + id + ".yaml");
        Files.writeString(
                file,
                Files.readString(directory.resolve("n1/penstock.yaml"))
                        .replace("  id: n1\n  data_dir: data", "  id: " + id + "\n  data_dir: " + id + "\n  join: true")
                        .replace("bind: '" + first.http().bind(), "bind: '" + own)
                        .replace("bind: '" + first.raft().bind(), "bind: '" + raft)
                        .replace(
                                "peers:\n",
                                "peers:\n  - { id: %s, http: '%s', raft: '%s' }\n".formatted(id, own, raft)));
        nodes.put(node, Node.open(ConfigLoader.load(file, Map.of()).config()));
        return own;
    }

    void stopPostgres() throws IOException {
        postgres.close();
    }

    void startPostgres() throws IOException {
        postgres = startServer();
    }

    /** As the nodes' role. */
    public String url() {
        return "postgresql://" + ROLE + "@127.0.0.1:" + postgresPort + "/postgres";
    }

    Connection connect() throws SQLException {
        return connect("postgres");
    }

    public Connection connect(String to) throws SQLException {
        return DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + postgresPort + "/" + to, "postgres", "");
    }

    public void sql(String... statements) throws SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    @Override
    public void close() throws IOException {
        clients.forEach(SqsClient::close);
        nodes.values().forEach(Node::close);
        postgres.close();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }
}
