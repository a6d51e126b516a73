// Drains queues with the AWS SDK for JavaScript and with sqs-consumer, as an application would, until standard input ends.
// Environment: ENDPOINT, ACCESS_KEY_ID, SECRET_ACCESS_KEY, QUEUES: a JSON list of {"queue", "client": "sdk" | "sqs-consumer"}.
// Each line of standard output is one JSON object: {"queue", "event": "received", "bodies"} for one answer,
// {"queue", "event": "deleting" | "deleted", "bodies"}, {"queue", "event": "failed", "error"} for whatever reaches the application.
import {DeleteMessageBatchCommand, GetQueueUrlCommand, ReceiveMessageCommand, SQSClient} from '@aws-sdk/client-sqs';
import {Consumer} from 'sqs-consumer';

const sqs = new SQSClient({
    endpoint: process.env.ENDPOINT,
    region: 'us-east-1',
    credentials: {accessKeyId: process.env.ACCESS_KEY_ID, secretAccessKey: process.env.SECRET_ACCESS_KEY},
});
const stopped = new AbortController();
// SdkDrains.java gives the reason.
const WAIT_SECONDS = 5;

function tell(queue, event, more) {
    process.stdout.write(JSON.stringify({queue, event, ...more}) + '\n');
}

function bodies(messages) {
    return messages.map((message) => message.Body);
}

async function drainWithSdk(queue, QueueUrl) {
    while (!stopped.signal.aborted) {
        const request = {QueueUrl, MaxNumberOfMessages: 10, WaitTimeSeconds: WAIT_SECONDS};
        const {Messages: messages = []} = await sqs.send(new ReceiveMessageCommand(request));
        if (messages.length === 0) {
            continue;
        }
        tell(queue, 'received', {bodies: bodies(messages)});
        tell(queue, 'deleting', {bodies: bodies(messages)});
        const Entries = messages.map((message, i) => ({Id: String(i), ReceiptHandle: message.ReceiptHandle}));
        const {Failed: failed = []} = await sqs.send(new DeleteMessageBatchCommand({QueueUrl, Entries}));
        failed.forEach((entry) => tell(queue, 'failed', {error: entry.Code + ': ' + entry.Message}));
        tell(queue, 'deleted', {bodies: bodies(messages)});
    }
}

function drainWithConsumer(queue, queueUrl) {
    return new Promise((resolve) => {
        const consumer = Consumer.create({
            sqs,
            queueUrl,
            batchSize: 10,
            waitTimeSeconds: WAIT_SECONDS,
            suppressFifoWarning: true,
            handleMessageBatch: async (messages) => {
                tell(queue, 'received', {bodies: bodies(messages)});
                tell(queue, 'deleting', {bodies: bodies(messages)});
                return messages;
            },
        });
        consumer.on('message_processed', (message) => tell(queue, 'deleted', {bodies: bodies([message])}));
        for (const name of ['error', 'processing_error', 'timeout_error']) {
            consumer.on(name, (error) => tell(queue, 'failed', {error: name + ': ' + error}));
        }
        consumer.on('stopped', resolve);
        stopped.signal.addEventListener('abort', () => consumer.stop());
        consumer.start();
    });
}

async function drain({queue, client}) {
    try {
        const {QueueUrl} = await sqs.send(new GetQueueUrlCommand({QueueName: queue}));
        await (client === 'sdk' ? drainWithSdk(queue, QueueUrl) : drainWithConsumer(queue, QueueUrl));
    } catch (error) {
        tell(queue, 'failed', {error: String(error)});
    }
}

process.stdin.on('end', () => stopped.abort()).resume();
await Promise.all(JSON.parse(process.env.QUEUES).map(drain));
