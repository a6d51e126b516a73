package dev.penstock.broker.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RepeatedCommandTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            groups create a --action=delete --action insert --yes | `penstock groups create a --yes --action insert,update`
            groups create a --token id.secret                     | repeat the command with `--action insert,update`
            webhooks add a https://hook.invalid/secret            | repeat the command with `--action insert,update`
            """)
    void shouldRepeatOnlyACommandWithoutSecrets(String command, String advised) {
        assertThat(new RepeatedCommand(List.of(command.split(" "))).in("Do this: `--action insert,update`"))
                .isEqualTo("Do this: " + advised);
    }
}
