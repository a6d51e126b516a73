package dev.penstock.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunMeterTest {
    @ParameterizedTest
    @CsvSource({
        "/jdk/bin/java -Xmx512m -jar /p/penstock.jar start --config a.yaml, NODE",
        "/jdk/bin/java -jar /p/penstock.jar groups list, COMMAND",
        "/jdk/bin/java -jar /p/surefirebooter-1.jar, TESTS",
        "/bin/sh -c cd /p && java -jar /p/surefirebooter-1.jar, OTHER",
        "/pg/bin/postgres -D /data -p 5432, POSTGRES",
        "postgres: walsender reader 127.0.0.1 START_REPLICATION, OTHER",
        "/usr/bin/node --test, NODE_JS"
    })
    void shouldCountEachNodeAndServerOnce(String commandLine, RunMeter.Kind kind) {
        assertThat(RunMeter.Kind.of(commandLine)).isEqualTo(kind);
    }
}
