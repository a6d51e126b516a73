package dev.penstock.broker.protocols.sqs.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.storage.model.GroupConfig;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** AddPermission and RemovePermission, with what AWS makes of the attribute Policy. */
class QueuePermissionsTest extends OnTestNode {

    private static final String ARN = "arn:aws:sqs:us-east-1:000000000000:orders";

    @BeforeEach
    void haveGroups() {
        node.groups.with("orders", GroupConfig.Ordering.NONE);
    }

    private RawClient.RawResponse call(String operation, String members) throws IOException {
        return client.sqs(operation, TestNode.ADMIN, "{\"QueueUrl\":\"orders\"," + members + "}");
    }

    private int add(String label, String accounts, String actions) throws IOException {
        return call(
                        "AddPermission",
                        "\"Label\":\"" + label + "\",\"AWSAccountIds\":[" + accounts + "],\"Actions\":[" + actions
                                + "]")
                .status();
    }

    private String policy() throws IOException {
        return call("GetQueueAttributes", "\"AttributeNames\":[\"Policy\"]")
                .text()
                .replace("\\\"", "\"");
    }

    private static String statement(String label, String account, String action) {
        return "{\"Sid\":\"" + label + "\",\"Effect\":\"Allow\",\"Principal\":{\"AWS\":" + account + "},\"Action\":"
                + action + ",\"Resource\":\"" + ARN + "\"}";
    }

    @Test
    void shouldWriteStatementsAndTakeThemAway() throws IOException {
        assertThat(add("one", "\"111111111111\"", "\"SendMessage\"")).isEqualTo(200);
        assertThat(add("two", "\"111111111111\",\"222222222222\"", "\"SendMessage\",\"*\""))
                .isEqualTo(200);

        String one = statement("one", "\"arn:aws:iam::111111111111:root\"", "\"SQS:SendMessage\"");
        String two = statement(
                "two",
                "[\"arn:aws:iam::111111111111:root\",\"arn:aws:iam::222222222222:root\"]",
                "[\"SQS:SendMessage\",\"SQS:*\"]");
        String head = "{\"Version\":\"2008-10-17\",\"Id\":\"" + ARN + "/SQSDefaultPolicy\",\"Statement\":[";
        assertThat(policy()).contains(head + one + "," + two + "]}");
        assertThat(call("RemovePermission", "\"Label\":\"one\"").text()).isEqualTo("{}");
        assertThat(policy()).contains(head + two + "]}");
        assertThat(call("RemovePermission", "\"Label\":\"two\"").text()).isEqualTo("{}");
        assertThat(policy()).isEqualTo("{}");
    }

    @Test
    void shouldKeepAPolicyOfOneStatement() throws IOException {
        String own = "{\"Version\":\"2012-10-17\",\"Statement\":{\"Effect\":\"Deny\",\"Principal\":\"*\"}}";
        call("SetQueueAttributes", "\"Attributes\":{\"Policy\":\"" + own.replace("\"", "\\\"") + "\"}");

        add("one", "\"111111111111\"", "\"SendMessage\"");

        assertThat(policy())
                .contains(
                        "{\"Version\":\"2012-10-17\",\"Statement\":[{\"Effect\":\"Deny\",\"Principal\":\"*\"},{\"Sid\":");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "AddPermission | 'Label':'there','AWSAccountIds':['111111111111'],'Actions':['*'] | 400 | Value there for parameter Label is invalid. Reason: Already exists.",
                "AddPermission | 'Label':'new','AWSAccountIds':['1'],'Actions':['*'] | 400 | Value [1] for parameter PrincipalId is invalid. Reason: Unable to verify.",
                "AddPermission | 'Label':'new','AWSAccountIds':['111111111111'] | 400 | must contain the parameter Actions.",
                "AddPermission | 'Label':'new','AWSAccountIds':['111111111111'],'Actions':['DeleteQueue'] | 400 | Value SQS:DeleteQueue for parameter ActionName is invalid.",
                "AddPermission | 'Label':'new','AWSAccountIds':['111111111111'],'Actions':['*','*','*','*','*','*','*','*'] | 403 | 8 Actions were found, maximum allowed is 7.",
                "AddPermission | 'AWSAccountIds':['111111111111'],'Actions':['*'] | 400 | must contain the parameter Label.",
                "RemovePermission | 'Label':'new' | 400 | Value new for parameter Label is invalid. Reason: can't find label."
            },
            quoteCharacter = '`')
    void shouldRefuseInAwsWords(String operation, String members, int status, String message) throws IOException {
        add("there", "\"111111111111\"", "\"SendMessage\"");
        String before = policy();

        RawClient.RawResponse response = call(operation, members.replace('\'', '"'));

        assertThat(response.status()).isEqualTo(status);
        assertThat(response.text()).contains(message);
        assertThat(policy()).isEqualTo(before);
        assertThat(client.sqs(operation, TestNode.ADMIN, "{\"QueueUrl\":\"no\"}")
                        .text())
                .contains("QueueDoesNotExist");
    }
}
