package dev.penstock.replicator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.settings.SettingValues;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SourceConfigTest {

    @ParameterizedTest
    @CsvSource({
        "jdbc:postgresql://db:5433/shop?sslmode=require, db, db:5433, false",
        "'jdbc:postgresql://a:1,b:2,[::1]:3/shop?targetServerType=primary&sslmode=require', a, a:1 b:2 ::1:3, false",
        "jdbc:postgresql://db/shop?targetServerType=any, db, db:5432, true"
    })
    void shouldKnowWhereTheServersAre(String url, String host, String addresses, boolean readsStandbys) {
        SourceConfig config = new SourceConfig(
                "main",
                url,
                "app",
                () -> "",
                "penstock",
                "penstock",
                List.of(),
                "",
                "n1",
                SourceConfig.Limits.defaults(),
                false,
                SettingValues.NONE);

        assertThat(config.host()).isEqualTo(host);
        assertThat(config.readsStandbys()).isEqualTo(readsStandbys);
        assertThat(config.addresses().stream()
                        .map(address -> address.getHostString() + ":" + address.getPort())
                        .toList())
                .isEqualTo(List.of(addresses.split(" ", -1)));
    }
}
