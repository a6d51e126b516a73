package dev.penstock.broker.cli.sources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ExitCode;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DatabaseArgumentTest {

    private static final CliEnvironment NOTHING = new CliEnvironment(Map.of(), Path.of("."));

    private static DatabaseArgument parse(String url) {
        return DatabaseArgument.parse(url, "", NOTHING);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        postgres://app:pw@db:5433/shop?sslmode=require,              jdbc:postgresql://db:5433/shop?sslmode=require
        postgresql://app:pw@db/shop,                                 jdbc:postgresql://db:5432/shop
        jdbc:postgresql://db:5432/shop?user=app&password=pw,         jdbc:postgresql://db:5432/shop
        postgresql://app:pw@[2001:db8::1]/shop?channel_binding=require, jdbc:postgresql://[2001:db8::1]:5432/shop?channelBinding=require
        postgresql://app:pw@db/shop?target_session_attrs=read-write, jdbc:postgresql://db:5432/shop?targetServerType=primary
        'postgresql://app:pw@a,b:5433/shop',                         'jdbc:postgresql://a:5432,b:5433/shop'
        postgresql://app:pw@db/shop?application_name=x,              jdbc:postgresql://db:5432/shop
        """)
    void shouldTakeTheFormsOfPsqlAndOfJdbc(String text, String expected) {
        DatabaseArgument target = parse(text);
        assertThat(target.url().jdbcUrl()).isEqualTo(expected);
        assertThat(target.url().user()).isEqualTo("app");
        assertThat(target.password()).isEqualTo("pw");
    }

    @Test
    void shouldDecodeTheAccount() {
        DatabaseArgument target = parse("postgresql://a%40b:p%2Fw%3A%40%251+@db/sh%20op");
        assertThat(target.url().user()).isEqualTo("a@b");
        assertThat(target.password()).isEqualTo("p/w:@%1+");
        assertThat(target.url().database()).isEqualTo("sh op");
        assertThat(target.toString()).doesNotContain("p/w");
    }

    @Test
    void shouldTakeUserPasswordAndDatabaseAsPsqlDoes() {
        CliEnvironment psql = new CliEnvironment(Map.of("PGUSER", "env", "PGPASSWORD", "pw"), Path.of("."));
        assertThat(DatabaseArgument.parse("postgresql://db", "", psql).password())
                .isEqualTo("pw");
        assertThat(DatabaseArgument.parse("postgresql://db", "", psql).url().toString())
                .isEqualTo("postgresql://env@db:5432/env");
        assertThat(DatabaseArgument.parse("postgresql://url@db/shop", "flag", psql)
                        .url()
                        .user())
                .isEqualTo("flag");
        assertThat(DatabaseArgument.parse("postgresql://url@db/shop", "", psql)
                        .url()
                        .user())
                .isEqualTo("url");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mysql://app:s3cret@db/shop",
                "postgresql://app:s3cret@db/shop?prepareThreshold=1",
                "postgresql://app:s3cret%@db/shop",
                "postgresql://:s3cret@db/shop",
                "postgresql://app:s3cret@a,,b/shop",
                "postgresql://app:s3cret@db/shop/more",
                "s3cret"
            })
    void shouldRefuseOthersAndNeverRepeatAPassword(String text) {
        assertThatThrownBy(() -> parse(text)).isInstanceOfSatisfying(CommandFailed.class, e -> {
            assertThat(e.exitCode()).isEqualTo(ExitCode.USAGE);
            assertThat(e.getMessage()).startsWith("expected postgresql://").doesNotContain("s3cret");
        });
    }
}
