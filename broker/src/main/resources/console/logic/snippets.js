// Programs that consume a group as they are. Names and keys stand in them only as quoted strings.
import {quote} from './shell.js';
import {formatOf} from './transform.js';

/** @typedef {{base: string, group: Api.Group, token: string, model?: string}} Target `model` is that of Prisma */

/** A string of JSON is also one of Java, JavaScript and Python. */
const text = JSON.stringify;

/** @param {string} token @returns {[id: string, secret: string]} */
const credentials = (token) => [token.slice(0, token.indexOf('.')), token.slice(token.indexOf('.') + 1)];

/** @type {Record<string, string[]>} the members that say what has changed. A row and a body have no fixed ones. */
const MEMBERS = {
    native: ['action', 'record', 'changes'], sequin: ['action', 'record', 'changes'], cloudevents: ['type', 'data'],
    debezium: ['op', 'before', 'after'], 'debezium-legacy': ['op', 'before', 'after'], 'debezium-schema': ['payload'],
};

/** What a program prints of its variable `event`. @param {Api.Group} group @param {(name: string) => string} member */
const printed = (group, member, separator = ', ') => (!group.queue && MEMBERS[formatOf(group)]?.map(member).join(separator)) || 'event';

/** @param {Target} target */
const curl = ({base, group, token}) => `url=${quote(`${base}/v1/groups/${group.name}`)}
key=${quote(`Authorization: Bearer ${token}`)}

message=$(curl -sS "$url/receive" -H "$key" -d '{"wait":"60s"}')
printf '%s\\n' "$message"
receipt=$(printf '%s' "$message" | grep -o '"receipt":"[^"]*' | head -n 1 | cut -d'"' -f4)
[ -z "$receipt" ] || curl -sS "$url/ack" -H "$key" -d "{\\"receipts\\":[\\"$receipt\\"]}"`;

/** @param {Target} target */
const python = ({base, group, token}) => `# pip install PENSTOCK/client/python, from Penstock's archive or checkout
from penstock import Message, PenstockClient

def handle(message: Message) -> None:
    # Your work. If it raises, the message comes again.
    event = message.event.${group.queue ? 'record' : 'json'}
    print(${printed(group, (name) => `event.get("${name}")`)}, flush=True)

client = PenstockClient(${text(base)}, ${text(token)})
client.consume(${text(group.name)}, handle)`;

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
    const event = ${group.queue ? 'Body' : 'JSON.parse(Body)'};
    console.log(${printed(group, (name) => `event.${name}`)}); // your work
    await sqs.deleteMessage({QueueUrl, ReceiptHandle});
  }
}`;

/** @param {Api.Group} group */
function typedClient(group) {
    const format = formatOf(group);
    const members = MEMBERS[format]?.map((name) => `${name}: unknown`).join('; ');
    return format === 'native' ? 'client' : `client.shaped<${members ? `{${members}}` : 'unknown'}>()`;
}

/** It has no `await` at the top, which a CommonJS project refuses. @param {Target} target */
const typeScript = ({base, group, token}) => `// npm install PENSTOCK/client/penstock-client-*.tgz, from Penstock's archive
import {${group.queue ? 'bodyOf, ' : ''}PenstockClient} from "penstock-client";

const client = new PenstockClient({
  url: ${text(base)},
  token: ${text(token)},
});
void ${typedClient(group)}.consume(${text(group.name)}, async (event) => {
  // Your work. If it throws, the message comes again.
  console.log(${group.queue ? 'event.action === "message" ? bodyOf(event) : event' : printed(group, (name) => `event.${name}`)});
});`;

/** @param {Target} target */
const java = ({base, group, token}) => `// Save this as Consumer.java. It needs dev.penstock:penstock-client,
// from the Maven repository client/maven in Penstock's archive.
import dev.penstock.client.*;
import java.net.URI;

public class Consumer {
    public static void main(String[] args) {
        var client = new PenstockClient(URI.create(${text(base)}), ${text(token)});
        GroupConsumer consumer = client.consumer(${text(group.name)}, message -> {
            // Your work. If it throws, the message comes again.
            var event = message.event().${group.queue ? 'row' : 'body'}();
            System.out.println(${printed(group, (name) => `event.get("${name}")`, ' + " " + ')});
        }, ConsumeOptions.defaults());
        Runtime.getRuntime().addShutdownHook(new Thread(consumer::close));
        consumer.run();
    }
}`;

/** A model has the name of its table, unless it has `@@map`. @param {Api.Group} group */
export const modelOf = ({filter}) => /\.([A-Za-z]\w*)$/.exec(filter.tables?.[0] ?? '')?.[1] ?? 'YourModel';

/** The options are a variable, because Pulse's types refuse `endpoint` in a literal. @param {Target} target */
const pulse = ({base, group, token, model = modelOf(group)}) => `// npm install @prisma/extension-pulse @prisma/adapter-pg
import {PrismaPg} from "@prisma/adapter-pg";
import {PrismaClient} from "@prisma/client"; // or the output of your generator
import {withPulse} from "@prisma/extension-pulse";

const penstock = {
  endpoint: ${text(base)},
  apiKey: ${text(token)},
};
const adapter = new PrismaPg({connectionString: process.env["DATABASE_URL"]});
const prisma = new PrismaClient({adapter}).$extends(withPulse(penstock));

async function main() {
  // The name is that of the group, whose filter applies.
  const stream = await prisma.${model.charAt(0).toLowerCase()}${model.slice(1)}.stream({name: ${text(group.name)}});
  for await (const event of stream) {
    console.log(event.action, event); // your work
  }
}
void main();`;

/** @param {Target} target @returns {Record<string, string>} by language */
export const consumerSnippets = (target) => (target.group.delivery === 'pulse'
    ? {TypeScript: pulse(target)}
    : {curl: curl(target), Python: python(target), JavaScript: javaScript(target), TypeScript: typeScript(target), Java: java(target)});

/** The arguments of `listen`. An endpoint on another host is usually behind a proxy. @param {string} url */
function listening(url) {
    const [, host, port = '3000'] = /^http:\/\/(?:(localhost|127\.0\.0\.1)|[^/:]+):(\d+)/.exec(url) ?? [];
    return host ? `${port}, "127.0.0.1"` : port;
}

/** @param {string} secret @param {string} url of the webhook @returns {Record<string, string>} by language */
export const endpointSnippets = (secret, url) => ({
    JavaScript: `// npm install standardwebhooks, and save this as endpoint.mjs
import {createServer} from "node:http";
import {text} from "node:stream/consumers";
import {Webhook} from "standardwebhooks";

const webhook = new Webhook(${text(secret)});
createServer(async (request, response) => {
  try {
    const body = webhook.verify(await text(request), request.headers);
    console.log(request.method, request.url, JSON.stringify(body)); // your work
    response.writeHead(204).end();
  } catch (error) {
    console.error(error);
    response.writeHead(400).end();
  }
}).listen(${listening(url)});`,
});

/** The name of a group has no quotes. @param {Api.Group} queue */
export const sendingSql = ({name}) => `SELECT pg_logical_emit_message(true, 'penstock:q:${name}', 'Hello');`;
