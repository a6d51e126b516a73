package dev.penstock.broker.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.engine.resources.Kind;
import dev.penstock.broker.node.api.ApiDocument.Operation;
import dev.penstock.broker.node.api.ClientCalls.Sent;
import dev.penstock.client.Event;
import dev.penstock.client.GroupInfo;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The Java client and the command line name routes and members by hand. Each of these names must be declared by a route. */
class ClientContractTest {

    private static final Path CLIENT = Path.of("../client/src/main/java/dev/penstock/client");
    private static final Path COMMANDS = Path.of("src/main/java/dev/penstock/broker/cli");
    private static final Pattern READ_MEMBER = Pattern.compile("\\.(?:path|hasNonNull)\\(\"(\\w+)\"\\)");

    private static ApiDocument document;
    private static List<Sent> requests;

    private final Set<String> undeclared = new TreeSet<>();

    @BeforeAll
    static void callTheClient() throws Exception {
        document = ApiDocument.read();
        requests = ClientCalls.all();
    }

    @Test
    void shouldSendOnlyDeclaredRoutesParametersAndMembers() {
        for (Sent sent : requests) {
            Operation operation = operationOf(sent);
            List<String> parameters = operation.parameters().stream()
                    .map(one -> one.path("name").asText())
                    .toList();
            found(Pattern.compile("([^&=]+)="), String.valueOf(sent.target().getRawQuery()))
                    .filter(name -> !parameters.contains(name))
                    .forEach(name -> undeclared.add(operation + " ?" + name));
            compareBody(
                    operation + " ",
                    sent.body(),
                    List.of(operation.node().at("/requestBody/content/application~1json/schema")));
        }

        assertThat(undeclared).isEmpty();
        assertThat(requests.stream().map(ClientContractTest::operationOf).distinct())
                .hasSizeGreaterThan(80);
    }

    @Test
    void shouldReadOnlyMembersThatTheRouteDeclares() throws IOException {
        Map<Class<?>, Set<String>> declared = new HashMap<>();
        for (Sent sent : requests) {
            Set<Class<?>> records = new HashSet<>();
            collectRecords(sent.caller().getGenericReturnType(), records);
            Set<String> members = members(operationOf(sent).node().path("responses"), new HashSet<>());
            records.forEach(record ->
                    declared.computeIfAbsent(record, any -> new HashSet<>()).addAll(members));
        }

        for (Map.Entry<Class<?>, Set<String>> record : declared.entrySet()) {
            readBy(record.getKey())
                    .filter(name -> !record.getValue().contains(name))
                    .forEach(name -> undeclared.add(record.getKey().getSimpleName() + "." + name));
        }

        assertThat(declared).containsKeys(GroupInfo.class, Event.class);
        assertThat(undeclared)
                .as("beside what the client takes from a header, or renames itself")
                .isSubsetOf("Difference.old_value", "Difference.new_value", "Received.log_index", "Settled.log_index");
    }

    @Test
    void shouldNameOnlyDeclaredPathsAndMembersInCommands() throws IOException {
        Set<String> members = members(document.root(), new HashSet<>());
        Stream.of(Kind.values()).map(Kind::section).forEach(members::add);
        // Only resource files have these.
        members.addAll(List.of("env", "file", "optional", "added_tables", "excluded_columns", "old_values"));

        try (Stream<Path> files = Files.walk(COMMANDS)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String source = Files.readString(file);
                Stream.concat(
                                found(READ_MEMBER, source).filter(name -> !members.contains(name)),
                                found(Pattern.compile("\"(/v1/[a-z/-]+)"), source)
                                        .filter(path -> document.operations().stream()
                                                .noneMatch(one -> path.endsWith("/")
                                                        ? one.path().startsWith(path + "{")
                                                        : one.path().equals(path))))
                        .forEach(name -> undeclared.add(file.getFileName() + " " + name));
            }
        }

        assertThat(undeclared).isEmpty();
    }

    private static Operation operationOf(Sent sent) {
        String request = sent.method() + " " + sent.target().getRawPath();
        return document.operations().stream()
                .filter(one -> request.matches(one.name().replaceAll("\\{\\w+}", "[^/]+")))
                .findFirst()
                .orElseThrow(() -> new AssertionError(sent.caller() + " sends " + request + ", which is no route"));
    }

    private void compareBody(String at, JsonNode body, List<JsonNode> schemas) {
        List<JsonNode> forms =
                schemas.stream().flatMap(ClientContractTest::alternatives).toList();
        body.forEachEntry((name, value) -> {
            List<JsonNode> inner = forms.stream()
                    .flatMap(form -> Stream.of(form.path("properties").path(name), form.path("additionalProperties")))
                    .filter(schema -> schema.isObject() || schema.booleanValue())
                    .toList();
            if (inner.isEmpty()) {
                undeclared.add(at + name);
            } else if (inner.stream().allMatch(JsonNode::isObject)) {
                compareBody(at + name + ".", value, inner);
            }
        });
    }

    private static Stream<JsonNode> alternatives(JsonNode reference) {
        JsonNode schema = document.resolve(reference);
        return Stream.concat(
                Stream.of(schema),
                Stream.of("anyOf", "oneOf", "allOf")
                        .flatMap(word -> schema.path(word).valueStream())
                        .flatMap(ClientContractTest::alternatives));
    }

    /** Returns the names of the members at any depth. */
    private static Set<String> members(JsonNode schema, Set<String> references) {
        Set<String> names = new HashSet<>();
        schema.path("properties").fieldNames().forEachRemaining(names::add);
        if (schema.has("$ref") && references.add(schema.get("$ref").asText())) {
            names.addAll(members(document.resolve(schema), references));
        }
        schema.forEach(inner -> names.addAll(members(inner, references)));
        return names;
    }

    private static void collectRecords(Type type, Set<Class<?>> records) {
        if (type instanceof ParameterizedType generic) {
            Stream.of(generic.getActualTypeArguments()).forEach(item -> collectRecords(item, records));
        } else if (type instanceof Class<?> record
                && record.isRecord()
                && ClientCalls.isOfClient(record)
                && records.add(record)) {
            Stream.of(record.getDeclaredMethods())
                    .forEach(method -> collectRecords(method.getGenericReturnType(), records));
        }
    }

    /** A record around a tree of JSON has the names of the members in its source, and any other in its components. */
    private static Stream<String> readBy(Class<?> record) throws IOException {
        List<Method> accessors = Stream.of(record.getRecordComponents())
                .map(RecordComponent::getAccessor)
                .toList();
        if (accessors.stream().anyMatch(one -> one.getName().equals("json"))) {
            String source = Files.readString(CLIENT.resolve(record.getNestHost().getSimpleName() + ".java"));
            Pattern own = Pattern.compile("(?ms)^" + (record.isMemberClass() ? "    " : "") + "public record "
                    + record.getSimpleName() + "\\((.*?)^" + (record.isMemberClass() ? "    }" : "}"));
            return found(own, source).flatMap(text -> found(READ_MEMBER, text));
        }
        return accessors.stream()
                .map(one -> one.isAnnotationPresent(JsonProperty.class)
                        ? one.getAnnotation(JsonProperty.class).value()
                        : one.getName().replaceAll("([A-Z])", "_$1").toLowerCase(Locale.ROOT));
    }

    private static Stream<String> found(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1));
    }
}
