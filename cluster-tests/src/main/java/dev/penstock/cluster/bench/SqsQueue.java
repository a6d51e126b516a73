package dev.penstock.cluster.bench;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** A queue of any server that speaks the JSON protocol of SQS. Each thread keeps a connection. */
final class SqsQueue {
    /** Number of messages in a batch. */
    static final int BATCH = 10;

    private static final int MESSAGE_GROUPS = 1_000;
    private static final String RECEIPT = "\"ReceiptHandle\":\"";

    static {
        // The JDK keeps five connections to a server otherwise.
        System.setProperty("http.maxConnections", "1000");
        // A request that is repeated in silence would count once.
        System.setProperty("sun.net.http.retryPost", "false");
    }

    private final URL server;
    private final String token;
    private final String queueUrl;
    private final boolean fifo;

    SqsQueue(String server, String token, String name) throws IOException {
        this.server = URI.create(server + "/").toURL();
        this.token = token;
        this.queueUrl = server + "/000000000000/" + name;
        this.fifo = name.endsWith(".fifo");
    }

    static SqsQueue create(String server, String token, String name) throws IOException {
        SqsQueue queue = new SqsQueue(server, token, name);
        String attributes = queue.fifo ? ",\"Attributes\":{\"FifoQueue\":\"true\"}" : "";
        queue.request("CreateQueue", "\"QueueName\":\"" + name + "\"" + attributes);
        return queue;
    }

    /** Sends a batch. */
    void send(List<String> bodies) throws IOException {
        List<String> entries = new ArrayList<>();
        for (String body : bodies) {
            entries.add("{\"Id\":\"" + entries.size() + "\",\"MessageBody\":\"" + body + "\"" + ids() + "}");
        }
        requireAll(requestOfQueue("SendMessageBatch", "\"Entries\":[" + String.join(",", entries) + "]"));
    }

    /** The members that a FIFO queue requires. */
    private String ids() {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        return fifo
                ? ",\"MessageGroupId\":\"" + random.nextInt(MESSAGE_GROUPS) + "\",\"MessageDeduplicationId\":\""
                        + random.nextLong() + "\""
                : "";
    }

    /** Returns how many messages were received and deleted; 0 if there are none. */
    int receiveAndDelete() throws IOException {
        List<String> entries = new ArrayList<>();
        String response = requestOfQueue("ReceiveMessage", "\"MaxNumberOfMessages\":" + BATCH);
        for (int at = response.indexOf(RECEIPT); at >= 0; at = response.indexOf(RECEIPT, at + 1)) {
            String member = response.substring(at, response.indexOf('"', at + RECEIPT.length()) + 1);
            entries.add("{\"Id\":\"" + entries.size() + "\"," + member + "}");
        }
        if (!entries.isEmpty()) {
            requireAll(requestOfQueue("DeleteMessageBatch", "\"Entries\":[" + String.join(",", entries) + "]"));
        }
        return entries.size();
    }

    private static void requireAll(String response) throws IOException {
        if (response.contains("\"SenderFault\"")) {
            throw new IOException("a part of a batch failed: " + response);
        }
    }

    private String requestOfQueue(String operation, String members) throws IOException {
        return request(operation, "\"QueueUrl\":\"" + queueUrl + "\"," + members);
    }

    private String request(String operation, String members) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) server.openConnection();
        connection.setRequestMethod("POST");
        connection.setRequestProperty("Authorization", "Bearer " + token);
        connection.setRequestProperty("Content-Type", "application/x-amz-json-1.0");
        connection.setRequestProperty("X-Amz-Target", "AmazonSQS." + operation);
        connection.setDoOutput(true);
        // Not streamed: the JDK would first test the connection by a read that takes a millisecond.
        connection.getOutputStream().write(("{" + members + "}").getBytes(StandardCharsets.UTF_8));
        boolean ok = connection.getResponseCode() == HttpURLConnection.HTTP_OK;
        try (InputStream response = ok ? connection.getInputStream() : connection.getErrorStream()) {
            String text = response == null ? "" : new String(response.readAllBytes(), StandardCharsets.UTF_8);
            if (!ok) {
                throw new IOException(operation + ": HTTP " + connection.getResponseCode() + " " + text);
            }
            return text;
        }
    }
}
