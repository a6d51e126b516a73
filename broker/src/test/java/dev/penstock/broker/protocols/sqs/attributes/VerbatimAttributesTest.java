package dev.penstock.broker.protocols.sqs.attributes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import java.io.IOException;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Attributes that a queue stores as they were set. */
class VerbatimAttributesTest extends OnTestNode {

    private static final String GROUPS = "messageGroup";

    private static SortedMap<String, String> change(Map<String, String> stored, String... wanted) {
        Map<String, String> all = new TreeMap<>(Map.of("VisibilityTimeout", "1"));
        for (int i = 0; i < wanted.length; i += 2) {
            all.put(wanted[i], wanted[i + 1]);
        }
        SortedMap<String, String> change = VerbatimAttributes.takeFrom(all, true, stored);
        assertThat(all).as("what is left to others").containsOnlyKeys("VisibilityTimeout");
        return change;
    }

    @Test
    void shouldStoreWhatIsNotTheDefaultAndNotThereYet() {
        assertThat(change(Map.of(), "SqsManagedSseEnabled", "false", "DeduplicationScope", "queue", "Policy", ""))
                .isEmpty();
        assertThat(change(
                        Map.of("Policy", "{\"Statement\":{\"Effect\":\"Deny\"}}"),
                        "Policy",
                        "{ \"Statement\" : { \"Effect\" : \"Deny\" } }"))
                .isEmpty();
        assertThat(change(Map.of("KmsMasterKeyId", "a"), "KmsMasterKeyId", "")).isEqualTo(Map.of("KmsMasterKeyId", ""));
    }

    /** A queue has one kind of encryption, as in AWS. */
    @Test
    void shouldHaveOneKindOfEncryption() {
        assertThat(change(Map.of("SqsManagedSseEnabled", "true"), "KmsMasterKeyId", "a"))
                .isEqualTo(Map.of("KmsMasterKeyId", "a", "SqsManagedSseEnabled", ""));
        assertThat(change(Map.of("KmsMasterKeyId", "a"), "SqsManagedSseEnabled", "true"))
                .isEqualTo(Map.of("KmsMasterKeyId", "", "SqsManagedSseEnabled", "true"));
        assertThatThrownBy(() -> change(Map.of(), "KmsMasterKeyId", "a", "SqsManagedSseEnabled", "true"))
                .hasMessageContaining("one type of server-side encryption");
    }

    @Test
    void shouldLimitThroughputByGroupOnlyWhereDeduplicationIsByGroup() {
        assertThat(change(Map.of("DeduplicationScope", GROUPS), "FifoThroughputLimit", "perMessageGroupId"))
                .hasSize(1);
        assertThat(change(Map.of(), "DeduplicationScope", GROUPS)).hasSize(1);
        Map<String, String> both = Map.of("DeduplicationScope", GROUPS, "FifoThroughputLimit", "perMessageGroupId");
        for (Map<String, String> stored : java.util.List.of(both, Map.<String, String>of())) {
            assertThatThrownBy(() ->
                            change(stored, "DeduplicationScope", "queue", "FifoThroughputLimit", "perMessageGroupId"))
                    .hasMessage(
                            "Invalid value for the parameter FifoThroughputLimit. Reason: To set FifoThroughputLimit"
                                    + " to perMessageGroupId, the DeduplicationScope must be messageGroup.");
        }
        assertThatThrownBy(() -> change(both, "DeduplicationScope", "queue"))
                .hasMessageContaining("must be messageGroup");
    }

    private RawClient.RawResponse create(String name, String attribute, String value) throws IOException {
        return client.sqs(
                "CreateQueue",
                TestNode.ADMIN,
                "{\"QueueName\":\"" + name + "\",\"Attributes\":{\"" + attribute + "\":\"" + value.replace("\"", "\\\"")
                        + "\"}}");
    }

    private String all(String queue) throws IOException {
        return client.sqs(
                        "GetQueueAttributes",
                        TestNode.ADMIN,
                        "{\"QueueUrl\":\"" + queue + "\",\"AttributeNames\":[\"All\"]}")
                .text();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "SqsManagedSseEnabled | 1 | InvalidAttributeValue | parameter SqsManagedSseEnabled.",
                "KmsMasterKeyId | alias/aws/sqs | InvalidAttributeValue | cannot encrypt a queue",
                "KmsDataKeyReusePeriodSeconds | 59 | InvalidAttributeValue | KmsDataKeyReusePeriodSeconds.",
                "KmsDataKeyReusePeriodSeconds | 86401 | InvalidAttributeValue | KmsDataKeyReusePeriodSeconds.",
                "DeduplicationScope | queue | InvalidAttributeName | only when FifoQueue is set to true.",
                "FifoThroughputLimit | perQueue | InvalidAttributeName | only when FifoQueue is set to true.",
                "Policy | x | InvalidAttributeValue | Invalid value for the parameter Policy.",
                "Policy | [] | InvalidAttributeValue | Invalid value for the parameter Policy.",
                "Policy | {\"Statement\":[]} | InvalidAttributeValue | Invalid value for the parameter Policy.",
                "Policy | {\"Statement\":[{\"Effect\":\"x\"}]} | InvalidAttributeValue | Invalid value for the parameter Policy.",
                "RedriveAllowPolicy | x | InvalidAttributeValue | in an unsupported format.",
                "RedriveAllowPolicy | {} | InvalidAttributeValue | in an unsupported format.",
                "RedriveAllowPolicy | {\"redrivePermission\":\"allowAll\",\"x\":1} | InvalidAttributeValue | in an unsupported format.",
                "RedriveAllowPolicy | {\"redrivePermission\":\"byQueue\",\"sourceQueueArns\":\"a\"} | InvalidAttributeValue | in an unsupported format.",
                "RedriveAllowPolicy | {\"redrivePermission\":\"byQueue\"} | InvalidParameterValue | one or more sourceQueueArns values.",
                "RedriveAllowPolicy | {\"redrivePermission\":\"denyAll\",\"sourceQueueArns\":[]} | InvalidParameterValue | must set redrivePermission to byQueue.",
                "RedriveAllowPolicy | {\"redrivePermission\":\"byQueue\",\"sourceQueueArns\":[\"1\",\"2\",\"3\",\"4\",\"5\",\"6\",\"7\",\"8\",\"9\",\"10\",\"11\"]} | InvalidParameterValue | you can specify is 10."
            })
    void shouldRefuseInAwsWords(String name, String value, String code, String message) throws IOException {
        RawClient.RawResponse response = create("new", name, value);

        assertThat(response.status()).isEqualTo(400);
        assertThat(response.header("x-amzn-query-error")).isEqualTo(code + ";Sender");
        assertThat(response.text()).contains(message);
        assertThat(all("new")).contains("QueueDoesNotExist");
    }

    @Test
    void shouldRefuseATextThatIsTooLong() throws IOException {
        String policy = "%-8192s".formatted("{\"Statement\":{\"Effect\":\"Deny\"}}");

        assertThat(create("new", "Policy", policy + " ").text()).contains("at most 8192 characters");
        assertThat(create("new", "Policy", policy).status()).isEqualTo(200);
    }

    @Test
    void shouldBeTheSameQueueOnlyWithTheSameAttributes() throws IOException {
        String policy = "{\"redrivePermission\":\"denyAll\"}";
        assertThat(create("dead", "RedriveAllowPolicy", policy).status()).isEqualTo(200);

        assertThat(create("dead", "RedriveAllowPolicy", policy).status()).isEqualTo(200);
        assertThat(create("dead", "RedriveAllowPolicy", "{\"redrivePermission\":\"allowAll\"}")
                        .text())
                .contains("a different value for attribute RedriveAllowPolicy");
        assertThat(all("dead")).contains("\"RedriveAllowPolicy\":\"{\\\"redrivePermission\\\":\\\"denyAll\\\"}\"");
    }

    /** The policy applies to SQS and to the native API. */
    @Test
    void shouldKeepOthersFromADeadLetterQueueThatDoesNotAllowThem() throws IOException {
        String arn = "arn:aws:sqs:eu-west-1:123456789012:";
        create(
                "dead",
                "RedriveAllowPolicy",
                "{\"redrivePermission\":\"byQueue\",\"sourceQueueArns\":[\"" + arn + "jobs\"]}");
        String redrive = "{\"deadLetterTargetArn\":\"" + arn + "dead\",\"maxReceiveCount\":3}";

        assertThat(create("jobs", "RedrivePolicy", redrive).status()).isEqualTo(200);
        assertThat(create("others", "RedrivePolicy", redrive).text())
                .contains("The value for the dead-letter queue's RedriveAllowPolicy attribute prevents you");
        String group = "{\"name\":\"changes\",\"dead_letter_group\":\"dead\"}";
        assertThat(client.call("POST", "/v1/groups", TestNode.ADMIN, group).text())
                .contains("the RedriveAllowPolicy of 'dead' does not allow 'changes'");
        client.call("POST", "/v1/groups", TestNode.ADMIN, "{\"name\":\"changes\"}");
        assertThat(client.call("PATCH", "/v1/groups/changes", TestNode.ADMIN, "{\"dead_letter_group\":\"dead\"}")
                        .status())
                .isEqualTo(400);
        assertThat(client.call("GET", "/v1/groups/dead", TestNode.ADMIN, "").text())
                .contains("\"queue_attributes\":{\"RedriveAllowPolicy\":");
    }
}
