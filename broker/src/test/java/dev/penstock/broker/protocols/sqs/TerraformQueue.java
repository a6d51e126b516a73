package dev.penstock.broker.protocols.sqs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import software.amazon.awssdk.services.sqs.model.QueueDoesNotExistException;

/**
 * The requests of Terraform's AWS provider for a queue. After each change it reads all attributes until they are as it set
 * them, for up to two minutes, and fails then; here the first read has to do.
 */
final class TerraformQueue {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final SqsClient sqs;
    private final String url;

    private TerraformQueue(SqsClient sqs, String url) {
        this.sqs = sqs;
        this.url = url;
    }

    /** What the resource {@code aws_sqs_queue} and the module {@code terraform-aws-modules/sqs} send for three kinds of queues. */
    static void replay(SqsClient sqs) {
        TerraformQueue standard = create(
                sqs,
                "tf",
                Map.of(QueueAttributeName.SQS_MANAGED_SSE_ENABLED, "true"),
                Map.of("team", "shop", "env", "test"));
        TerraformQueue dead =
                create(sqs, "tf-dlq", Map.of(QueueAttributeName.SQS_MANAGED_SSE_ENABLED, "true"), Map.of());
        dead.set(Map.of(
                QueueAttributeName.REDRIVE_ALLOW_POLICY,
                "{\"redrivePermission\":\"byQueue\",\"sourceQueueArns\":[\"" + standard.arn() + "\"]}"));
        String redrive = "{\"deadLetterTargetArn\":\"" + dead.arn() + "\",\"maxReceiveCount\":5}";
        standard.set(Map.of(QueueAttributeName.REDRIVE_POLICY, redrive));
        standard.set(Map.of(
                QueueAttributeName.POLICY,
                "{\"Statement\":[{\"Action\":\"sqs:SendMessage\",\"Effect\":\"Allow\",\"Principal\":\"*\",\"Resource\":\""
                        + standard.arn() + "\"}],\"Version\":\"2012-10-17\"}"));

        assertThatThrownBy(() -> sqs.createQueue(request ->
                        request.queueName("tf-other").attributes(Map.of(QueueAttributeName.REDRIVE_POLICY, redrive))))
                .hasMessageContaining("RedriveAllowPolicy attribute prevents you");

        assertThatThrownBy(() -> standard.set(Map.of(QueueAttributeName.KMS_MASTER_KEY_ID, "alias/aws/sqs")))
                .hasMessageContaining("cannot encrypt a queue");
        standard.set(Map.of(
                QueueAttributeName.VISIBILITY_TIMEOUT, "60",
                QueueAttributeName.SQS_MANAGED_SSE_ENABLED, "false"));
        standard.retag(List.of("env"), Map.of("team", "search"));
        standard.set(Map.of(QueueAttributeName.REDRIVE_POLICY, ""));
        standard.set(Map.of(QueueAttributeName.POLICY, ""));
        dead.set(Map.of(QueueAttributeName.REDRIVE_ALLOW_POLICY, ""));

        TerraformQueue fifo = create(
                sqs,
                "tf-line.fifo",
                Map.of(
                        QueueAttributeName.FIFO_QUEUE, "true",
                        QueueAttributeName.CONTENT_BASED_DEDUPLICATION, "true",
                        QueueAttributeName.DEDUPLICATION_SCOPE, "messageGroup",
                        QueueAttributeName.FIFO_THROUGHPUT_LIMIT, "perMessageGroupId",
                        QueueAttributeName.REDRIVE_ALLOW_POLICY, "{\"redrivePermission\":\"allowAll\"}"),
                Map.of());
        fifo.set(Map.of(
                QueueAttributeName.DEDUPLICATION_SCOPE, "queue",
                QueueAttributeName.FIFO_THROUGHPUT_LIMIT, "perQueue"));
        List.of(standard, dead, fifo).forEach(TerraformQueue::delete);
    }

    /** The resource {@code aws_sqs_queue}, with what the provider sends of attributes that a configuration leaves out. */
    static TerraformQueue create(
            SqsClient sqs, String name, Map<QueueAttributeName, String> configured, Map<String, String> tags) {
        Map<QueueAttributeName, String> attributes = new HashMap<>(Map.of(
                QueueAttributeName.DELAY_SECONDS, "0",
                QueueAttributeName.MAXIMUM_MESSAGE_SIZE, "262144",
                QueueAttributeName.MESSAGE_RETENTION_PERIOD, "345600",
                QueueAttributeName.RECEIVE_MESSAGE_WAIT_TIME_SECONDS, "0",
                QueueAttributeName.VISIBILITY_TIMEOUT, "30"));
        attributes.putAll(configured);
        TerraformQueue queue = new TerraformQueue(
                sqs,
                sqs.createQueue(request ->
                                request.queueName(name).attributes(attributes).tags(tags))
                        .queueUrl());
        queue.assertShows(attributes);
        assertThat(queue.tags()).isEqualTo(tags);
        return queue;
    }

    String arn() {
        return attributes(QueueAttributeName.QUEUE_ARN).getOrDefault(QueueAttributeName.QUEUE_ARN, "");
    }

    /** An update of the queue, or one of the resources that are a single attribute, such as {@code aws_sqs_queue_policy}. */
    void set(Map<QueueAttributeName, String> attributes) {
        sqs.setQueueAttributes(request -> request.queueUrl(url).attributes(attributes));
        assertShows(attributes);
        attributes.forEach((name, value) -> {
            Map<QueueAttributeName, String> alone = attributes(name);
            assertThat(alone.getOrDefault(name, "").isEmpty()).isEqualTo(value.isEmpty());
        });
    }

    void retag(Collection<String> removed, Map<String, String> updated) {
        Map<String, String> tags = new HashMap<>(tags());
        sqs.untagQueue(request -> request.queueUrl(url).tagKeys(removed));
        sqs.tagQueue(request -> request.queueUrl(url).tags(updated));
        tags.keySet().removeAll(removed);
        tags.putAll(updated);
        assertThat(tags()).isEqualTo(tags);
    }

    void delete() {
        sqs.deleteQueue(request -> request.queueUrl(url));
        assertThatThrownBy(() -> attributes(QueueAttributeName.ALL)).isInstanceOf(QueueDoesNotExistException.class);
    }

    private Map<String, String> tags() {
        return sqs.listQueueTags(request -> request.queueUrl(url)).tags();
    }

    private Map<QueueAttributeName, String> attributes(QueueAttributeName name) {
        return sqs.getQueueAttributes(request -> request.queueUrl(url).attributeNames(name))
                .attributes();
    }

    private void assertShows(Map<QueueAttributeName, String> expected) {
        Map<QueueAttributeName, String> shown = attributes(QueueAttributeName.ALL);
        expected.forEach((name, value) -> {
            String now = shown.getOrDefault(name, "");
            if (value.startsWith("{")) {
                assertThat(tree(now)).as(name.toString()).isEqualTo(tree(value));
            } else {
                assertThat(now).as(name.toString()).isEqualTo(value);
            }
        });
    }

    private static Object tree(String json) {
        try {
            return JSON.readTree(json);
        } catch (JsonProcessingException e) {
            throw new AssertionError("expected JSON, but got: " + json, e);
        }
    }
}
