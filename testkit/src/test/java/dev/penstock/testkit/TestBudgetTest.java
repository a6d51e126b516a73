package dev.penstock.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.testkit.TestTimes.Row;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Holds the committed table within its limits. If one is reached, make a test cheaper or delete one. */
class TestBudgetTest {
    private static final int MAX_CORE_SECONDS = 720;
    private static final int MAX_SHARDS = 14;

    private final TestTimes times;
    private final List<Row> core;

    TestBudgetTest() throws IOException {
        times = TestTimes.parse(Files.readString(Checkout.resolve(TestTimes.FILE.toString())));
        core = times.rows().stream()
                .filter(row -> row.group().equals(TestTimes.CORE))
                .toList();
    }

    @Test
    void shouldKeepTheCoreSmall() {
        assertThat(TestTimes.seconds(core)).isLessThanOrEqualTo(MAX_CORE_SECONDS);
    }

    @Test
    void shouldRunEachTestWithinTwoWeeks() {
        assertThat(new TestPlan(times).shards().size()).isLessThanOrEqualTo(MAX_SHARDS);
    }

    @Test
    void shouldHaveEachPartOnce() {
        assertThat(times.rows()).extracting(Row::part).doesNotHaveDuplicates();
    }

    @Test
    void shouldHaveAProofOfEachPromiseInTheCore() throws IOException {
        String page = Files.readString(Checkout.resolve("docs/internals/promises.md"));
        List<String> promises = Pattern.compile("(?m)^[0-9]+\\. .*(\\n +- .*)+")
                .matcher(page)
                .results()
                .map(promise -> promise.group())
                .toList();
        String[] links = core.stream()
                .map(row -> row.part().name().replace('.', '/') + ".java")
                .toArray(String[]::new);

        assertThat(promises)
                .isNotEmpty()
                .allSatisfy(promise -> assertThat(promise).containsAnyOf(links));
    }
}
