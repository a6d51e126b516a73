// Programs that consume a group as they are. Names and keys stand in them only as quoted strings.
import {quote} from './shell.js';

/** @typedef {{base: string, group: Api.Group, token: string}} Target */

/** A string of JSON is also one of JavaScript and of Python. */
const text = JSON.stringify;

/** @param {string} token @returns {[id: string, secret: string]} */
const credentials = (token) => [token.slice(0, token.indexOf('.')), token.slice(token.indexOf('.') + 1)];

/** @param {Target} target */
const curl = ({base, group, token}) => `url=${quote(`${base}/v1/groups/${group.name}`)}
key=${quote(`Authorization: Bearer ${token}`)}

message=$(curl -sS "$url/receive" -H "$key" -d '{"wait":"60s"}')
printf '%s\\n' "$message"
receipt=$(printf '%s' "$message" | grep -o '"receipt":"[^"]*' | head -n 1 | cut -d'"' -f4)
[ -z "$receipt" ] || curl -sS "$url/ack" -H "$key" -d "{\\"receipts\\":[\\"$receipt\\"]}"`;

/** @param {Target} target */
const python = ({base, group, token}) => `# pip install boto3
import boto3, json

sqs = boto3.client(
    "sqs", endpoint_url=${text(base)}, region_name="us-east-1",
    aws_access_key_id=${text(credentials(token)[0])},
    aws_secret_access_key=${text(credentials(token)[1])})
queue = sqs.get_queue_url(QueueName=${text(group.sqs_queue ?? group.name)})["QueueUrl"]
while True:
    response = sqs.receive_message(QueueUrl=queue, MaxNumberOfMessages=10, WaitTimeSeconds=20)
    for message in response.get("Messages", []):
        event = json.loads(message["Body"])
        print(event["action"], event["record"], flush=True)  # your work
        sqs.delete_message(QueueUrl=queue, ReceiptHandle=message["ReceiptHandle"])`;

/** @param {Target} target */
const javaScript = ({base, group, token}) => `// npm install @aws-sdk/client-sqs, and save this as consumer.mjs
import {SQS} from "@aws-sdk/client-sqs";

const sqs = new SQS({
  endpoint: ${text(base)},
  useQueueUrlAsEndpoint: false,
  region: "us-east-1",
  credentials: {accessKeyId: ${text(credentials(token)[0])}, secretAccessKey: ${text(credentials(token)[1])}},
});
const {QueueUrl} = await sqs.getQueueUrl({QueueName: ${text(group.sqs_queue ?? group.name)}});
while (true) {
  const {Messages = []} = await sqs.receiveMessage({QueueUrl, MaxNumberOfMessages: 10, WaitTimeSeconds: 20});
  for (const {Body, ReceiptHandle} of Messages) {
    const event = JSON.parse(Body);
    console.log(event.action, event.record); // your work
    await sqs.deleteMessage({QueueUrl, ReceiptHandle});
  }
}`;

/** @param {Target} target */
const typeScript = ({base, group, token}) => `// Install penstock-client from Penstock's repository, as docs/recipes/typescript.md describes.
import {PenstockClient} from "penstock-client";

const client = new PenstockClient({
  url: ${text(base)},
  token: ${text(token)},
});
await client.consume(${text(group.name)}, async (event) => {
  console.log(event.action, event.record); // your work; if it throws, the message comes again
});`;

/** A stream of Pulse cannot use a group that was made otherwise, so it has a name of its own. @param {Api.Group} group */
export const pulseName = ({name, delivery}) => (delivery === 'pulse' ? name : `${name.replace(/\..*/, '').slice(0, 69)}-pulse`);

/** @param {Target} target */
function pulse({base, group, token}) {
    const table = /\.([A-Za-z]\w*)$/.exec(group.filter.tables?.[0] ?? '')?.[1] ?? 'yourModel';
    return `// npm install @prisma/extension-pulse @prisma/adapter-pg, in a project with a generated Prisma Client
import {PrismaPg} from "@prisma/adapter-pg";
import {PrismaClient} from "@prisma/client";
import {withPulse} from "@prisma/extension-pulse";

const adapter = new PrismaPg({connectionString: process.env.DATABASE_URL});
const prisma = new PrismaClient({adapter}).$extends(withPulse({
  endpoint: ${text(base)},
  apiKey: ${text(token)},
}));
// Use your own model of the table. The name is a consumer of its own, which follows that model.
const stream = await prisma.${table.charAt(0).toLowerCase()}${table.slice(1)}.stream({name: ${text(pulseName(group))}});
for await (const event of stream) {
  console.log(event.action, event); // your work
}`;
}

export const PULSE = 'Prisma Pulse';

/** @param {Target} target @returns {Record<string, string>} by language */
export const consumerSnippets = (target) => ({
    ...(target.group.delivery !== 'pulse'
        && {curl: curl(target), Python: python(target), JavaScript: javaScript(target), TypeScript: typeScript(target)}),
    [PULSE]: pulse(target),
});

/** @param {string} secret @returns {Record<string, string>} by language */
export const endpointSnippets = (secret) => ({
    JavaScript: `// npm install standardwebhooks, and save this as endpoint.mjs
import {createServer} from "node:http";
import {text} from "node:stream/consumers";
import {Webhook} from "standardwebhooks";

const webhook = new Webhook(${text(secret)});
createServer(async (request, response) => {
  try {
    console.log(webhook.verify(await text(request), request.headers)); // your work
    response.writeHead(204).end();
  } catch {
    response.writeHead(400).end();
  }
}).listen(3000);`,
});
