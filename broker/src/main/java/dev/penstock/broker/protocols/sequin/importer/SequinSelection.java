package dev.penstock.broker.protocols.sequin.importer;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.text.Excerpt;
import dev.penstock.storage.model.TablePattern;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts which events one of Sequin's sinks gets, in which order and in which shape. One use, one thread. */
final class SequinSelection {

    private static final Pattern FILTER =
            Pattern.compile("(?s)def filter\\(_?\\w*, *record,[^)]*\\) do\\s(.{1,2000})\\send");
    private static final Pattern COMPARISON = Pattern.compile(
            "record\\[\"\\w+\"] *(==|!=|<=?|>=?) *(\"[^\"\\\\#]*\"|-?[0-9]+(\\.[0-9]+)?|true|false|nil)");
    private static final Pattern PATH = Pattern.compile("(record|changes)(\\.[A-Za-z_]\\w*)*+|action");

    /** The members of a sink that are known not to decide what it gets. Any other one that is not converted may narrow that. */
    private static final Set<String> HARMLESS = Set.of(
            "ack_wait_ms",
            "annotations",
            "batch_size",
            "batch_timeout_ms",
            "consumer_start",
            "description",
            "load_shedding_policy",
            "max_ack_pending",
            "max_memory_mb",
            "max_storage_mb",
            "max_waiting",
            "timestamp_format");

    /** A destination says where messages go, unless a member is named like one that selects them. */
    private static final Pattern SELECTING =
            Pattern.compile("(?i)table|schema|column|filter|action|transform|routing|function|source");

    private static final Set<String> OF_FUNCTION =
            Set.of("name", "description", "type", "path", "code", "function", "transform");

    private final Section root;
    private final Section sink;
    private final ObjectNode members;
    private final List<String> conditions = new ArrayList<>();
    private boolean isComplete = true;

    SequinSelection(Section root, Section sink, ObjectNode members) {
        this.root = root;
        this.sink = sink;
        this.members = members;
    }

    /** Returns false if the resource would deliver what Sequin's sink does not. */
    boolean convert() {
        boolean isGrouped = sink.flag("message_grouping", true);
        // A destination that keeps no order has said so.
        if (!members.has("ordering")) {
            members.put("ordering", isGrouped ? "key" : "none");
        }
        sink.sections("tables").forEach(table -> keyColumns(table, table.required("name")));
        keyColumns(sink, sink.text("table").orElse(TablePattern.ALL));
        if (isGrouped && members.path("ordering").asText().equals("none")) {
            members.remove("key_columns");
        }
        ObjectNode filter = members.putObject("filter");
        tables().forEach(table -> filter.withArrayProperty("tables").add(table));
        // Sequin always delivers the rows of a backfill, and never a truncate or a logical message.
        Set<String> actions = new LinkedHashSet<>(
                sink.has("actions") ? sink.texts("actions") : List.of("insert", "update", "delete"));
        actions.add("read");
        actions.forEach(filter.putArray("actions")::add);
        sink.sections("filters").forEach(this::columnFilter);
        Stream.of("filter", "transform", "routing", "enrichment")
                .filter(use -> !sink.text(use).orElse("none").equals("none"))
                .forEach(this::function);
        if (!conditions.isEmpty()) {
            filter.put("where", String.join(" and ", conditions));
        }
        sink.number("max_retry_count").ifPresent(retries -> members.put("max_deliveries", retries + 1));
        if (sink.get("initial_backfill").isContainerNode()) {
            sink.note(
                    "initial_backfill",
                    "not converted; use 'penstock backfill start TABLE --group NAME' for single tables");
        } else if (sink.flag("initial_backfill", false)) {
            members.put("exclusive_backfill", true);
        }
        if (!sink.text("status").orElse("active").equals("active")) {
            incomplete("status", "it is not active");
        }
        for (Section.Unread unread : sink.unread()) {
            if (mayNarrow(unread)) {
                incomplete(unread.owner(), unread.name(), "this member is unknown, and may narrow what the sink gets");
            }
        }
        // A draft does not get the pattern, because what it lacks may be its tables.
        if (isComplete && !filter.has("tables")) {
            filter.putArray("tables").add(TablePattern.ALL);
        }
        return isComplete;
    }

    private static boolean mayNarrow(Section.Unread member) {
        return member.path().startsWith("destination.")
                ? SELECTING.matcher(member.name()).find()
                : !HARMLESS.contains(member.path());
    }

    static String quoted(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }

    private static String qualified(String table) {
        return table.contains(".") ? table : "public." + table;
    }

    private void keyColumns(Section section, String table) {
        section.texts("group_column_names")
                .forEach(column -> members.withObjectProperty("key_columns")
                        .withArrayProperty(qualified(table))
                        .add(column));
    }

    private List<String> tables() {
        Section source = sink.section("source");
        List<String> tables = Stream.concat(sink.text("table").stream(), source.texts("include_tables").stream())
                .map(SequinSelection::qualified)
                .toList();
        List<String> schemas = Stream.concat(sink.text("schema").stream(), source.texts("include_schemas").stream())
                .toList();
        if ((source.has("include_tables") && tables.isEmpty())
                || (source.has("include_schemas") && schemas.isEmpty())) {
            incomplete("source", "it includes nothing");
        }
        if ((sink.has("table") && source.has("include_tables"))
                || (sink.has("schema") && source.has("include_schemas"))) {
            incomplete(
                    "source",
                    "the sink names its tables or schemas in two ways, and may get only those that both have");
        }
        source.texts("exclude_schemas").forEach(schema -> conditions.add("metadata.schema != " + quoted(schema)));
        for (String table : source.texts("exclude_tables")) {
            String[] parts = qualified(table).split("\\.", 2);
            conditions.add(
                    "(metadata.schema != " + quoted(parts[0]) + " or metadata.table != " + quoted(parts[1]) + ")");
        }
        if (!tables.isEmpty() && !schemas.isEmpty()) {
            conditions.add("metadata.schema in "
                    + schemas.stream().map(SequinSelection::quoted).toList());
        }
        return tables.isEmpty() ? schemas.stream().map(schema -> schema + ".*").toList() : tables;
    }

    private void columnFilter(Section filter) {
        String column = Stream.concat(
                        Stream.of(filter.required("column_name")),
                        filter.text("field_path").stream().flatMap(path -> Stream.of(path.split("\\.", -1))))
                .map(name -> "[" + quoted(name) + "]")
                .collect(Collectors.joining("", "record", ""));
        String operator = filter.required("operator").toLowerCase(Locale.ROOT);
        // A text literal is compared in the type of the column's value.
        switch (operator) {
            case "is null" -> conditions.add(column + " == null");
            case "not null", "is not null" -> conditions.add(column + " != null");
            case "in", "not in" ->
                conditions.add(column + " " + operator + " "
                        + filter.texts("comparison_value").stream()
                                .map(SequinSelection::quoted)
                                .toList());
            case "=", "==", "!=", "<", "<=", ">", ">=" ->
                conditions.add(column + " " + (operator.equals("=") ? "==" : operator) + " "
                        + quoted(filter.required("comparison_value")));
            default -> incomplete("filters", "the operator '" + Excerpt.of(operator) + "' is unknown");
        }
    }

    private void function(String use) {
        Optional<Section> function =
                root.referredTo("functions", sink, use).or(() -> root.referredTo("transforms", sink, use));
        function.ifPresent(Section::skip);
        // Older versions nest the definition.
        Optional<Section> definition = function.map(found -> Stream.of("function", "transform")
                .filter(found::has)
                .findFirst()
                .map(found::section)
                .orElse(found));
        definition.ifPresent(Section::skip);
        String path = definition.flatMap(found -> found.text("path")).orElse("");
        Matcher code = FILTER.matcher(
                definition.flatMap(found -> found.text("code")).orElse("").strip());
        boolean isKnown = Stream.concat(function.stream(), definition.stream())
                        .allMatch(found -> OF_FUNCTION.containsAll(found.names()))
                && definition
                        .filter(found -> found.has("path") && found.has("code"))
                        .isEmpty();
        if (!isKnown) {
            incomplete(use, "this function has members that cannot be translated");
        } else if (use.equals("transform") && PATH.matcher(path).matches()) {
            members.putObject("transform").put("body", path);
        } else if (use.equals("filter")
                && code.matches()
                && COMPARISON
                        .matcher(code.group(1).strip())
                        .replaceAll("#")
                        .matches("#(\\s+(and|or|&&|\\|\\|)\\s+#)*+")) {
            String condition = COMPARISON
                    .matcher(code.group(1).strip())
                    .replaceAll(one -> Matcher.quoteReplacement(one.group().replaceFirst("nil$", "null")));
            conditions.add("(" + condition + ")");
            sink.note(
                    use,
                    "translated from Elixir, which compares null and different types in other ways; try it with 'penstock filters test'");
        } else {
            incomplete(use, "this function cannot be translated");
        }
    }

    private void incomplete(String key, String why) {
        incomplete(sink, key, why);
    }

    private void incomplete(Section owner, String key, String why) {
        owner.note(key, "the sink is commented out, because " + why);
        isComplete = false;
    }
}
