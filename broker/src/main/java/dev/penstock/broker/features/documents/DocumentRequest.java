package dev.penstock.broker.features.documents;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.base.text.Excerpt;
import dev.penstock.broker.engine.resources.Member;
import dev.penstock.broker.http.Json;
import dev.penstock.expressions.SqlCondition;
import dev.penstock.expressions.settings.SettingCodec;
import dev.penstock.storage.model.DocumentDefinition;
import dev.penstock.storage.model.DocumentTree;
import dev.penstock.storage.model.FeatureSupport;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.Timer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The settings of documents or of a timer, as a user names them. Requests that mean the same are equal. */
public record DocumentRequest(boolean isTimer, SettingValues values) {

    public DocumentRequest {
        values = values.withDefaults(settings(isTimer));
    }

    public static DocumentRequest ofDocuments(SettingValues values) {
        return new DocumentRequest(false, values);
    }

    public static DocumentRequest ofTimer(SettingValues values) {
        return new DocumentRequest(true, values);
    }

    private static List<Setting<?>> settings(boolean isTimer) {
        return isTimer ? TimerSettings.ALL : DocumentSettings.ALL;
    }

    public static DocumentRequest of(DocumentDefinition stored) {
        JsonNode written = Json.trustedObject(stored.request().getBytes(StandardCharsets.UTF_8));
        Map<Setting<?>, JsonNode> tagged = new HashMap<>();
        for (Setting<?> setting : settings(stored.isTimer())) {
            Optional.ofNullable(written.get(Integer.toString(setting.tag())))
                    .ifPresent(value -> tagged.put(setting, setting.canonical(value)));
        }
        return ofTree(
                stored.root(),
                parsed(written.path("with")),
                written.path("where").asText(),
                new SettingValues(tagged).with(DocumentSettings.RATE, stored.rate()));
    }

    /** Returns the request with today's names. After a rename it spells out each join, so that the members keep their names. */
    static DocumentRequest today(DocumentDefinition stored, DocumentTree today) {
        DocumentRequest written = of(stored);
        return today.equals(stored.root())
                ? written
                : ofTree(
                        today,
                        written.branches(stored.root(), today, List.of()),
                        written.conditionOf(stored.root(), today),
                        written.values);
    }

    private static DocumentRequest ofTree(DocumentTree root, List<Branch> with, String where, SettingValues others) {
        SettingValues values = others.with(DocumentSettings.COLUMNS, sorted(root.columns().stream()))
                .with(DocumentSettings.WITH, sorted(with.stream().map(Branch::text)));
        String table = root.table().text();
        return root.timer()
                .map(timer -> ofTimer(values.with(TimerSettings.TABLE, table)
                        .with(TimerSettings.WHERE, where)
                        .changedBy(TimerSettings.of(timer))))
                .orElseGet(() -> ofDocuments(values.with(DocumentSettings.ROOT, table)));
    }

    private static JsonNode sorted(Stream<String> texts) {
        return Member.array(texts.distinct().sorted().toList());
    }

    private static List<Branch> parsed(JsonNode with) {
        return with.valueStream().map(text -> Branch.parse(text.asText())).toList();
    }

    /** Checks the kept values too, because a release may have stored one that is refused today. Throws {@link Refused}. */
    public DocumentRequest changedBy(SettingValues change) {
        return new DocumentRequest(
                isTimer,
                SettingValues.read(
                        settings(isTimer),
                        Member.object().setAll(values.changedBy(change).byName())));
    }

    boolean hasTreeOf(DocumentRequest other) {
        return values.only(DocumentSettings::isInTree).equals(other.values.only(DocumentSettings::isInTree));
    }

    TableName root() {
        return table(values.json(isTimer ? TimerSettings.TABLE : DocumentSettings.ROOT)
                .asText());
    }

    /** Returns the columns of the root, or none for all. */
    List<String> columns() {
        return values.json(DocumentSettings.COLUMNS)
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    List<Branch> with() {
        return parsed(values.json(DocumentSettings.WITH));
    }

    /** Returns the condition of a timer, or else an empty text. */
    String where() {
        return values.json(TimerSettings.WHERE).asText();
    }

    Optional<Timer> timer() {
        return isTimer ? Optional.of(TimerSettings.timer(values)) : Optional.empty();
    }

    private List<Branch> branches(DocumentTree stored, DocumentTree today, List<String> path) {
        List<Branch> all = new ArrayList<>();
        for (int i = 0; i < today.with().size(); i++) {
            DocumentTree before = stored.with().get(i);
            DocumentTree joined = today.with().get(i);
            Link link = Link.of(joined);
            String where = conditionOf(before, joined);
            all.add(new Branch(
                            List.of(joined.table().schema(), joined.table().table()),
                            link.outerColumns(),
                            link.columns(),
                            Optional.empty(),
                            joined.columns(),
                            where)
                    .named(joined.name())
                    .below(path));
            all.addAll(branches(before, joined, TreeResolver.plus(path, joined.name())));
        }
        return all;
    }

    private String conditionOf(DocumentTree stored, DocumentTree today) {
        return stored.where()
                .map(condition -> renamed(condition, today.where().orElseThrow().columns()))
                .orElse("");
    }

    private String renamed(DocumentTree.Condition stored, List<String> columns) {
        String text = conditions()
                .filter(where -> SqlCondition.isTextOf(stored, where))
                .findFirst()
                .orElseThrow();
        return columns.equals(stored.columns())
                ? text
                : SqlCondition.renamed(
                        stored, text, name -> columns.get(stored.columns().indexOf(name)));
    }

    private Stream<String> conditions() {
        return Stream.concat(with().stream().map(Branch::where), Stream.of(where()))
                .filter(where -> !where.isEmpty());
    }

    List<String> warningsOfConditions() {
        return conditions()
                .flatMap(text -> SqlCondition.warnings(text).stream())
                .distinct()
                .toList();
    }

    /** Parses a name whose schema defaults to public. Throws {@link Refused}. */
    static TableName table(String text) {
        try {
            if (text.indexOf('\0') < 0) {
                return TableName.parseOrPublic(text);
            }
        } catch (IllegalArgumentException unreadable) {
            // Its message would have the whole text.
        }
        throw new Refused(
                ErrorCode.INVALID_REQUEST, "expected " + TableName.RULE + ", but got '" + Excerpt.of(text) + "'");
    }

    /** Throws {@link Refused} if some node would ignore one of the tagged settings. */
    public void requireLevels(FeatureSupport cluster) {
        tagged().keySet().forEach(setting -> SettingCodec.requireLevel(cluster, setting));
    }

    private Map<Setting<?>, JsonNode> tagged() {
        return values.only(setting ->
                        setting.isTagged() && !setting.defaultJson().equals(Optional.of(values.json(setting))))
                .all();
    }

    /** Returns the stored form, whose text has what the tree does not tell. */
    DocumentDefinition stored(String name, DocumentTree tree) {
        ObjectNode json = Member.object().set("with", values.json(DocumentSettings.WITH));
        if (isTimer) {
            json.put("where", where());
        }
        tagged().forEach((setting, value) -> json.set(Integer.toString(setting.tag()), value));
        return new DocumentDefinition(
                name, tree, values.json(DocumentSettings.RATE).asInt(), json.toString());
    }
}
