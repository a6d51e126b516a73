package dev.penstock.broker.http.route;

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

/** What each protocol says about a wrong name. The key OTHERS consumes {@code y*} and {@code *y}, and CONSUMES-X only {@code x}. */
class WrongNamesTest extends OnTestNode {

    @BeforeEach
    void haveGroups() {
        node.groups
                .with("yields", GroupConfig.Ordering.KEY)
                .with("invoices", GroupConfig.Ordering.NONE)
                .with("x", GroupConfig.Ordering.NONE);
    }

    private static String bearer(String key) {
        return "Bearer " + key + "." + TestNode.SECRET;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            OTHERS     | GetQueueUrl    | yield.fifo      | 400 | The specified queue does not exist. Did you mean 'yields.fifo'?
            SENDER     | GetQueueUrl    | Invoices.fifo   | 400 | The specified queue does not exist. Did you mean 'invoices'?
            ADMIN      | GetQueueUrl    | x.standard      | 400 | The specified queue does not exist. Did you mean 'x'?
            CONSUMER   | ReceiveMessage | invoice         | 400 | The specified queue does not exist. Did you mean 'invoices'?
            OTHERS     | GetQueueUrl    | invoicey        | 400 | The specified queue does not exist.
            CONSUMES-X | GetQueueUrl    | X               | 403 | the key 'CONSUMES-X' lacks the scope consume:X or send:X; did you mean 'x'?
            CONSUMES-X | GetQueueUrl    | invoice         | 403 | the key 'CONSUMES-X' lacks the scope consume:invoice or send:invoice
            OTHERS     | CreateQueue    | yield.fifo      | 403 | the queue 'yield.fifo' does not exist, and the key 'OTHERS' lacks the scope admin to create it; did you mean 'yields.fifo'?
            OTHERS     | CreateQueue    | invoicey        | 403 | the queue 'invoicey' does not exist, and the key 'OTHERS' lacks the scope admin to create it
            OTHERS     | CreateQueue    | yields          | 403 | the key 'OTHERS' lacks the scope admin
            OTHERS     | CreateQueue    | yields.fifo     | 403 | the key 'OTHERS' lacks the scope admin
            OTHERS     | CreateQueue    | invoices        | 403 | the key 'OTHERS' lacks the scope admin
            OTHERS     | CreateQueue    | invoice         | 403 | the key 'OTHERS' lacks the scope admin
            """)
    void shouldNameOnlyAQueueThatTheKeyMayList(String key, String operation, String queue, int status, String message)
            throws IOException {
        String member = operation.equals("ReceiveMessage") ? "QueueUrl" : "QueueName";

        RawClient.RawResponse response = client.sqs(operation, bearer(key), "{\"" + member + "\":\"" + queue + "\"}");

        assertThat(response.status()).isEqualTo(status);
        assertThat(response.header("x-amzn-query-error"))
                .isEqualTo(status == 403 ? "AccessDenied;Sender" : "AWS.SimpleQueueService.NonExistentQueue;Sender");
        assertThat(response.text()).contains("\"message\":\"" + message + "\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            OTHERS     | POST | /v1/groups/yields.fifo/receive          | 404 | there is no 'yields.fifo'; did you mean 'yields'?
            VIEWER     | GET  | /v1/groups/invoice                      | 404 | there is no 'invoice'; did you mean 'invoices'?
            ADMIN      | GET  | /v1/stats?group=Invoices                | 404 | there is no 'Invoices'; did you mean 'invoices'?
            OTHERS     | GET  | /v1/groups/invoicey                     | 404 | there is no 'invoicey'
            CONSUMES-X | POST | /v1/groups/X/receive                    | 403 | lacks the scope consume:X; did you mean 'x'?
            CONSUMES-X | POST | /v1/groups/invoice/receive              | 403 | lacks the scope consume:invoice
            CONSUMER   | POST | /api/sequin_streams/invoice/receive     | 404 | the provided ID or name; did you mean 'invoices'?
            OTHERS     | POST | /api/sequin_streams/invoicey/receive    | 404 | the provided ID or name
            """)
    void shouldNameOnlyAGroupThatTheKeyMayList(String key, String method, String target, int status, String end)
            throws IOException {
        RawClient.RawResponse response = client.call(method, target, bearer(key), method.equals("GET") ? "" : "{}");

        assertThat(response.status()).isEqualTo(status);
        assertThat(response.text()).contains(end + "\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            CONSUMER   | SendMessage      | invoices    | AccessDenied         | nothing else can be sent to it.*delete_on_rejection to false
            OTHERS     | SendMessageBatch | yields.fifo | AccessDenied         | nothing else can be sent to it.*max_retries to 0
            SENDER     | SendMessage      | invoices    | UnsupportedOperation | nothing else can be sent to it.*max_retries to 0
            CONSUMER   | SendMessage      | jobs        | AccessDenied         | lacks the scope send"
            CONSUMES-X | SendMessage      | invoices    | AccessDenied         | lacks the scope send"
            SENDER     | SendMessage      | job         | NonExistentQueue     | Did you mean 'jobs'
            """)
    void shouldSayThatAQueueOfChangesTakesNoSend(
            String key, String operation, String queue, String code, String message) throws IOException {
        client.sqs("CreateQueue", TestNode.ADMIN, "{\"QueueName\":\"jobs\"}");

        RawClient.RawResponse response =
                client.sqs(operation, bearer(key), "{\"QueueUrl\":\"" + queue + "\",\"MessageBody\":\"again\"}");

        assertThat(response.header("x-amzn-query-error")).endsWith(code + ";Sender");
        assertThat(response.text()).containsPattern(message);
    }

    @Test
    void shouldNameTheQueueInTheQueryProtocol() throws IOException {
        assertThat(client.call("GET", "/?Action=GetQueueUrl&QueueName=yield.fifo", TestNode.CONSUMER, "")
                        .text())
                .containsPattern("does not exist for this wsdl version. Did you mean .+yields.fifo");
        assertThat(client.call("GET", "/?Action=CreateQueue&QueueName=yield.fifo", TestNode.CONSUMER, "")
                        .text())
                .containsPattern("does not exist, and .* did you mean .+yields.fifo");
    }

    @Test
    void shouldNameTheQueueThroughAFollower() throws IOException {
        try (TestNode follower = TestNode.start("n2", node.groups);
                RawClient there = follower.connect()) {
            node.leader.leads("n1");
            follower.leader.follows("n1");
            follower.peers.put("n1", node.uri());

            assertThat(there.sqs("GetQueueUrl", TestNode.CONSUMER, "{\"QueueName\":\"yield.fifo\"}")
                            .text())
                    .contains("Did you mean 'yields.fifo'?");
            assertThat(there.sqs("CreateQueue", TestNode.CONSUMER, "{\"QueueName\":\"yield.fifo\"}")
                            .text())
                    .contains("does not exist", "did you mean 'yields.fifo'?");
        }
    }
}
