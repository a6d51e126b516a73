package dev.penstock.peers.systems;

import dev.penstock.peers.measure.Bodies;
import dev.penstock.peers.measure.Receiver;
import dev.penstock.peers.process.Testbed;
import java.util.ArrayList;
import java.util.List;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.util.VersionInfo;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.DeleteMessageBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.DeleteMessageBatchResponse;
import software.amazon.awssdk.services.sqs.model.Message;

/** Penstock with the AWS SDK, which signs each request and checks each MD5. */
final class PenstockSqs extends PenstockCluster {
    private final List<SqsClient> nodes = urls.stream().map(this::sqs).toList();

    PenstockSqs(Testbed testbed) throws Exception {
        super(testbed);
    }

    @Override
    public String description() {
        return "AWS SDK " + VersionInfo.SDK_VERSION + "; fsync on a quorum";
    }

    @Override
    public int largestBatch() {
        return 10;
    }

    /** Speaks to the leader. The SDK knows one endpoint: if that is dead, this takes the next, as a load balancer would. */
    @Override
    public Receiver receiver(String queue, int batch) throws InterruptedException {
        int leader = servers().indexOf(leaderOf(queue));
        return new Receiver() {
            private int node = leader;

            @Override
            public void step(Listener listener) {
                try {
                    receiveAndDelete(nodes.get(node), queue, batch, listener);
                } catch (SdkClientException e) {
                    node = (node + 1) % nodes.size();
                    throw e;
                }
            }
        };
    }

    private static void receiveAndDelete(SqsClient sqs, String queue, int batch, Receiver.Listener listener) {
        List<DeleteMessageBatchRequestEntry> entries = new ArrayList<>();
        for (Message message : sqs.receiveMessage(request ->
                        request.queueUrl(queue).maxNumberOfMessages(batch).waitTimeSeconds(1))
                .messages()) {
            listener.received(Bodies.id(message.body()));
            entries.add(DeleteMessageBatchRequestEntry.builder()
                    .id(Integer.toString(entries.size()))
                    .receiptHandle(message.receiptHandle())
                    .build());
        }
        if (!entries.isEmpty()) {
            DeleteMessageBatchResponse response =
                    sqs.deleteMessageBatch(request -> request.queueUrl(queue).entries(entries));
            if (response.successful().size() != entries.size()) {
                throw new IllegalStateException("deletes were refused: " + response.failed());
            }
            listener.confirmed();
        }
    }
}
