package dev.penstock.broker.cli.resources;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.config.YamlFile;
import dev.penstock.base.settings.Setting;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.engine.resources.Kind;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Puts the addresses that a developer has named in the place of those in a resource file. Stateless. */
final class NamedDestinations {
    static final List<Kind> KINDS = List.of(Kind.WEBHOOK, Kind.SINK);

    /** The first of these that a type has takes the address. A queue comes before an endpoint, which would leave the queue that of the file. */
    private static final List<String> ADDRESSES =
            List.of("queue_url", "url", "database", "brokers", "target", "endpoint");

    private static final Pattern WITH_PASSWORD = Pattern.compile("://[^/?:]*:[^/?]*@");

    private NamedDestinations() {}

    /**
     * A webhook or a sink without an address keeps only its name, so that none of its variables and files is read.
     *
     * @param variables gets the addresses, because one with a password must not stand in the file
     */
    static void replace(YamlFile yaml, Map<String, String> destinations, Map<String, String> variables) {
        Set<String> unknown = new TreeSet<>(destinations.keySet());
        for (Kind kind : KINDS) {
            for (JsonNode resource : yaml.content().path(kind.section())) {
                if (resource instanceof ObjectNode members) {
                    String name = members.path("name").asText();
                    String address = destinations.get(name);
                    unknown.remove(name);
                    if (address == null) {
                        members.retain("name", "type");
                    } else {
                        redirect(kind, members, address, variables);
                    }
                }
            }
        }
        if (!unknown.isEmpty()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--destination: the resource file has no webhook or sink " + String.join(", ", unknown),
                    "");
        }
    }

    private static void redirect(Kind kind, ObjectNode members, String address, Map<String, String> variables) {
        List<String> known = ResourceFile.DEFINITIONS.of(kind, members).stream()
                .map(Setting::name)
                .toList();
        String member = address.startsWith("arn:")
                ? "topic_arn"
                : ADDRESSES.stream().filter(known::contains).findFirst().orElse("endpoint");
        members.remove(ADDRESSES).remove("proxy");
        if (WITH_PASSWORD.matcher(address).find()) {
            members.remove(List.of("user", "password"));
        }
        if (member.equals("target")) {
            // Without an endpoint, the target of an archive can only be a directory.
            members.remove(List.of("access_key_id", "secret_access_key"));
        }
        if (member.equals("brokers")) {
            Stream.of(address.split(",", -1)).forEach(members.putArray(member)::add);
        } else {
            String variable =
                    "DESTINATION_OF_" + members.path("name").asText().replaceAll("\\W", "_") + "_" + variables.size();
            variables.put(variable, address);
            members.put(member, "${" + variable + "}");
        }
    }
}
