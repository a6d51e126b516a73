package dev.penstock.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class JdbcUrlsTest {

    @Test
    void shouldKeepTheLoginAndTheParametersForTls() {
        assertThat(JdbcUrls.toPostgres("jdbc:postgresql://db:5433/shop?loggerLevel=OFF&sslmode=require", "me", "a @+"))
                .isEqualTo("postgresql://me:a%20%40%2B@db:5433/shop?sslmode=require");
        assertThat(JdbcUrls.toPostgres("jdbc:postgresql://db/shop?user=you", null, null))
                .isEqualTo("postgresql://you@db/shop");
    }

    @Test
    void shouldNameThePropertyForAnyOtherUrl() {
        assertThatThrownBy(() -> JdbcUrls.toPostgres("jdbc:h2:mem:shop", "me", ""))
                .hasMessageContaining("penstock.test.database-url");
    }
}
