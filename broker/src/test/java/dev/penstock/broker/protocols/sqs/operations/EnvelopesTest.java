package dev.penstock.broker.protocols.sqs.operations;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.TestNode;
import dev.penstock.replicator.envelope.QueueMessage;
import dev.penstock.replicator.pgoutput.PgOutputMessage;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SendOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Envelopes at both ends: the replicator orders and delays a message by what its consumer then sees. */
class EnvelopesTest extends OnTestNode {

    private static final String PREFIX = "penstock:m:line";

    /** Members that the replicator obeys, before those of each case. */
    private static final String OBEYED = "{\"group\":\"g\",\"delay\":5,\"dedup\":\"d\",";

    private static QueueMessage decided(String content) {
        byte[] bytes = content.getBytes(StandardCharsets.UTF_8);
        return QueueMessage.of(new PgOutputMessage.Logical(true, new Lsn(1), PREFIX, bytes, 0, bytes.length));
    }

    private JsonNode received(String content) throws IOException {
        client.sqs("CreateQueue", TestNode.ADMIN, "{\"QueueName\":\"line.fifo\"}");
        node.groups.message(PREFIX, content);
        String all = "{\"QueueUrl\":\"line.fifo\",\"MessageAttributeNames\":[\"All\"],\"AttributeNames\":[\"All\"]}";
        String response = client.sqs("ReceiveMessage", TestNode.ADMIN, all).text();
        return Json.object(response.getBytes(StandardCharsets.UTF_8)).at("/Messages/0");
    }

    private static String attributes(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> "\"a" + i + "\":{\"DataType\":\"String\",\"StringValue\":\"v\"}")
                .collect(Collectors.joining(",", "\"attributes\":{", "}"));
    }

    static Stream<String> tenAttributesAndATrace() {
        String trace = ",\"AWS.TraceHeader\":{\"DataType\":\"String\",\"StringValue\":\"Root=1\"}}";
        return Stream.of(attributes(10), attributes(10).replaceFirst("}$", trace));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"body\":\"\\u00e4\\/\\\"\\\\\\n😀\\ud83d\\ude00\"}",
                "{ \"body\" : \"ä/\\u0022\\u005c\\u000a😀😀\" , \"group\" : \"g\" }"
            })
    void shouldDeliverTheSameBodyHoweverItIsEscaped(String content) throws IOException {
        JsonNode message = received(content);

        assertThat(message.get("Body").textValue()).isEqualTo("ä/\"\\\n😀😀");
        assertThat(message.get("MD5OfBody").textValue()).isEqualTo("d476315662a32cd4e927231f7f7dd202");
    }

    static Stream<String> elevenAttributes() {
        return Stream.of(attributes(11));
    }

    @ParameterizedTest
    @MethodSource("tenAttributesAndATrace")
    @ValueSource(
            strings = {
                "\"uuid\":null,\"attributes\":null",
                "\"uuid\":\"6F9619FF-8b86-d011-b42d-00c04fc964ff\"",
                "\"attributes\":{}",
                "\"attributes\":{\"é.x-1\":{\"StringValue\":\"\\u00e4\\ud83d\\ude00\\t/\",\"DataType\":\"String.x\"}}",
                "\"attributes\":{\"x\":{\"DataType\":\"Number.int\",\"StringValue\":\" -1.5e3 \"}}",
                "\"attributes\":{\"x\":{\"DataType\":\"Binary\",\"BinaryValue\":\"AP8=\",\"StringValue\":null}}",
                "\"attributes\":{\"x\":{\"DataType\":\"String\",\"StringValue\":\"v\",\"StringListValues\":[{\"a\":1}]}}"
            })
    void shouldObeyAndOpenAnEnvelope(String members) throws IOException {
        String content = OBEYED + members + ",\"body\":\"a \\\"b\\\"\\u0041\"}";
        JsonNode message = received(content);
        SendOptions options = decided(content).options();

        assertThat(message.at("/Body").asText()).isEqualTo("a \"b\"A");
        assertThat(message.at("/MessageAttributes").has("malformed_envelope")).isFalse();
        assertThat(message.at("/Attributes/MessageGroupId").asText()).isEqualTo("g");
        assertThat(message.at("/Attributes/MessageDeduplicationId").asText()).isEqualTo("d");
        assertThat(decided(content).keyHash())
                .isEqualTo(decided("{\"group\":\"g\",\"body\":\"\"}").keyHash());
        assertThat(options.delaySeconds()).isEqualTo(5);
        assertThat(options.hasDeduplication()).isTrue();
    }

    @ParameterizedTest
    @MethodSource("elevenAttributes")
    @ValueSource(
            strings = {
                "\"attributes\":{\"x\":\"plain\"}",
                "\"attributes\":[]",
                "\"attributes\":{\"x\":null}",
                "\"attributes\":{\"x\":{\"DataType\":\"String\"}}",
                "\"attributes\":{\"x\":{\"StringValue\":\"v\"}}",
                "\"attributes\":{\"x\":{\"DataType\":\"String\",\"StringValue\":\"\"}}",
                "\"attributes\":{\"x\":{\"DataType\":\"String\",\"StringValue\":\"\\u0001\"}}",
                "\"attributes\":{\"x\":{\"DataType\":\"String\",\"StringValue\":\"\\ud800\"}}",
                "\"attributes\":{\"x\":{\"DataType\":\"String\",\"BinaryValue\":\"AP8=\"}}",
                "\"attributes\":{\"x\":{\"DataType\":\"Text\",\"StringValue\":\"v\"}}",
                "\"attributes\":{\"x\":{\"DataType\":\"Number\",\"StringValue\":\"one\"}}",
                "\"attributes\":{\"x\":{\"DataType\":\"Binary\",\"BinaryValue\":\"*\"}}",
                "\"attributes\":{\"aws.x\":{\"DataType\":\"String\",\"StringValue\":\"v\"}}",
                "\"attributes\":{\"Amazon.x\":{\"DataType\":\"String\",\"StringValue\":\"v\"}}",
                "\"attributes\":{\"a..b\":{\"DataType\":\"String\",\"StringValue\":\"v\"}}",
                "\"attributes\":{\"a b\":{\"DataType\":\"String\",\"StringValue\":\"v\"}}",
                "\"attributes\":{\"\":{\"DataType\":\"String\",\"StringValue\":\"v\"}}",
                "\"attributes\":{\"x\":{\"DataType\":\"String\",\"DataType\":\"String\",\"StringValue\":\"v\"}}",
                "\"attributes\":{\"x\":{\"DataType\":\"String\",\"StringValue\":\"v\"},"
                        + "\"\\u0078\":{\"DataType\":\"String\",\"StringValue\":\"v\"}}",
                "\"attributes\":{\"x\":{\"DataType\":\"String\",\"StringValue\":\"v\",\"y\":{\"z\":1,\"z\":1}}}",
                "\"attributes\":null,\"attributes\":null",
                "\"group\":\"h\"",
                "\"delay\":5",
                "\"more\":1",
                "\"uuid\":\"6f9619ff-8b86-d011-b42d-00c04fc964fg\"",
                "\"uuid\":\"6f9619ff-8b86-d011-b42d-00c04fc964f\uff11\"",
                "\"uuid\":\"6f9619ff08b86-d011-b42d-00c04fc964ff\"",
                "\"uuid\":\"1\""
            })
    void shouldDeliverAMalformedEnvelopeAsItIsInTheDefaultGroup(String members) throws IOException {
        String content = OBEYED + members + ",\"body\":\"b\"}";
        JsonNode message = received(content);

        assertThat(message.at("/Body").asText()).isEqualTo(content);
        assertThat(message.at("/MessageAttributes/malformed_envelope/StringValue")
                        .asText())
                .startsWith("expected ");
        assertThat(message.at("/Attributes/MessageGroupId").asText()).isEqualTo("default");
        assertThat(decided(content))
                .usingRecursiveComparison()
                .ignoringFields("marks")
                .isEqualTo(decided("no envelope"));
        assertThat(decided(content).marks()).containsOnlyKeys("malformed_envelope");
    }
}
