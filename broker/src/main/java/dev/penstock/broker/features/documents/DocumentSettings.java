package dev.penstock.broker.features.documents;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.ValueType;
import dev.penstock.broker.engine.resources.Member;
import dev.penstock.storage.model.DocumentDefinition;
import java.util.List;

/** The settings of documents. A new one is a {@link Setting#tagged} constant in {@link #ALL}: docs/internals/extending.md has the recipe. Stateless. */
public final class DocumentSettings {
    /** The most that a table of Postgres can have. */
    private static final int MAX_COLUMNS = 1_600;

    static final Setting<String> ROOT = table("root", "Table of which each row is one document, as schema.table.");

    static final Setting<JsonNode> COLUMNS = Setting.released(
                    "columns",
                    Member.set(0, MAX_COLUMNS, column -> column).withLabel("COLUMN"),
                    "Columns of the main table, beside its primary key.")
            .byDefault(Member.array(List.of()), "all that are published")
            .as(Setting.OptionForm.SPLIT)
            .safe();

    static final Setting<JsonNode> WITH = Setting.released(
                    "with",
                    Member.set(
                                    0,
                                    TreeResolver.MAX_JOINS,
                                    text -> Branch.parse(text).text())
                            .withLabel("PATH"),
                    "Tables to join, each as '" + Branch.FORM + "'.")
            .byDefault(Member.array(List.of()), "none")
            .as(Setting.OptionForm.REPEATED)
            .safeIn(entries -> Member.array(entries.valueStream()
                    .map(entry -> Branch.withoutCondition(entry.asText()))
                    .toList()));

    static final Setting<Integer> RATE = Setting.released(
                    "rate",
                    ValueType.integer(0, 10_000_000),
                    "Documents a second for builds and large changes. With 0 a build has no limit, and a change has "
                            + DocumentDefinition.DEFAULT_RATE + ".")
            .byDefault(0)
            .safe();

    public static final List<Setting<?>> ALL = List.of(ROOT, COLUMNS, WITH, RATE);

    /** A preview takes only these, and only their change builds the documents again. */
    public static final List<Setting<?>> OF_TREE =
            ALL.stream().filter(DocumentSettings::isInTree).toList();

    private DocumentSettings() {}

    /** Returns whether the stored tree of documents or of a timer depends on the setting. */
    static boolean isInTree(Setting<?> setting) {
        return !setting.isTagged() && !setting.equals(RATE);
    }

    static Setting<String> table(String name, String description) {
        return Setting.released(
                        name,
                        Member.text(text -> DocumentRequest.table(text).text()).withLabel("SCHEMA.TABLE"),
                        description)
                .required()
                .safe();
    }
}
