package dev.penstock.broker.protocols.sequin.importer;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.sinks.types.queues.Names;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Converts a destination in SQS, SNS, Redis, RabbitMQ or NATS into members of a sink.
 *
 * @param database the name of the source in Sequin, which is a part of its subjects
 * @param secrets converts the secret of a name
 */
record SequinQueue(Section destination, ObjectNode members, String database, Consumer<String> secrets) {

    void convert(String type) {
        members.put("type", type.startsWith("redis") ? "redis" : type);
        switch (type) {
            case "sqs" -> aws("queue_url");
            case "sns" -> aws("topic_arn");
            case "rabbitmq" -> rabbit();
            case "nats" -> nats();
            case "redis_string" -> redisCache();
            default -> redisStream();
        }
    }

    private void aws(String target) {
        copy(target, target);
        copy("region", "region");
        // The name of the queue or topic says the same.
        destination.flag("is_fifo", false);
        if (!members.path(target).asText().endsWith(".fifo")) {
            members.put("ordering", "none");
            destination.note(target, "only a FIFO queue or topic keeps the changes of a row in order");
        }
        if (destination.flag("use_emulator", false)) {
            copy("emulator_base_url", "endpoint");
        }
        if (destination.flag("use_task_role", false) || !destination.has("access_key_id")) {
            destination.note(
                    "", "it uses the node's credentials, so list it in aws.sinks of each node's configuration");
        } else {
            copy("access_key_id", "access_key_id");
            secrets.accept("secret_access_key");
        }
    }

    private void rabbit() {
        server("amqp", "amqps", destination.text("virtual_host").filter(host -> !host.equals("/")));
        copy("exchange", "exchange");
        members.put("routing_key", subject());
        destination.note("", "a message without a route holds the sink, whereas Sequin lets RabbitMQ drop it");
    }

    private void nats() {
        server("nats", "tls", Optional.empty());
        secretIfGiven("jwt");
        secretIfGiven("nkey_seed");
        members.put("subject", subject());
        destination.note("", "a stream of JetStream must store the subjects, because only that confirms a message");
    }

    private void redisStream() {
        server("redis", "rediss", destination.text("database"));
        members.put(
                        "key",
                        destination
                                .text("stream_key")
                                .map(SequinSelection::quoted)
                                .orElse("'sequin.' + metadata.schema + '.' + metadata.table"))
                .put("flatten", true);
    }

    private void redisCache() {
        server("redis", "rediss", destination.text("database"));
        members.put("structure", "cache").put("prefix", "sequin");
        destination.text("expire_ms").ifPresent(millis -> members.put("ttl", millis + "ms"));
        destination.note(
                "",
                "the keys are sequin:SCHEMA.TABLE:KEY; for Sequin's, replace 'prefix' with a 'key' such as 'sequin:' + metadata.table + ':' + record.id");
    }

    private String subject() {
        return SequinSelection.quoted("sequin." + database + ".")
                + " + metadata.schema + '.' + metadata.table + '.' + action";
    }

    private void server(String plain, String secure, Optional<String> path) {
        String host = destination.required("host");
        members.put(
                "endpoint",
                (destination.flag("tls", false) ? secure : plain) + "://"
                        + (host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host)
                        + destination.number("port").map(port -> ":" + port).orElse("")
                        + path.map(text -> "/" + Names.escaped(text)).orElse(""));
        copy("username", "user");
        secretIfGiven("password");
    }

    private void copy(String from, String to) {
        destination.text(from).filter(text -> !text.isEmpty()).ifPresent(text -> members.put(to, text));
    }

    private void secretIfGiven(String name) {
        if (!destination.get(name).asText("").isEmpty()) {
            secrets.accept(name);
        }
    }
}
