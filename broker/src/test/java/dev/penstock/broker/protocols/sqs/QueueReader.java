package dev.penstock.broker.protocols.sqs;

import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.List;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageSystemAttributeName;

/** Receives messages of queues. */
record QueueReader(SqsClient sqs) {

    static List<String> bodies(List<Message> messages) {
        return messages.stream().map(Message::body).toList();
    }

    List<Message> receive(String url) {
        return sqs.receiveMessage(request -> request.queueUrl(url)
                        .maxNumberOfMessages(10)
                        .waitTimeSeconds(5)
                        .messageAttributeNames("All")
                        .messageSystemAttributeNames(MessageSystemAttributeName.ALL))
                .messages();
    }

    List<Message> receiveNow(String url) {
        return sqs.receiveMessage(request -> request.queueUrl(url)).messages();
    }

    /** Receives and deletes until so many have come. */
    List<Message> drain(String url, int count) {
        List<Message> all = new ArrayList<>();
        await().until(() -> {
            for (Message message : receive(url)) {
                all.add(message);
                sqs.deleteMessage(request -> request.queueUrl(url).receiptHandle(message.receiptHandle()));
            }
            return all.size() >= count;
        });
        return all;
    }
}
