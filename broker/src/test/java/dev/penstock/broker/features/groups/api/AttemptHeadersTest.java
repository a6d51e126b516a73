package dev.penstock.broker.features.groups.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.broker.engine.delivery.Attempt;
import dev.penstock.broker.http.Headers;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AttemptHeadersTest {

    private static Headers headers(String name, String value, String otherName, String otherValue) {
        return new Headers(List.of(new Headers.Header(name, value), new Headers.Header(otherName, otherValue)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            amz-sdk-invocation-id | amz-sdk-request | ttl=20270108T120000Z; attempt=3; max=5 | 3
            Amz-Sdk-Invocation-Id | Amz-Sdk-Request | attempt=1                              | 1
            amz-sdk-invocation-id | amz-sdk-retry   | 0/0/500                                | 1
            aws-sdk-invocation-id | aws-sdk-retry   | 0/0                                    | 1
            aws-sdk-invocation-id | aws-sdk-retry   | 2/120                                  | 3
            """)
    void shouldReadWhatTheSdksOfAwsSend(String idField, String countField, String count, int number) {
        assertThat(AttemptHeaders.ofAwsSdk(headers(idField, "4f0a", countField, count)))
                .contains(new Attempt("4f0a", number));
    }

    @ParameterizedTest
    @CsvSource({"a b, 1, Id", "'', 1, Id", "a, 0, Number", "a, two, Number", "a, 99999999999, Number"})
    void shouldNameTheFieldThatIsMalformed(String id, String number, String field) {
        Headers given = headers("Penstock-Attempt-Id", id, "Penstock-Attempt-Number", number);

        assertThatThrownBy(() -> AttemptHeaders.ours(given)).hasMessageEndingWith("Penstock-Attempt-" + field);
    }
}
