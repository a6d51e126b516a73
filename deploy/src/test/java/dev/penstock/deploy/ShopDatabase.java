package dev.penstock.deploy;

import static org.awaitility.Awaitility.await;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** A Postgres with what {@code postgres/init.sh} creates. It asks the role {@code penstock} for its password. */
final class ShopDatabase implements AutoCloseable {
    private final EmbeddedPostgres server;

    /** @param settings such as {@code wal_level=logical} */
    ShopDatabase(Path directory, List<String> settings, String password) throws IOException, SQLException {
        Path rules = Files.writeString(
                directory.resolve("pg_hba.conf"), "host all penstock all scram-sha-256\nhost all postgres all trust\n");
        EmbeddedPostgres.Builder builder = EmbeddedPostgres.builder()
                .setDataDirectory(directory.resolve("postgres"))
                .setPort(Shell.freePorts())
                .setPGStartupWait(Shell.TIMEOUT)
                .setServerConfig("hba_file", rules.toString());
        settings.stream()
                .map(setting -> setting.split("=", 2))
                .forEach(pair -> builder.setServerConfig(pair[0], pair[1]));
        server = builder.start();
        execute("postgres", "create database shop");
        String script = Files.readString(Path.of("postgres/init.sh"));
        execute(
                "shop",
                script.replaceAll("(?s).*<<'SQL'(.*)\nSQL.*", "$1").replace(":'password'", "'" + password + "'"));
    }

    String address() {
        return "127.0.0.1:" + server.getPort();
    }

    void addOrder(String status) throws SQLException {
        execute("shop", "insert into orders (status, amount) values ('" + status + "', 1)");
    }

    /** From then on, a change is captured. */
    void awaitReader() {
        await().atMost(Shell.TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(
                        () -> execute(
                                "shop",
                                "do $$ begin assert exists (select from pg_stat_replication where state = 'streaming'); end $$"));
    }

    private void execute(String database, String sql) throws SQLException {
        try (Connection connection = server.getDatabase("postgres", database).getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
