package dev.penstock.replicator.postgres.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.sql.SQLException;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class PasswordHintTest {

    static Stream<Arguments> passwords() {
        return Stream.of(
                arguments("hunter2 ", "ends with a space"),
                arguments("\thunter2", "ends with a space"),
                arguments("hunter2\n", "a line end"),
                arguments("hunter2\u00a0", "invisible"),
                arguments("\ufeffhunter2", "invisible"),
                arguments("# production\nhunter2", "several lines"),
                arguments("\"hunter2\"", "in quotes"),
                arguments("db:5432:shop:penstock:hunter2", ".pgpass"),
                arguments("PGPASSWORD=hunter2", ".env"),
                arguments("hunter2 is fine", "role 'reader': correct the password"));
    }

    @ParameterizedTest
    @MethodSource("passwords")
    void shouldSayWhatIsOddAboutARefusedPasswordWithoutShowingIt(String password, String hint) {
        PgSettings settings = new PgSettings("jdbc:postgresql://db/shop", "reader", () -> password, "a", "s", "p", 1);

        assertThat(SqlFaults.of(new SQLException("refused", "28P01"), settings, "connecting"))
                .hasMessageContaining(hint)
                .hasMessageNotContaining("hunter2");
    }
}
