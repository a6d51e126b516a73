package dev.penstock.testkit;

import dev.penstock.local.postgres.DataTemplate;
import dev.penstock.local.process.FileTrees;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import io.zonky.test.db.postgres.embedded.PgBinaryResolver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/**
 * A real Postgres on loopback that allows logical replication. Like a hosted server it has TLS, unless it is started with {@code ssl=off},
 * and asks for passwords with SCRAM. Only the superuser {@code postgres}, with which tests prepare it, needs none. It keeps its port
 * and its data when it is stopped or killed, and closing it deletes the data. Any thread may run SQL, and one starts and stops it.
 */
public final class TestPostgres implements AutoCloseable {
    /** The database of the methods that name none. */
    public static final String DATABASE = "postgres";

    /** The role of {@link #createReader}. */
    public static final String READER = "reader";

    public static final String PASSWORD = "secret-of-reader";

    private static final TestCertificate CERTIFICATE = makeCertificate();
    private static final String RULES = """
            host all,replication postgres 127.0.0.1/32 trust
            host all all all scram-sha-256
            """;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final List<String> DEFAULTS = List.of(
            "wal_level=logical",
            "ssl=on",
            "ssl_cert_file=../server.crt",
            "ssl_key_file=../server.key",
            // The library turns it off, and decoding would then miss the latest commits.
            "synchronous_commit=on",
            "max_replication_slots=30",
            "max_wal_senders=30",
            "max_prepared_transactions=10",
            "max_connections=200",
            "listen_addresses=127.0.0.1",
            "unix_socket_directories=");

    /**
     * For Postgres 18 and later, and for JVMs without the optimizing compiler. These handle 9 MB a second with AES-GCM and 43 with this
     * cipher, and the usual 4,096 iterations of each login would take a third of their time.
     */
    private static final Map<String, String> CHEAP_CRYPTOGRAPHY =
            Map.of("ssl_tls13_ciphers", "TLS_CHACHA20_POLY1305_SHA256", "scram_iterations", "16");

    private final Path directory = Files.createTempDirectory("penstock-postgres-");
    private final int port = FreePorts.one();
    private final @Nullable PgBinaryResolver binaries;
    private final List<String> settings = new ArrayList<>(DEFAULTS);
    private @Nullable EmbeddedPostgres server;

    /** Does not start it, so that a test can fill its {@link #dataDirectory} first. */
    public TestPostgres() throws IOException {
        this.binaries = null;
    }

    /** The same with the programs of another version. */
    public TestPostgres(PgBinaryResolver binaries) throws IOException {
        this.binaries = binaries;
    }

    /** Starts a new server with settings such as {@code wal_level=replica}. */
    public static TestPostgres started(String... settings) throws IOException {
        return new TestPostgres().start(settings);
    }

    /** Starts the server on the data that it has. The settings also hold for later starts. */
    public TestPostgres start(String... changes) throws IOException {
        settings.addAll(List.of(changes));
        Path key = directory.resolve("server.key");
        CERTIFICATE.write(certificate(), key);
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
        Path rules = Files.writeString(directory.resolve("pg_hba.conf"), RULES);
        EmbeddedPostgres.Builder builder = EmbeddedPostgres.builder()
                .setDataDirectory(dataDirectory())
                .setCleanDataDirectory(false)
                .setPort(port)
                .setPGStartupWait(TIMEOUT);
        if (binaries != null) {
            builder.setPgBinaryResolver(binaries);
        } else {
            new DataTemplate(Checkout.resolve("target/postgres")).create(dataDirectory(), builder);
            if (Integer.parseInt(Files.readString(dataDirectory().resolve("PG_VERSION"))
                            .strip())
                    >= 18) {
                CHEAP_CRYPTOGRAPHY.forEach(builder::setServerConfig);
            }
        }
        builder.setServerConfig("hba_file", rules.toString())
                .setOutputRedirector(ProcessBuilder.Redirect.appendTo(log().toFile()))
                .setErrorRedirector(ProcessBuilder.Redirect.appendTo(log().toFile()));
        settings.stream().map(one -> one.split("=", 2)).forEach(pair -> builder.setServerConfig(pair[0], pair[1]));
        try {
            server = builder.start();
        } catch (IOException | RuntimeException e) {
            throw new IOException("Postgres did not start: " + (Files.exists(log()) ? Files.readString(log()) : e), e);
        }
        return this;
    }

    private static TestCertificate makeCertificate() {
        try {
            Path scratch = Files.createTempDirectory("penstock-certificate-");
            TestCertificate made = TestCertificate.make(scratch, "EC", "dns:localhost");
            FileTrees.delete(scratch);
            return made;
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("cannot make a certificate for Postgres", e);
        }
    }

    /** Returns the file of the self-signed certificate, which is only for the name {@code localhost}. */
    public Path certificate() {
        return directory.resolve("server.crt");
    }

    /** Creates a role for sources, which may replicate and read all tables, and is no superuser. */
    public TestPostgres createReader() throws SQLException {
        execute("create role " + READER + " login replication password '" + PASSWORD + "' in role pg_read_all_data");
        return this;
    }

    /** Returns the URL of that role, with its password. */
    public String readerUrl(String database) {
        return url(READER + ":" + PASSWORD, database);
    }

    /** Makes a fast shutdown, if the server runs. */
    public void stop() throws IOException {
        if (server != null) {
            server.close();
            server = null;
        }
    }

    /** Ends the postmaster and all its children with SIGKILL. */
    public void kill() throws IOException {
        ProcessHandle postmaster = postmaster();
        List<ProcessHandle> all =
                Stream.concat(Stream.of(postmaster), postmaster.children()).toList();
        all.forEach(ProcessHandle::destroyForcibly);
        Awaitility.await("the end of Postgres")
                .atMost(TIMEOUT)
                .until(() -> all.stream().noneMatch(ProcessHandle::isAlive));
        stop();
    }

    public ProcessHandle postmaster() throws IOException {
        String pid =
                Files.readAllLines(dataDirectory().resolve("postmaster.pid")).get(0);
        return ProcessHandle.of(Long.parseLong(pid.strip())).orElseThrow();
    }

    public Path dataDirectory() {
        return directory.resolve("data");
    }

    public Path log() {
        return directory.resolve("postgres.log");
    }

    public int port() {
        return port;
    }

    /** Returns the superuser's URL, as psql takes it. */
    public String url() {
        return url("postgres", DATABASE);
    }

    /** @param user may be followed by a colon and a password */
    public String url(String user, String database) {
        return "postgresql://" + user + "@127.0.0.1:" + port + "/" + database;
    }

    public String jdbcUrl() {
        return jdbcUrl(DATABASE);
    }

    /** Returns the superuser's URL for JDBC. It uses TLS only if it must, because tests open thousands of these connections. */
    public String jdbcUrl(String database) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/" + database + "?user=postgres&sslmode=allow";
    }

    public Connection connect() throws SQLException {
        return connect(DATABASE);
    }

    public Connection connect(String database) throws SQLException {
        return DriverManager.getConnection(jdbcUrl(database));
    }

    /** Runs the statements in one session. */
    public void execute(String... statements) throws SQLException {
        executeIn(DATABASE, statements);
    }

    public void executeIn(String database, String... statements) throws SQLException {
        try (Connection connection = connect(database);
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    /** Returns the first column of each row, as text. */
    public List<String> query(String sql) throws SQLException {
        return queryIn(DATABASE, sql);
    }

    public List<String> queryIn(String database, String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Connection connection = connect(database);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            while (row.next()) {
                values.add(row.getString(1));
            }
        }
        return values;
    }

    @Override
    public void close() throws IOException {
        stop();
        FileTrees.delete(directory);
    }
}
