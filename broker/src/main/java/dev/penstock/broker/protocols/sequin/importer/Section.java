package dev.penstock.broker.protocols.sequin.importer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.engine.resources.Problem;
import dev.penstock.broker.features.resources.VariableNames;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** An object of Sequin's file. It remembers which keys were read, so that all others can be listed. One thread. */
final class Section {

    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(\\w+)(?::-([^}]*))?}");

    /** What the sections of one file share. */
    record Context(
            Map<String, String> environment, VariableNames variables, Set<Problem> notes, Set<Problem> mistakes) {}

    /** A key that nobody has read, and its path below the section that was asked. */
    record Unread(Section owner, String name, String path) {}

    private final JsonNode json;
    private final String key;
    private final Context context;
    private final Set<String> read = new HashSet<>();
    private final Map<String, Section> children = new LinkedHashMap<>();
    private final Map<String, ObjectNode> secrets = new HashMap<>();

    Section(JsonNode json, String key, Context context) {
        this.json = json;
        this.key = key;
        this.context = context;
    }

    JsonNode get(String name) {
        read.add(name);
        return json.path(name);
    }

    boolean has(String name) {
        return json.hasNonNull(name);
    }

    boolean hasVariable(String name) {
        return VARIABLE.matcher(json.path(name).asText()).find();
    }

    /** Returns the value with its variables replaced, as Sequin reads it. */
    Optional<String> text(String name) {
        JsonNode value = get(name);
        return has(name) ? Optional.of(substituted(name, value)) : Optional.empty();
    }

    String required(String name) {
        if (!has(name)) {
            mistake(name, "required, but missing");
        }
        return text(name).orElse("");
    }

    boolean flag(String name, boolean otherwise) {
        String word = text(name).orElse(Boolean.toString(otherwise)).toLowerCase(Locale.ROOT);
        if (!word.matches("true|false")) {
            mistake(name, "expected true or false");
        }
        return word.equals("true");
    }

    Optional<Integer> number(String name) {
        Optional<String> digits = text(name).filter(text -> text.matches("[0-9]{1,9}"));
        if (has(name) && digits.isEmpty()) {
            mistake(name, "expected a whole number");
        }
        return digits.map(Integer::valueOf);
    }

    List<String> texts(String name) {
        return items(name).stream().map(item -> substituted(name, item)).toList();
    }

    Section section(String name) {
        return child(name, get(name));
    }

    List<Section> sections(String name) {
        List<JsonNode> items = items(name);
        return IntStream.range(0, items.size())
                .mapToObj(i -> child(name + "[" + i + "]", items.get(i)))
                .toList();
    }

    List<String> names() {
        return json.propertyStream().map(Map.Entry::getKey).toList();
    }

    /** Returns the entry of this list that the member of another section names. */
    Optional<Section> referredTo(String list, Section from, String member) {
        String name = from.required(member);
        return sections(list).stream()
                .filter(entry -> entry.required("name").equals(name))
                .findFirst();
    }

    /** Returns a reference to a variable. The secret itself is never copied. */
    ObjectNode secret(String name, String variableWords) {
        return secrets.computeIfAbsent(name, same -> {
            Matcher whole = VARIABLE.matcher(get(name).asText());
            String variable =
                    whole.matches() ? whole.group(1) : context.variables().next(variableWords);
            if (!whole.matches() || whole.group(2) != null) {
                note(name, "secrets are not copied; set the environment variable " + variable);
            }
            return JsonNodeFactory.instance.objectNode().put("env", variable);
        });
    }

    void note(String name, String message) {
        read.add(name);
        context.notes().add(new Problem(keyOf(name), message));
    }

    void mistake(String name, String message) {
        context.mistakes().add(new Problem(keyOf(name), message));
    }

    /** Lists none of its keys, because a note about the whole section covers them. */
    void skip() {
        json.fieldNames().forEachRemaining(read::add);
        children.values().forEach(Section::skip);
    }

    void noteUnread() {
        unread().forEach(one -> one.owner.note(one.name, "not converted"));
    }

    /** Returns the keys that were not read so far, also those of the sections below this one. */
    List<Unread> unread() {
        Stream<Unread> own = names().stream()
                .filter(name -> has(name) && !read.contains(name))
                .map(name -> new Unread(this, name, name));
        Stream<Unread> below = children.entrySet().stream()
                .flatMap(child -> child.getValue().unread().stream()
                        .map(one -> new Unread(one.owner, one.name, child.getKey() + "." + one.path)));
        return Stream.concat(own, below).toList();
    }

    private List<JsonNode> items(String name) {
        if (get(name).isArray()) {
            return get(name).valueStream().toList();
        }
        if (has(name)) {
            mistake(name, "expected a list");
        }
        return List.of();
    }

    private Section child(String name, JsonNode value) {
        if (!value.isObject() && !value.isMissingNode() && !value.isNull()) {
            mistake(name, "expected a section with keys of its own");
        }
        return children.computeIfAbsent(name, same -> new Section(value, keyOf(name), context));
    }

    private String substituted(String name, JsonNode value) {
        if (!value.isValueNode()) {
            mistake(name, "expected a single value");
        }
        return VARIABLE.matcher(value.asText()).replaceAll(found -> {
            String text = context.environment().getOrDefault(found.group(1), found.group(2));
            if (text == null) {
                mistake(name, "the environment variable " + found.group(1) + " is not set");
            }
            return text == null ? "" : Matcher.quoteReplacement(text);
        });
    }

    private String keyOf(String name) {
        return key.isEmpty() || name.isEmpty() ? key + name : key + "." + name;
    }
}
