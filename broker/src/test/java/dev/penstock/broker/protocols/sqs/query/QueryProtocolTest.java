package dev.penstock.broker.protocols.sqs.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.features.groups.ServedGroups;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.broker.protocols.sqs.MessageAttributes;
import dev.penstock.replicator.envelope.MessageAttribute;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.GroupConfig;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Document;
import org.xml.sax.SAXException;

/** The Query protocol with raw requests, as SDKs of before 2024 and hand-written clients send them. */
class QueryProtocolTest extends OnTestNode {

    private static final String FORM = "application/x-www-form-urlencoded; charset=utf-8";
    private static final String QUEUE = "/000000000000/orders";
    private static final String BEGIN = "<?xml version=\"1.0\"?>\n";
    private static final String XMLNS = " xmlns=\"http://queue.amazonaws.com/doc/2012-11-05/\">";

    @BeforeEach
    void haveGroups() {
        node.groups.with("orders", GroupConfig.Ordering.NONE).with("keyed", GroupConfig.Ordering.KEY);
    }

    private RawClient.RawResponse post(String path, String form) throws IOException {
        return post(path, form, TestNode.CONSUMER);
    }

    private RawClient.RawResponse post(String path, String form, String authorization) throws IOException {
        return client.send(RawClient.request("POST", path, authorization, form)
                        .replace("Content-Length:", "Content-Type: " + FORM + "\r\nContent-Length:"))
                .response();
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    /** The response without its request id; it must be a well-formed document. */
    private static String xml(RawClient.RawResponse response) {
        assertThat(response.header("content-type")).isEqualTo("text/xml");
        assertThat(response.header("x-amzn-requestid")).matches("[0-9a-f-]{36}");
        parse(response.body());
        assertThat(response.text()).contains("<RequestId>" + response.header("x-amzn-requestid") + "</RequestId>");
        return response.text().replaceAll("<RequestId>[^<]*</RequestId>", "");
    }

    private static Document parse(byte[] xml) {
        try {
            return DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(new ByteArrayInputStream(xml));
        } catch (ParserConfigurationException | SAXException | IOException e) {
            throw new AssertionError("expected well-formed XML, but got " + new String(xml, StandardCharsets.UTF_8), e);
        }
    }

    private static String element(Document document, String name) {
        return document.getElementsByTagName(name).item(0).getTextContent();
    }

    private static void assertError(RawClient.RawResponse response, int status, String code, String message) {
        assertThat(xml(response))
                .isEqualTo(BEGIN + "<ErrorResponse" + XMLNS + "<Error><Type>Sender</Type><Code>" + code
                        + "</Code><Message>" + message + "</Message><Detail/></Error></ErrorResponse>\n");
        assertThat(response.status()).isEqualTo(status);
        assertThat(response.headers()).doesNotContainKey("x-amzn-query-error");
    }

    private static String result(String operation, String inner) {
        return BEGIN + "<" + operation + "Response" + XMLNS + "<" + operation + "Result>" + inner + "</" + operation
                + "Result><ResponseMetadata></ResponseMetadata></" + operation + "Response>\n";
    }

    @Test
    void shouldMakeQueuesAndSendToThem() throws IOException {
        String admin = TestNode.ADMIN;
        assertThat(xml(post(
                        "/",
                        "Action=CreateQueue&QueueName=line.fifo&Attribute.1.Name=FifoQueue&Attribute.1.Value=true",
                        admin)))
                .isEqualTo(result("CreateQueue", "<QueueUrl>http://node:7800/000000000000/line.fifo</QueueUrl>"));
        String sent = xml(post(
                "/000000000000/line.fifo",
                "Action=SendMessage&MessageBody=" + encoded("a <b> & \"ä\"\r\n")
                        + "&MessageGroupId=g&MessageDeduplicationId=d"
                        + "&MessageAttribute.1.Name=Foo&MessageAttribute.1.Value.DataType=String"
                        + "&MessageAttribute.1.Value.StringValue=Bar"
                        + "&MessageSystemAttribute.1.Name=AWSTraceHeader&MessageSystemAttribute.1.Value.DataType=String"
                        + "&MessageSystemAttribute.1.Value.StringValue=Root%3D1",
                admin));
        assertThat(sent)
                .contains("<SendMessageResult><MessageId>", "<SequenceNumber>00000000000000000000</SequenceNumber>")
                .contains("<MD5OfMessageAttributes>ae7155c6026991b6d54b11589678bf9c</MD5OfMessageAttributes>")
                .contains("<MD5OfMessageSystemAttributes>");

        String batch = xml(post(
                "/000000000000/line.fifo",
                "Action=SendMessageBatch&SendMessageBatchRequestEntry.1.Id=a&SendMessageBatchRequestEntry.1.MessageBody=x"
                        + "&SendMessageBatchRequestEntry.1.MessageGroupId=g"
                        + "&SendMessageBatchRequestEntry.1.MessageDeduplicationId=e"
                        + "&SendMessageBatchRequestEntry.1.MessageAttribute.1.Name=bin"
                        + "&SendMessageBatchRequestEntry.1.MessageAttribute.1.Value.DataType=Binary"
                        + "&SendMessageBatchRequestEntry.1.MessageAttribute.1.Value.BinaryValue=" + encoded("AP8=")
                        + "&SendMessageBatchRequestEntry.2.Id=b&SendMessageBatchRequestEntry.2.MessageGroupId=g"
                        + "&SendMessageBatchRequestEntry.2.MessageDeduplicationId=f",
                admin));
        assertThat(batch)
                .contains("<SendMessageBatchResultEntry><Id>a</Id><MessageId>")
                .contains(
                        "<BatchResultErrorEntry><Id>b</Id><SenderFault>true</SenderFault><Code>MissingParameter</Code>");
        assertThat(xml(post(
                        "/000000000000/line.fifo",
                        "Action=SendMessage&MessageBody=x&MessageGroupId=g&MessageDeduplicationId=l"
                                + "&MessageAttribute.1.Name=a&MessageAttribute.1.Value.DataType=String"
                                + "&MessageAttribute.1.Value.StringValue=v&MessageAttribute.1.Value.StringListValue.1=v",
                        admin)))
                .contains("<Code>AWS.SimpleQueueService.UnsupportedOperation</Code>");

        String received = xml(post(
                "/000000000000/line.fifo",
                "Action=ReceiveMessage&MaxNumberOfMessages=10&AttributeName.1=All&MessageAttributeName.1=All",
                admin));
        assertThat(received)
                .contains("<Body>a &lt;b&gt; &amp; &quot;ä&quot;&#xD;\n</Body>")
                .contains("<Name>MessageGroupId</Name><Value>g</Value>")
                .contains("<Name>AWSTraceHeader</Name><Value>Root=1</Value>")
                .contains(
                        "<MessageAttribute><Name>bin</Name><Value><BinaryValue>AP8=</BinaryValue><DataType>Binary</DataType>");
    }

    private static String nothing(String operation) {
        return BEGIN + "<" + operation + "Response" + XMLNS + "<ResponseMetadata></ResponseMetadata></" + operation
                + "Response>\n";
    }

    @Test
    void shouldFindAndListQueues() throws IOException {
        assertThat(xml(post("/", "Action=GetQueueUrl&QueueName=orders&Version=2012-11-05")))
                .isEqualTo(result("GetQueueUrl", "<QueueUrl>http://node:7800/000000000000/orders</QueueUrl>"));
        assertThat(xml(post("/", "Action=ListQueues&QueueNamePrefix=o&MaxResults=5")))
                .isEqualTo(result("ListQueues", "<QueueUrl>http://node:7800/000000000000/orders</QueueUrl>"));
        assertThat(xml(post("/", "Action=ListQueues&QueueNamePrefix=none"))).isEqualTo(result("ListQueues", ""));
    }

    @Test
    void shouldReceiveAndDeleteOnTheQueuesOwnPath() throws IOException, NoSuchAlgorithmException {
        node.groups.insert(1);

        RawClient.RawResponse received = post(
                QUEUE,
                "Action=ReceiveMessage&AttributeName.1=SentTimestamp&AttributeName.2=ApproximateReceiveCount"
                        + "&MessageAttributeName.1=action&MaxNumberOfMessages=10&VisibilityTimeout=30");

        assertThat(received.status()).isEqualTo(200);
        String xml = xml(received);
        String receipt = node.groups.receipt("orders", 0);
        assertThat(xml)
                .startsWith(BEGIN + "<ReceiveMessageResponse" + XMLNS + "<ReceiveMessageResult><Message><MessageId>"
                        + "018bcfe5-6800-0001-0000-000000000000</MessageId><ReceiptHandle>" + receipt
                        + "</ReceiptHandle>"
                        + "<MD5OfBody>")
                .contains("<Attribute><Name>ApproximateReceiveCount</Name><Value>1</Value></Attribute>"
                        + "<Attribute><Name>SentTimestamp</Name><Value>1700000000000</Value></Attribute>")
                .contains("<MessageAttribute><Name>action</Name><Value><StringValue>insert</StringValue>"
                        + "<DataType>String</DataType></Value></MessageAttribute>");
        Document document = parse(received.body());
        byte[] body = element(document, "Body").getBytes(StandardCharsets.UTF_8);
        assertThat(element(document, "MD5OfBody"))
                .isEqualTo(HexFormat.of()
                        .formatHex(MessageDigest.getInstance("MD5").digest(body)));
        assertThat(xml(post(QUEUE, "Action=DeleteMessage&ReceiptHandle=" + receipt)))
                .isEqualTo(nothing("DeleteMessage"));
        assertThat(node.groups.unsettled("orders")).isZero();
        assertThat(xml(post(QUEUE, "Action=ReceiveMessage"))).isEqualTo(result("ReceiveMessage", ""));
    }

    @Test
    void shouldTakeTheQueueFromTheParameterBeforeThePath() throws IOException {
        node.groups.insert(1);

        assertThat(xml(post("/1/nothing", "Action=ReceiveMessage&QueueUrl=" + encoded("https://any/1/orders"))))
                .contains("<ReceiptHandle>");
    }

    @Test
    void shouldTakeGetWithAQuery() throws IOException {
        assertThat(xml(client.call("GET", "/?Action=GetQueueUrl&QueueName=orders", TestNode.CONSUMER, "")))
                .contains("/000000000000/orders");
        assertThat(xml(client.call(
                        "GET", QUEUE + "?Action=GetQueueAttributes&AttributeName=All", TestNode.CONSUMER, "")))
                .contains("<Attribute><Name>VisibilityTimeout</Name><Value>30</Value></Attribute>");
        assertThat(xml(client.call("POST", QUEUE + "?Action=ReceiveMessage", TestNode.CONSUMER, "")))
                .isEqualTo(result("ReceiveMessage", ""));
    }

    @Test
    void shouldCarryOutBatches() throws IOException {
        node.groups.insert(12);
        List<String> receipts = ServedGroups.receipts(node.groups.receive("orders", 12));

        assertThat(xml(post(
                        QUEUE,
                        "Action=ChangeMessageVisibilityBatch&ChangeMessageVisibilityBatchRequestEntry.1.Id=a"
                                + "&ChangeMessageVisibilityBatchRequestEntry.1.ReceiptHandle=" + receipts.get(0)
                                + "&ChangeMessageVisibilityBatchRequestEntry.1.VisibilityTimeout=0"
                                + "&ChangeMessageVisibilityBatchRequestEntry.2.Id=b"
                                + "&ChangeMessageVisibilityBatchRequestEntry.2.ReceiptHandle=" + encoded("<&\">")
                                + "&ChangeMessageVisibilityBatchRequestEntry.2.VisibilityTimeout=0")))
                .isEqualTo(result(
                        "ChangeMessageVisibilityBatch",
                        "<ChangeMessageVisibilityBatchResultEntry><Id>a</Id></ChangeMessageVisibilityBatchResultEntry>"
                                + "<BatchResultErrorEntry><Id>b</Id><SenderFault>true</SenderFault>"
                                + "<Code>ReceiptHandleIsInvalid</Code><Message>The input receipt handle"
                                + " &quot;&lt;&amp;&quot;&gt;&quot; is not a valid receipt handle.</Message>"
                                + "</BatchResultErrorEntry>"));
        StringBuilder ten = new StringBuilder("Action=DeleteMessageBatch");
        for (int i = 1; i <= 10; i++) {
            ten.append("&DeleteMessageBatchRequestEntry.")
                    .append(i)
                    .append(".Id=id")
                    .append(i);
            ten.append("&DeleteMessageBatchRequestEntry.")
                    .append(i)
                    .append(".ReceiptHandle=")
                    .append(receipts.get(i));
        }
        // Items are sorted by number, not as text.
        assertThat(xml(post(QUEUE, ten.toString())))
                .contains("<Id>id1</Id></DeleteMessageBatchResultEntry><DeleteMessageBatchResultEntry><Id>id2</Id>")
                .contains("<Id>id9</Id></DeleteMessageBatchResultEntry><DeleteMessageBatchResultEntry><Id>id10</Id>");
        assertThat(node.groups.unsettled("orders")).isEqualTo(2);
        assertError(
                post(QUEUE, "Action=DeleteMessageBatch"),
                400,
                "AWS.SimpleQueueService.EmptyBatchRequest",
                "There should be at least one DeleteMessageBatchRequestEntry in the request.");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Version=2012-11-05 | 400 | MissingAction | The request must contain the parameter Action.",
                "Action= | 400 | MissingAction | The request must contain the parameter Action.",
                "Action=Nonsense | 400 | InvalidAction | The action or operation requested is invalid. Verify that the"
                        + " action is typed correctly.",
                "Action=GetQueueUrl | 400 | MissingParameter | The request must contain the parameter QueueName.",
                "Action=ReceiveMessage | 400 | MissingParameter | The request must contain the parameter QueueUrl.",
                "Action=GetQueueUrl&QueueName=no | 400 | AWS.SimpleQueueService.NonExistentQueue | The specified queue"
                        + " does not exist for this wsdl version.",
                "Action=DeleteMessage&QueueUrl=orders&ReceiptHandle=x | 404 | ReceiptHandleIsInvalid | The input receipt"
                        + " handle &quot;x&quot; is not a valid receipt handle.",
                "Action=ReceiveMessage&QueueUrl=orders&MaxNumberOfMessages=11 | 400 | InvalidParameterValue | Value 11"
                        + " for parameter MaxNumberOfMessages is invalid. Reason: Must be between 1 and 10, if provided.",
                "Action=ReceiveMessage&QueueUrl=orders&MaxNumberOfMessages=x | 400 | InvalidParameterValue | Value x for"
                        + " parameter MaxNumberOfMessages is invalid. Reason: Must be an integer.",
                "Action=ListQueues&QueueNamePrefix=%zz | 400 | MalformedQueryString | The query string contains a syntax"
                        + " error: expected names and values in UTF-8, percent-encoded.",
                "Action=ListQueues&Action=ListQueues | 400 | MalformedQueryString | The query string contains a syntax"
                        + " error: expected the parameter Action once."
            })
    void shouldTellErrorsInXml(String form, int status, String code, String message) throws IOException {
        assertError(post("/", form), status, code, message);
    }

    @Test
    void shouldRefuseMoreParametersThanAnyOperationHas() throws IOException {
        assertThat(xml(post("/", "Action=ListQueues" + "&a=1".repeat(3_000)))).contains("MalformedQueryString");
        assertThat(xml(post("/", "Action=ListQueues&a" + ".1".repeat(3_000) + "=1")))
                .contains("MalformedQueryString");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Bearer CONSUMER.wrong", "Bearer MONITOR." + TestNode.SECRET})
    void shouldRefuseStrangersInXml(String authorization) throws IOException {
        RawClient.RawResponse response = post("/", "Action=ListQueues", authorization);

        assertThat(response.status()).isEqualTo(403);
        assertThat(xml(response)).startsWith(BEGIN + "<ErrorResponse").doesNotContain(TestNode.SECRET);
    }

    /** curl sends forms by default: the native API does not look at the content type. */
    @Test
    void shouldLeaveNativePathsAlone() throws IOException {
        RawClient.RawResponse created = post("/v1/groups", "{\"name\":\"w\"}", TestNode.ADMIN);
        assertThat(created.status()).isEqualTo(201);
        RawClient.RawResponse missing = post("/v1/nothing?Action=ListQueues", "{}", TestNode.ADMIN);
        assertThat(missing.status()).isEqualTo(404);
        assertThat(missing.header("content-type")).isEqualTo("application/problem+json");
    }

    @Test
    void shouldCarryAnyBody() throws IOException, NoSuchAlgorithmException {
        post("/", "Action=CreateQueue&QueueName=jobs", TestNode.ADMIN);
        Map<String, String> carried = Map.of(
                "plain", "plain",
                "a\r\nb\rc\td\n", "a\r\nb\rc\td\n",
                "]]><&\"'", "]]><&\"'",
                "\u0000\u0001\b\u001f", "\uFFFD\uFFFD\uFFFD\uFFFD",
                "日本\uD83D\uDE00\u0085\u2028", "日本\uD83D\uDE00\u0085\u2028",
                "\uFFFE\uFFFF", "\uFFFD\uFFFD",
                " ", " ");
        for (Map.Entry<String, String> body : carried.entrySet()) {
            node.groups.message("penstock:q:jobs", body.getKey());

            Document document = parse(post("/1/jobs", "Action=ReceiveMessage").body());

            assertThat(element(document, "Body")).isEqualTo(body.getValue());
            assertThat(element(document, "MD5OfBody"))
                    .isEqualTo(HexFormat.of()
                            .formatHex(MessageDigest.getInstance("MD5")
                                    .digest(body.getValue().getBytes(StandardCharsets.UTF_8))));
        }
    }

    @Test
    void shouldCarryAnyTableName() throws IOException {
        node.groups.events.insert(EventSubject.table("public", "or\u0001ders", List.of("id")), 1);

        Document document = parse(post(QUEUE, "Action=ReceiveMessage&MessageAttributeName.1=table")
                .body());

        assertThat(element(document, "StringValue")).isEqualTo("or\uFFFDders");
        assertThat(element(document, "MD5OfMessageAttributes"))
                .isEqualTo(MessageAttributes.md5(Map.of("table", MessageAttribute.ofText("or\uFFFDders"))));
    }

    @Test
    void shouldWaitAndWakeForAMessage() throws Exception {
        client.send(RawClient.request("POST", QUEUE, TestNode.CONSUMER, "Action=ReceiveMessage&WaitTimeSeconds=20")
                .replace("Content-Length:", "Content-Type: " + FORM + "\r\nContent-Length:"));
        org.awaitility.Awaitility.await().until(() -> node.pending.get() == 1);

        node.groups.insert(1);

        assertThat(xml(client.response())).contains("<ReceiptHandle>");
    }

    @Test
    void shouldTakeNoMessageForAClientThatHungUp() throws Exception {
        client.send(RawClient.request("POST", QUEUE, TestNode.CONSUMER, "Action=ReceiveMessage&WaitTimeSeconds=20")
                .replace("Content-Length:", "Content-Type: " + FORM + "\r\nContent-Length:"));
        org.awaitility.Awaitility.await().until(() -> node.pending.get() == 1);

        client.close();

        org.awaitility.Awaitility.await().until(() -> node.pending.get() == 0);
        node.groups.insert(1);
        assertThat(node.groups.leased("orders")).isZero();
    }

    @Test
    void shouldTakeFlattenedMapsAndLists() throws IOException {
        String admin = TestNode.ADMIN;
        assertThat(xml(post(
                        QUEUE,
                        "Action=SetQueueAttributes&Attribute.1.Name=VisibilityTimeout&Attribute.1.Value=60"
                                + "&Attribute.2.Name=ReceiveMessageWaitTimeSeconds&Attribute.2.Value=1",
                        admin)))
                .isEqualTo(nothing("SetQueueAttributes"));
        assertThat(xml(post(
                        QUEUE, "Action=SetQueueAttributes&Attribute.Name=VisibilityTimeout&Attribute.Value=61", admin)))
                .as("without a number, as old clients do")
                .isEqualTo(nothing("SetQueueAttributes"));
        assertThat(xml(post(
                        QUEUE,
                        "Action=GetQueueAttributes&AttributeName.1=VisibilityTimeout"
                                + "&AttributeName.2=ReceiveMessageWaitTimeSeconds")))
                .isEqualTo(result(
                        "GetQueueAttributes",
                        "<Attribute><Name>ReceiveMessageWaitTimeSeconds</Name><Value>1</Value></Attribute>"
                                + "<Attribute><Name>VisibilityTimeout</Name><Value>61</Value></Attribute>"));
        // The second is the form of the AWS SDK for Java 1.
        for (String tags : List.of("Tag.1.Key=a%26&Tag.1.Value=%3C", "Tags.1.Key=b&Tags.1.Value=")) {
            assertThat(xml(post(QUEUE, "Action=TagQueue&" + tags, admin))).isEqualTo(nothing("TagQueue"));
        }
        assertThat(xml(post(QUEUE, "Action=UntagQueue&TagKey.1=b", admin))).isEqualTo(nothing("UntagQueue"));
        assertThat(xml(post(QUEUE, "Action=ListQueueTags")))
                .isEqualTo(result("ListQueueTags", "<Tag><Key>a&amp;</Key><Value>&lt;</Value></Tag>"));
        assertThat(xml(post("/", "Action=CreateQueue&QueueName=orders&Tag.1.Key=a&Tag.1.Value=b", admin)))
                .isEqualTo(result("CreateQueue", "<QueueUrl>http://node:7800/000000000000/orders</QueueUrl>"));
        assertThat(xml(post(QUEUE, "Action=ListDeadLetterSourceQueues")))
                .isEqualTo(result("ListDeadLetterSourceQueues", ""));
        assertThat(xml(post(QUEUE, "Action=PurgeQueue", admin))).isEqualTo(nothing("PurgeQueue"));
        assertThat(xml(post(QUEUE, "Action=DeleteQueue", admin))).isEqualTo(nothing("DeleteQueue"));
    }

    /** The form of older SDKs, Debian 12's boto3 among them. */
    @Test
    void shouldTakeEmptyLists() throws IOException {
        assertThat(post(QUEUE, "Action=ReceiveMessage&MessageAttributeNames=&AttributeNames=")
                        .status())
                .isEqualTo(200);
        assertThat(post(QUEUE, "Action=DeleteMessageBatch&Entries=").text()).contains("EmptyBatchRequest");
    }

    /** The form of hand-written clients. */
    @Test
    void shouldTakeABodyWithoutATypeForAForm() throws IOException {
        assertThat(xml(client.call("POST", "/", TestNode.CONSUMER, "Action=GetQueueUrl&QueueName=orders")))
                .contains("/000000000000/orders");
        assertThat(client.call("POST", "/nothing", TestNode.CONSUMER, "").header("content-type"))
                .isEqualTo("application/problem+json");
    }

    @Test
    void shouldIgnoreEmptySegmentsOfThePath() throws IOException {
        assertThat(xml(post("//000000000000//orders//", "Action=ReceiveMessage")))
                .isEqualTo(result("ReceiveMessage", ""));
        assertThat(xml(post("//", "Action=ReceiveMessage"))).contains("must contain the parameter QueueUrl");
    }

    private String json(String accepted, String form) throws IOException {
        RawClient.RawResponse response = client.send(RawClient.request("POST", QUEUE, TestNode.ADMIN, form)
                        .replace("Content-Length:", "Accept: " + accepted + "\r\nContent-Length:"))
                .response();
        assertThat(response.header("content-type")).isEqualTo("application/json");
        String id = "\"RequestId\":\"" + response.header("x-amzn-requestid") + "\"";
        assertThat(response.text()).contains(id);
        return response.text().replace(id, "");
    }

    @Test
    void shouldAnswerInJsonToWhoAcceptsIt() throws IOException {
        String accepted = "application/json, text/plain, */*";
        assertThat(json(accepted, "Action=ReceiveMessage"))
                .isEqualTo("{\"ReceiveMessageResponse\":{\"ReceiveMessageResult\":{\"messages\":null},"
                        + "\"ResponseMetadata\":{}}}");
        node.groups.insert(1);
        assertThat(json(accepted, "Action=ReceiveMessage&AttributeName=SenderId&MessageAttributeName=action"))
                .contains("\"ReceiveMessageResult\":{\"messages\":[{\"MessageId\":\"")
                .contains("\"Attributes\":[{\"Name\":\"SenderId\",\"Value\":\"")
                .contains("\"MessageAttributes\":[{\"Name\":\"action\",\"Value\":{\"StringValue\":\"insert\",");
        assertThat(json("application/json", "Action=ListQueues&QueueNamePrefix=o"))
                .contains("\"ListQueuesResult\":{\"queueUrls\":[\"http://node:7800/000000000000/orders\"]}");
        assertThat(json("application/json", "Action=GetQueueAttributes&AttributeName=VisibilityTimeout"))
                .contains("\"Attributes\":[{\"Name\":\"VisibilityTimeout\",\"Value\":\"30\"}]");
        assertThat(json("application/json;q=1", "Action=PurgeQueue"))
                .isEqualTo("{\"PurgeQueueResponse\":{\"ResponseMetadata\":{}}}");
        assertThat(json("application/json", "Action=Nonsense"))
                .startsWith("{\"Error\":{\"Type\":\"Sender\",\"Code\":\"InvalidAction\",\"Message\":\"")
                .endsWith(",\"Detail\":null},}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"*/*", "text/xml", "text/html, application/xml;q=0.9, application/json", "image/png", ""})
    void shouldAnswerInXmlToAllOthers(String accepted) throws IOException {
        assertThat(xml(client.send(RawClient.request("POST", QUEUE, TestNode.CONSUMER, "Action=ReceiveMessage")
                                .replace("Content-Length:", "Accept: " + accepted + "\r\nContent-Length:"))
                        .response()))
                .isEqualTo(result("ReceiveMessage", ""));
    }
}
