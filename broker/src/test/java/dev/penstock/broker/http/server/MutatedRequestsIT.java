package dev.penstock.broker.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.features.groups.ServedGroups;
import dev.penstock.broker.http.HttpLimits;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.broker.node.api.ApiDocument;
import dev.penstock.broker.node.api.Example;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.testkit.Seed;
import java.io.IOException;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Requests with bytes changed, cut, doubled and crossed: no response is 500, and the server keeps working. */
@Tag("slow")
class MutatedRequestsIT {

    private static final int REQUESTS = Integer.getInteger("penstock.requests", 20_000);

    /**
     * Requests that are not complete, or swallow the one behind them, end by their deadline: a short one. The idle time is longer,
     * because it also runs between a client's connect and its request.
     */
    private static final HttpLimits LIMITS = HttpLimits.defaults()
            .withTimes(Duration.ofMillis(40), Duration.ofMillis(40), Duration.ofSeconds(2), Duration.ofSeconds(10));

    private static final int CLIENTS = 4;

    /** A request that waits for messages would block its client, and so would a live stream. */
    private static final Set<String> WAITS = Set.of("wait", "wait_for", "live");

    /** Of an operation of SQS; the receipt of a message takes the place of R1 and R2. */
    private static final String SQS_BODY =
            "{\"QueueUrl\":\"http://h/0/orders\",\"QueueName\":\"orders\",\"AttributeNames\":[\"All\"],"
                    + "\"Attributes\":{\"VisibilityTimeout\":\"30\"},\"Tags\":{\"a\":\"b\"},"
                    + "\"TagKeys\":[\"a\"],\"SourceArn\":\"a:b:orders\",\"TaskHandle\":\"x\",\"MessageBody\":\"x\","
                    + "\"MessageAttributes\":{\"a\":{\"DataType\":\"String\",\"StringValue\":\"b\"}},"
                    + "\"ReceiptHandle\":\"R1\",\"VisibilityTimeout\":0,\"MaxNumberOfMessages\":2,"
                    + "\"Entries\":[{\"Id\":\"a\",\"ReceiptHandle\":\"R2\",\"VisibilityTimeout\":1,\"MessageBody\":\"x\"}]}";

    @Test
    void shouldNeverFailOnMutatedRequests() throws IOException {
        long seed = Seed.VALUE;
        try (TestNode node = TestNode.start(LIMITS)) {
            node.groups.with("orders", GroupConfig.Ordering.NONE).with("keyed", GroupConfig.Ordering.KEY);
            node.groups.insert(100);
            node.log.append(100);
            List<byte[]> corpus = corpus(node);
            List<CompletableFuture<Void>> clients = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                long ownSeed = seed + i;
                clients.add(CompletableFuture.runAsync(
                        () -> send(node, corpus, ownSeed), task -> new Thread(task).start()));
            }
            clients.forEach(CompletableFuture::join);
            // and the server is still well
            try (RawClient client = node.connect()) {
                assertThat(client.call("GET", "/health/live", "", "").status()).isEqualTo(200);
            }
        }
    }

    private static void send(TestNode node, List<byte[]> corpus, long seed) {
        Random random = new Random(seed);
        for (int i = 0; i < REQUESTS / CLIENTS; i++) {
            byte[] request = mutate(corpus, random);
            String which = "-Dpenstock.seed=" + seed + ", request " + i + ":\n"
                    + new String(request, StandardCharsets.ISO_8859_1);
            try {
                assertThat(exchange(node, request)).as("%s", which).doesNotContain("HTTP/1.1 500");
            } catch (IOException e) {
                throw new AssertionError(which, e);
            }
        }
    }

    /** Reads until the server closes: each request is followed by one that makes it close. */
    private static String exchange(TestNode node, byte[] request) throws IOException {
        try (RawClient client = node.connect()) {
            client.send(request);
            client.send("\r\n\r\nGET / HTTP/0.0\r\n\r\n");
            return client.rest();
        } catch (SocketException closedWhileSending) {
            return "";
        }
    }

    /** Every route there is: with its examples, or, of SQS, with a body that has something for each operation. */
    private static List<byte[]> corpus(TestNode node) throws IOException {
        List<String> requests = new ArrayList<>();
        List<String> receipts = ServedGroups.receipts(node.groups.receive("orders", 2));
        UnaryOperator<String> received =
                text -> text.replace("R1", receipts.get(0)).replace("R2", receipts.get(1));
        node.router.routes().stream()
                .filter(route -> route.method().isEmpty())
                .forEach(route -> requests.add(RawClient.sqsRequest(
                        route.path().substring("AmazonSQS.".length()), TestNode.ADMIN, received.apply(SQS_BODY))));
        Example.all(ApiDocument.read()).stream()
                .flatMap(MutatedRequestsIT::withoutWaits)
                .distinct()
                .forEach(requests::add);
        forms(received, requests);
        return requests.stream()
                .map(text -> text.getBytes(StandardCharsets.ISO_8859_1))
                .toList();
    }

    private static Stream<String> withoutWaits(Example example) {
        ApiDocument.Operation operation = example.operation();
        // A wait for a group blocks even without parameters, unless the group does not exist.
        String group = operation.path().endsWith("/wait") ? "absent" : "orders";
        String path = operation.path().replace("{group}", group).replace("{stream}", "main");
        String query = Stream.of(example.target().split("[?&]", -1))
                .skip(1)
                .filter(parameter -> !WAITS.contains(parameter.split("=", 2)[0]))
                .collect(Collectors.joining("&"));
        String target = path.replaceAll("\\{[a-z_]+}", "1") + (query.isEmpty() ? "" : "?" + query);
        String body = example.body().isEmpty()
                ? ""
                : Json.object(example.body().getBytes(StandardCharsets.UTF_8))
                        .remove(WAITS)
                        .toString();
        return Stream.of("", body).map(one -> RawClient.request(operation.method(), target, TestNode.ADMIN, one));
    }

    /** The Query protocol: as forms, as queries, and with attempts on a FIFO queue. */
    private static void forms(UnaryOperator<String> received, List<String> requests) {
        for (String written : new String[] {
            "Action=ReceiveMessage&AttributeName.1=All&MessageAttributeName.1=All&MaxNumberOfMessages=2&VisibilityTimeout=1",
            "Action=ReceiveMessage&QueueUrl=keyed.fifo&ReceiveRequestAttemptId=a%2Fb&AttributeName=All",
            "Action=DeleteMessageBatch&DeleteMessageBatchRequestEntry.1.Id=a"
                    + "&DeleteMessageBatchRequestEntry.1.ReceiptHandle=R1",
            "Action=ChangeMessageVisibilityBatch&ChangeMessageVisibilityBatchRequestEntry.1.Id=a"
                    + "&ChangeMessageVisibilityBatchRequestEntry.1.ReceiptHandle=R1"
                    + "&ChangeMessageVisibilityBatchRequestEntry.1.VisibilityTimeout=0",
            "Action=SetQueueAttributes&Attribute.1.Name=VisibilityTimeout&Attribute.1.Value=30",
            "Action=TagQueue&Tag.1.Key=%C3%A4&Tag.1.Value=v&Tag.2.Key=b",
            "Action=SendMessage&MessageBody=x&MessageAttribute.1.Name=n&MessageAttribute.1.Value.StringValue=v",
            "Action=ListQueues&QueueNamePrefix=o&MaxResults=1&Version=2012-11-05"
        }) {
            String form = received.apply(written);
            requests.add(RawClient.request("POST", "/000000000000/orders", TestNode.ADMIN, form)
                    .replace("Content-Length:", "Content-Type: application/x-www-form-urlencoded\r\nContent-Length:"));
            requests.add(RawClient.request("GET", "/1/orders?" + form, TestNode.ADMIN, ""));
        }
    }

    private static byte[] mutate(List<byte[]> corpus, Random random) {
        byte[] bytes = corpus.get(random.nextInt(corpus.size())).clone();
        int changes = 1 + random.nextInt(4);
        for (int i = 0; i < changes && bytes.length > 0; i++) {
            int at = random.nextInt(bytes.length);
            switch (random.nextInt(6)) {
                case 0 -> bytes[at] = (byte) random.nextInt(256);
                case 1 -> bytes[at] ^= (byte) (1 << random.nextInt(8));
                case 2 -> bytes = join(bytes, 0, at, bytes, Math.min(bytes.length, at + 1 + random.nextInt(20)));
                case 3 -> bytes = join(bytes, 0, at, bytes, Math.max(0, at - random.nextInt(20)));
                case 4 -> {
                    byte[] other = corpus.get(random.nextInt(corpus.size()));
                    bytes = join(bytes, 0, at, other, random.nextInt(other.length));
                }
                default -> {
                    String[] tokens = {
                        "\"", "{", "}", "[", ",", ":", "null", "-1", "1e99", "&", "=", "%00", ".1.", "+", "\\u0000",
                        "%00", "\r\n"
                    };
                    byte[] token = tokens[random.nextInt(tokens.length)].getBytes(StandardCharsets.US_ASCII);
                    bytes = join(join(bytes, 0, at, token, 0), 0, at + token.length, bytes, at);
                }
            }
        }
        return bytes;
    }

    private static byte[] join(byte[] head, int from, int to, byte[] tail, int tailFrom) {
        byte[] joined = new byte[to - from + tail.length - tailFrom];
        System.arraycopy(head, from, joined, 0, to - from);
        System.arraycopy(tail, tailFrom, joined, to - from, tail.length - tailFrom);
        return joined;
    }
}
