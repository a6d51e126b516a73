package dev.penstock.broker.cli.resources;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.penstock.base.settings.Setting;
import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.engine.resources.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Takes a node through random files. The settings come from their definitions, so a new one is covered too. */
@Tag("slow")
class ResourceRoundTripTest {

    private static final ObjectMapper YAML = new YAMLMapper();
    private static final List<String> TEXTS = List.of(
            "",
            " ",
            "null",
            "Null",
            "~",
            "yes",
            "true",
            "True",
            "007",
            "1.10",
            "1e3",
            "0x1F",
            "12",
            "a: b",
            "a #b",
            "- x",
            "*x",
            "&x",
            "{env: X}",
            "'",
            "\"",
            "\\",
            "two\nlines\n",
            "a\r\nb",
            "\t",
            "Zo\u00eb \ud83d\ude00",
            "a\u0085b\u2028",
            "\ufeff",
            "$${X}",
            "<<");

    /** Settings that are valid only together with others. */
    private static final Set<String> DEPENDENT = Set.of(
            "type",
            "ordering",
            "mode",
            "remove_unmatched",
            "backfill",
            "exclusive_backfill",
            "paced_backfill",
            "content_based_deduplication",
            "sasl",
            "iam",
            "verify_every",
            "mirror",
            "compact",
            "create_topics");

    /** Each line has a section, a resource, and after bars the members that it may have. */
    private static final String TEMPLATES = """
            sources | name: crm, url: 'postgres://me@127.0.0.1/crm?sslmode=require' | password: {env: SECRET} | tables: [b.b, a.a] | bigint: safe
            streams | name: main, retention: {} | retention: {time: 36h, bytes: 1GB} | retention: {time: 7d, hold_bytes: 2GiB, disk_share: 50}
            groups | name: '%s', accept: [missed_events, unknown_names] | mode: rows | ordering: key, key_columns: {'t_*.a': [b, a]} | start: earliest | dead_letter_group: dead
            groups | name: '%s', accept: [unknown_names] | filter: {tables: [public.*, audit.log], actions: [update, insert]} | filter: {where: "record.a == '#'"}
            queues | name: '%s' | ordering: key, content_based_deduplication: true | attributes: {KmsDataKeyReusePeriodSeconds: 60} | attributes: {SqsManagedSseEnabled: true}
            webhooks | name: '%s', url: 'http://127.0.0.1:1/a', filter: {tables: ['*.*']} | secret: {env: SIGNING} | headers: {X-A: 1, x_a: {env: SECRET}} | proxy: none
            webhooks | name: '%s', url: 'http://127.0.0.1:1/b', filter: {tables: ['*.*']} | path: "'/' + id" | envelope: data | event_headers: {X-Id: id} | transform: {format: row} | filter: {tables: [audit.log], actions: [read]}
            sinks | name: '%s', type: kafka, brokers: ['127.0.0.1:1'], create_topics: true, filter: {tables: ['*.*']} | sasl: plain, user: me, password: {env: SECRET} | topic: "'t'"
            sinks | name: '%s', type: postgres, database: 'postgres://me@127.0.0.1/copy', accept: [missing_old_values], filter: {tables: ['*.*']} | password: {env: SECRET} | transform: {mask: {audit.log: [line]}} | mirror: false
            sinks | name: '%s', type: typesense, accept: [unordered_destination], endpoint: 'http://127.0.0.1:1', api_key: {env: SECRET}, filter: {tables: ['*.*']} | index: items, id: metadata.schema + metadata.table + record.id | remove_unmatched: false, verify_every: 1h | filter: {tables: [audit.log]}
            keys | id: app, scopes: [send, 'read:*'], secret: {env: SECRET} | scopes: ['consume:a*', monitor]
            """;

    @TempDir
    Path home;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("penstock.seeds", 3));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldFindUnchangedWhatWasAppliedOrExportedAndRebuildIt(long seed) throws IOException {
        Random random = new Random(seed);
        try (ResourceNode cluster = new ResourceNode(home);
                ResourceNode rebuilt = new ResourceNode(home)) {
            // A third secret would be refused during the overlap of the first two.
            cluster.environment.put("SIGNING", secret(random));
            String exported = "";
            for (int round = 0; round < 4; round++) {
                cluster.environment.put("SECRET", secret(random));
                String file = YAML.writeValueAsString(document(random));

                // A later round gives a resource other causes of the limitations that its template accepts.
                cluster.apply(
                        file,
                        "--prune",
                        "--allow-replace",
                        "--accept",
                        "missed_events,missing_old_values,unknown_names,unordered_destination");
                exported = cluster.run("export").out();

                cluster.assertUnchangedBy(file);
                cluster.assertUnchangedBy(exported);
                assertThat(exported).doesNotContain("whsec_");
            }
            Pattern.compile("env: ([A-Z]+_\\w+)")
                    .matcher(exported)
                    .results()
                    .map(found -> found.group(1))
                    .forEach(variable -> rebuilt.environment.put(variable, valueOf(variable, random)));
            rebuilt.apply(exported);
            assertThat(rebuilt.run("export").out()).isEqualTo(exported);
        }
    }

    @Test
    void shouldHaveASchemaThatAcceptsValidFilesOnly() throws IOException {
        Schema schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
                .getSchema(CliRun.of(home, "schema").out());

        for (int seed = 0; seed < 10; seed++) {
            assertThat(schema.validate(document(new Random(seed)))).isEmpty();
        }
        for (String wrong : List.of(
                "groups: [{name: g, filter: {actions: [x]}}]",
                "groups: [{name: g, mod: rows}]",
                "sinks: [{name: s, type: kafka}]",
                "keys: [{id: k, scopes: [read], secret: plain}]")) {
            assertThat(schema.validate(YAML.readTree(wrong))).as(wrong).isNotEmpty();
        }
    }

    private static String valueOf(String variable, Random random) {
        if (variable.matches(".*_URL(_\\d+)?")) {
            return "http://127.0.0.1:1/c";
        }
        return variable.contains("PROXY") ? "none" : secret(random);
    }

    private static String secret(Random random) {
        return "whsec_" + Integer.toString(random.nextInt(2)).repeat(32);
    }

    private static ObjectNode document(Random random) throws IOException {
        ObjectNode document = YAML.createObjectNode();
        List<String> names =
                new ArrayList<>(List.of("-", "--", "007", "no", "null", "a-b", "a_b", "1e3", "12", "True", "g"));
        Collections.swap(names, random.nextInt(names.size()), random.nextInt(names.size()));
        for (String line : TEMPLATES.lines().toList()) {
            String[] parts = line.replace("%s", names.remove(0)).split(" \\| ", -1);
            Kind kind = Stream.of(Kind.values())
                    .filter(one -> one.section().equals(parts[0]))
                    .findFirst()
                    .orElseThrow();
            if (kind == Kind.KEY || random.nextInt(6) > 0) {
                ObjectNode resource = document.withArrayProperty(parts[0]).addObject();
                for (int i = 1; i < parts.length; i++) {
                    if (i == 1 || random.nextBoolean()) {
                        resource.setAll((ObjectNode) YAML.readTree("{" + parts[i] + "}"));
                    }
                }
                ResourceFile.DEFINITIONS.of(kind, resource).stream()
                        .filter(setting -> !DEPENDENT.contains(setting.name()) && random.nextBoolean())
                        .forEach(setting -> draw(random, setting, resource));
            }
        }
        return document;
    }

    private static void draw(Random random, Setting<?> setting, ObjectNode resource) {
        JsonNode value = switch (setting.type().argument()) {
            case FLAG -> BooleanNode.valueOf(random.nextBoolean());
            case NUMBER -> YAML.getNodeFactory().numberNode(random.nextInt(40) / 8.0);
            case INTEGER -> IntNode.valueOf(1 << random.nextInt(12));
            case DURATION -> TextNode.valueOf(pick(random, List.of("0", "1500ms", "20", "PT1M", "2m")));
            case WORD ->
                TextNode.valueOf(pick(random, List.of(setting.type().label().split("\\|", -1))));
            default ->
                setting.name().equals("tags")
                        ? YAML.createObjectNode()
                                .put(pick(random, TEXTS), pick(random, TEXTS))
                                .put("a", pick(random, TEXTS))
                                .without("")
                        : null;
        };
        try {
            if (value != null) {
                setting.canonical(value);
                resource.set(setting.name(), value);
            }
        } catch (IllegalArgumentException outOfRange) {
            // The setting keeps its default.
        }
    }

    private static String pick(Random random, List<String> texts) {
        return texts.get(random.nextInt(texts.size()));
    }
}
