package dev.penstock.deploy;

import static org.awaitility.Awaitility.await;

import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

/** A Postgres with what {@code postgres/init.sh} creates. It asks the role {@code penstock} for its password. */
final class ShopDatabase implements AutoCloseable {
    private final TestPostgres server;

    /** @param settings such as {@code wal_level=logical} */
    ShopDatabase(List<String> settings, String password) throws IOException, SQLException {
        server = TestPostgres.started(settings.toArray(String[]::new));
        server.executeIn("postgres", "create database shop");
        String script = Files.readString(Path.of("postgres/init.sh"));
        server.executeIn(
                "shop",
                script.replaceAll("(?s).*<<'SQL'(.*)\nSQL.*", "$1").replace(":'password'", "'" + password + "'"));
    }

    String address() {
        return "127.0.0.1:" + server.port();
    }

    void addOrder(String status) throws SQLException {
        server.executeIn("shop", "insert into orders (status, amount) values ('" + status + "', 1)");
    }

    /** From then on, a change is captured. */
    void awaitReader() {
        await().atMost(Shell.TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(
                        () -> server.executeIn(
                                "shop",
                                "do $$ begin assert exists (select from pg_stat_replication where state = 'streaming'); end $$"));
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
