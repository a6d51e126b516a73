package dev.penstock.broker.protocols.sequin.importer;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.ports.Risk;
import dev.penstock.base.text.Excerpt;
import dev.penstock.broker.engine.resources.Kind;
import dev.penstock.expressions.formats.Format;
import dev.penstock.sinks.types.webhook.HeaderNames;
import dev.penstock.storage.model.Webhook;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Converts the destination of one of Sequin's sinks into members of a resource. */
record SequinDestination(Section root, Section sink, ObjectNode members) {

    private static final int MAX_SINK_BATCH = 1_000;

    /** Returns the kind of the resource, or nothing if Penstock has no such destination. */
    Optional<Kind> convert() {
        Section destination = sink.section("destination");
        String type = destination.required("type");
        return switch (type) {
            case "sequin_stream" -> Optional.of(Kind.GROUP);
            case "sqs" -> destination.has("queue_url") ? queue(destination, type) : ownQueue(destination);
            case "sns" ->
                destination.has("topic_arn") ? queue(destination, type) : skipped("a function chooses its topics");
            case "redis", "redis_stream", "redis_string", "rabbitmq", "nats" -> queue(destination, type);
            case "webhook" -> webhook(destination);
            case "kafka" -> kafka(destination);
            case "elasticsearch", "meilisearch", "typesense" -> search(destination, type);
            default -> skipped("Penstock has no sink of the type " + Excerpt.of(type));
        };
    }

    private Optional<Kind> skipped(String why) {
        sink.note("", "not converted, because " + why);
        sink.skip();
        return Optional.empty();
    }

    private Optional<Kind> queue(Section destination, String type) {
        new SequinQueue(destination, members, sink.required("database"), name -> secret(destination, name, name))
                .convert(type);
        batchSize(destination, MAX_SINK_BATCH);
        keepMessages();
        return Optional.of(Kind.SINK);
    }

    private Optional<Kind> ownQueue(Section destination) {
        destination.note("", "converted to a group, which is an SQS queue itself; point the consumers at Penstock");
        destination.skip();
        keepMessages();
        return Optional.of(Kind.GROUP);
    }

    private Optional<Kind> webhook(Section destination) {
        Section endpoint =
                root.referredTo("http_endpoints", destination, "http_endpoint").orElse(null);
        if (endpoint == null || !endpoint.has("url")) {
            return skipped("the file has no URL for its endpoint");
        }
        String[] url = endpoint.required("url").split("\\?", 2);
        String path = destination.text("http_endpoint_path").orElse("");
        String base = url[0].replaceFirst("//[^/]*@", "//");
        if (!base.equals(url[0])) {
            endpoint.note("url", "its credentials are not copied; add an Authorization header");
        }
        members.put(
                "url",
                (path.isEmpty() ? base : base.replaceFirst("/$", "") + "/" + path.replaceFirst("^/", ""))
                        + (url.length > 1 ? "?" + url[1] : ""));
        headers(endpoint, "headers");
        headers(endpoint, "encrypted_headers");
        if (destination.flag("batch", true)) {
            batchSize(destination, Webhook.MAX_BATCH_SIZE);
            members.put("envelope", "data");
        }
        keepMessages();
        return Optional.of(Kind.WEBHOOK);
    }

    /** The sink's own transform, which is converted later, replaces this one. */
    private void keepMessages() {
        members.putObject("transform").put("format", Format.SEQUIN.word());
    }

    /** Sequin takes a map, or a list of keys and values. */
    private void headers(Section endpoint, String member) {
        boolean isEncrypted = !member.equals("headers");
        if (endpoint.get(member).isObject()) {
            Section map = endpoint.section(member);
            map.names().forEach(name -> header(endpoint, name, map, name, isEncrypted));
        } else {
            endpoint.sections(member)
                    .forEach(pair -> header(endpoint, pair.required("key"), pair, "value", isEncrypted));
        }
    }

    private void header(Section endpoint, String field, Section owner, String valueKey, boolean isEncrypted) {
        String name = field.toLowerCase(Locale.ROOT);
        if (!HeaderNames.isAllowed(name) || name.equals("content-encoding")) {
            owner.note(valueKey, "not converted, because Penstock decides about this header field");
        } else if (isEncrypted || owner.hasVariable(valueKey) || name.matches(".*(auth|key|token|secret).*")) {
            members.withObjectProperty("headers")
                    .set(name, owner.secret(valueKey, "endpoint_" + endpoint.required("name") + "_" + name));
        } else {
            members.withObjectProperty("headers").put(name, owner.required(valueKey));
        }
    }

    private Optional<Kind> kafka(Section destination) {
        Optional<String> sasl = destination
                .text("sasl_mechanism")
                .map(word -> word.toLowerCase(Locale.ROOT).replace('_', '-'));
        if (!sasl.orElse("plain").matches("plain|scram-sha-(256|512)|aws-msk-iam")) {
            return skipped("Penstock does not have its SASL mechanism");
        }
        ArrayNode brokers = members.put("type", "kafka").putArray("brokers");
        Stream.of(destination.required("hosts").split(",", -1))
                .map(String::strip)
                .forEach(brokers::add);
        destination.text("topic").ifPresent(topic -> members.put("topic", SequinSelection.quoted(topic)));
        // Sequin's consumers expect a value in every record.
        members.put("tombstones", false).put("tls", destination.flag("tls", false));
        if (sasl.orElse("").equals("aws-msk-iam")) {
            members.put("iam", true).put("tls", true);
            destination.text("aws_region").ifPresent(region -> members.put("region", region));
            destination.note(
                    "sasl_mechanism",
                    "it uses the node's credentials, so list its brokers in aws.sinks of each node's configuration");
        } else if (sasl.isPresent()) {
            members.put("sasl", sasl.get()).put("user", destination.required("username"));
            secret(destination, "password", "password");
        }
        if (!destination.text("compression").orElse("").equals("snappy")) {
            destination.text("compression").ifPresent(word -> members.put("compression", word));
        } else {
            destination.note("compression", "not converted; Penstock has gzip, lz4 and zstd");
        }
        batchSize(destination, MAX_SINK_BATCH);
        destination.note("", "the keys of the records differ from Sequin's");
        keepMessages();
        return Optional.of(Kind.SINK);
    }

    private Optional<Kind> search(Section destination, String type) {
        String authentication = destination.text("auth_type").orElse("api_key");
        members.put("type", type)
                .put("endpoint", destination.required("endpoint_url").replaceFirst("//[^/]*@", "//"));
        destination
                .text(type.equals("typesense") ? "collection_name" : "index_name")
                .ifPresent(index -> members.put("index", SequinSelection.quoted(index)));
        String key = type.equals("elasticsearch") ? "auth_value" : "api_key";
        if (authentication.equals("api_key") && destination.has(key)) {
            secret(destination, key, "api_key");
        } else if (!authentication.equals("none")) {
            destination.note(
                    key,
                    "no credentials were converted; if the server needs them, add 'user' and 'password', or 'api_key'");
        }
        if (!type.equals("elasticsearch")) {
            // A mirror would delete documents that the user may want to keep.
            members.withArrayProperty("accept").add(Risk.UNORDERED_DESTINATION.word());
            destination.note(
                    "type",
                    "a late request can leave an old document; if only this sink writes the index, set 'mirror: true' in place of accepting unordered_destination");
        }
        destination.text("timeout_seconds").ifPresent(seconds -> members.put("timeout", seconds + "s"));
        batchSize(destination, MAX_SINK_BATCH);
        destination.note(
                "",
                "a document is the row, and its id is the row's key; fill a new index if Sequin's has other documents or ids");
        return Optional.of(Kind.SINK);
    }

    private void secret(Section destination, String from, String to) {
        members.set(to, destination.secret(from, "sink_" + members.path("name").asText() + "_" + to));
    }

    private void batchSize(Section destination, int max) {
        Section owner = destination.has("batch_size") ? destination : sink;
        owner.number("batch_size").ifPresent(size -> {
            members.put("batch_size", Math.min(size, max));
            if (size > max) {
                owner.note("batch_size", "lowered to " + max);
            }
        });
    }
}
