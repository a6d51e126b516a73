package dev.penstock.broker.cli.dev;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.local.postgres.GivenServer;
import org.junit.jupiter.api.Test;

class DatabaseLoginTest {
    @Test
    void shouldTakeWhatASourceTakes() {
        DatabaseLogin login = DatabaseLogin.parse("postgresql+psycopg://me:a%2Fb@test_db/shop?schema=public");

        assertThat(login.parsed().url().jdbcUrl()).isEqualTo("jdbc:postgresql://test_db:5432/shop");
        assertThat(login.parsed().password()).isEqualTo("a/b");
    }

    @Test
    void shouldLeaveTheHostOfTheDemoToTheDriver() {
        GivenServer server = new GivenServer("postgresql://me:a+b@test_db/shop?sslmode=disable");

        assertThat(server.jdbcUrl()).isEqualTo("jdbc:postgresql://test_db/shop?sslmode=disable&user=me&password=a%2Bb");
        assertThat(server.urlFor("node")).isEqualTo("postgresql://node@test_db/shop?sslmode=disable");
    }
}
