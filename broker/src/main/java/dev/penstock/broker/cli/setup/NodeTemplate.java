package dev.penstock.broker.cli.setup;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.penstock.base.config.Address;
import dev.penstock.base.tls.PemFiles;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.client.ClusterMembers.Member;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The configuration of an existing node, from which that of a new one is made. Secrets are not resolved, because their
 * environment variables exist on the nodes only.
 */
public final class NodeTemplate {

    private static final YAMLMapper YAML = YAMLMapper.builder()
            .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
            .disable(YAMLGenerator.Feature.SPLIT_LINES)
            .enable(YAMLGenerator.Feature.INDENT_ARRAYS_WITH_INDICATOR)
            .build();

    private final Path file;
    private final ObjectNode settings;

    private NodeTemplate(Path file, ObjectNode settings) {
        this.file = file;
        this.settings = settings;
    }

    public static NodeTemplate read(Path file) {
        try (JsonParser parser = YAML.createParser(file.toFile())) {
            if (parser.nextToken() == JsonToken.START_OBJECT) {
                return new NodeTemplate(file, (ObjectNode) tree(parser));
            }
        } catch (IOException e) {
            // The parser's message would quote a line, which may have a secret.
            throw unusable(file, "cannot be read as YAML (" + e.getClass().getSimpleName() + ")");
        }
        throw unusable(file, "is not a configuration");
    }

    private static CommandFailed unusable(Path file, String why) {
        return new CommandFailed(ExitCode.USAGE, file + " " + why, "name the configuration of a member with --like");
    }

    /** Keeps each scalar as its text, as a node does: a secret such as 0123 is not a number. */
    private static JsonNode tree(JsonParser parser) throws IOException {
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        if (parser.hasToken(JsonToken.START_OBJECT)) {
            ObjectNode object = nodes.objectNode();
            for (String key = parser.nextFieldName(); key != null; key = parser.nextFieldName()) {
                parser.nextToken();
                object.set(key, tree(parser));
            }
            return object;
        }
        if (parser.hasToken(JsonToken.START_ARRAY)) {
            ArrayNode array = nodes.arrayNode();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                array.add(tree(parser));
            }
            return array;
        }
        if (parser.getText().equals("true") || parser.getText().equals("false")) {
            return nodes.booleanNode(Boolean.parseBoolean(parser.getText()));
        }
        return parser.hasToken(JsonToken.VALUE_NULL) ? nodes.nullNode() : nodes.textNode(parser.getText());
    }

    public void requireCluster(String clusterId) {
        if (!settings.at("/cluster/id").asText().equals(clusterId)) {
            throw unusable(file, "is not for the cluster " + clusterId + ", which the URL leads to");
        }
    }

    /** @param port http or raft */
    public boolean hasTls(String port) {
        return settings.path(port).path("tls").isObject();
    }

    /** Returns whether the HTTP port has the files of {@code init}, with a certificate of this authority. */
    public boolean hasHttpCertificateOf(Path authority) {
        try {
            return settings.at("/http/tls/certificate_file").asText().equals(CertificateFiles.HTTP_CERTIFICATE)
                    && settings.at("/http/tls/key_file").asText().equals(CertificateFiles.HTTP_KEY)
                    && PemFiles.certificates(file.resolveSibling(CertificateFiles.HTTP_CERTIFICATE))
                            .getFirst()
                            .getIssuerX500Principal()
                            .equals(PemFiles.certificates(authority).getFirst().getSubjectX500Principal());
        } catch (IOException unreadable) {
            return false;
        }
    }

    public Optional<URI> clientUrl() {
        return Optional.ofNullable(settings.at("/http/client_url").textValue()).map(NodeAddresses::clientUrl);
    }

    /** Content by file name: the configuration of the new node, and the files with secrets that lie beside the template. */
    public Map<String, String> filesOf(String id, Address http, List<Member> others) {
        Map<String, String> files = new LinkedHashMap<>();
        files.put(ClusterPlan.CONFIG_FILE, yaml(id, http, others));
        for (JsonNode name : settings.findValues("file")) {
            Path secret = Path.of(name.asText()).normalize();
            if (!name.equals(settings.at("/log/file")) && !secret.isAbsolute() && !secret.startsWith("..")) {
                files.put(secret.toString(), content(file.resolveSibling(secret)));
            }
        }
        return files;
    }

    private String content(Path secret) {
        try {
            return Files.readString(secret);
        } catch (IOException e) {
            throw unusable(file, "names the file " + secret + ", which cannot be read");
        }
    }

    private String yaml(String id, Address http, List<Member> others) {
        ObjectNode own = settings.deepCopy();
        ObjectNode node = section(own, "node").put("id", id).put("join", true);
        boolean sharesHost = others.stream()
                .anyMatch(member -> Address.parse(member.http()).host().equals(http.host()));
        if (sharesHost || http.isLoopback()) {
            node.put("data_dir", "data");
        }
        Address raft = NodeAddresses.raftOf(http);
        bind(section(own, "http"), http);
        bind(section(own, "raft"), raft);
        if (hasTls("raft")) {
            section(section(own, "raft"), "tls")
                    .put("certificate_file", CertificateFiles.CERTIFICATE)
                    .put("key_file", CertificateFiles.KEY)
                    .put("ca_file", CertificateFiles.AUTHORITY);
        }
        own.remove("peers");
        List<Member> peers = new ArrayList<>(others);
        peers.add(new Member(id, "", http.toString(), raft.toString()));
        return "# Node " + id + ", for " + http.host() + ".\n"
                + "# Contains secrets: keep its mode at 0600. All settings: docs/reference/configuration.md\n"
                + text(own)
                + peers.stream()
                        .sorted(Comparator.comparing(Member::id))
                        .map(peer -> ClusterPlan.peer(peer.id(), peer.http(), peer.raft()))
                        .collect(Collectors.joining("\n", "peers:\n", "\n"));
    }

    private static ObjectNode section(ObjectNode parent, String name) {
        return parent.get(name) instanceof ObjectNode present ? present : parent.putObject(name);
    }

    private static void bind(ObjectNode port, Address address) {
        port.put("bind", (address.isLoopback() ? address : new Address("0.0.0.0", address.port())).toString());
        port.remove("advertise");
    }

    private static String text(ObjectNode settings) {
        try {
            return YAML.writeValueAsString(settings);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
