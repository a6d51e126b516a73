package dev.penstock.peers.systems;

import dev.penstock.peers.measure.Bodies;
import dev.penstock.peers.measure.Receiver;
import java.util.ArrayList;
import java.util.List;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.DeleteMessageBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.DeleteMessageBatchResponse;
import software.amazon.awssdk.services.sqs.model.Message;

/** Consumes a queue with the AWS SDK, which knows one endpoint. If that is dead, this takes the next, as a load balancer would. */
final class SdkReceiver implements Receiver {

    private final List<SqsClient> nodes;
    private final String queue;
    private final int batch;
    private int node;

    SdkReceiver(List<SqsClient> nodes, int leader, String queue, int batch) {
        this.nodes = nodes;
        this.node = leader;
        this.queue = queue;
        this.batch = batch;
    }

    @Override
    public void step(Listener listener) {
        try {
            receiveAndDelete(nodes.get(node), listener);
        } catch (SdkClientException e) {
            node = (node + 1) % nodes.size();
            throw e;
        }
    }

    private void receiveAndDelete(SqsClient sqs, Listener listener) {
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
