package dev.penstock.broker.features.sources.warnings;

import dev.penstock.base.ports.Hazard;
import dev.penstock.expressions.transforms.ColumnRules;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * A change of a transform that does what its author has meant.
 *
 * @param tables the table or pattern of the rule, which the transform may lack
 * @param wrong the column that {@code right} replaces; empty if it is added
 */
record RuleCorrection(ColumnRules.Kind kind, String tables, String wrong, String right) {

    /** Returns the first line of a refusal. Its options have all rules of this kind, with all the corrections. */
    String advice(ColumnRules rules, List<RuleCorrection> all) {
        Map<String, Set<String>> byTable = new LinkedHashMap<>();
        rules.rules().stream()
                .filter(rule -> rule.kind() == kind)
                .forEach(rule -> byTable.put(
                        rule.tables().text(), new TreeSet<>(rule.columns().keySet())));
        all.stream().filter(one -> one.kind == kind).forEach(one -> {
            Set<String> columns = byTable.computeIfAbsent(one.tables, _ -> new TreeSet<>());
            columns.remove(one.wrong);
            columns.add(one.right);
        });
        String sentence = (wrong.isEmpty() ? "Add " + right + " of " + tables + " to" : "Write " + right + " in")
                + " transform." + kind.word();
        boolean fitsOption = kind != ColumnRules.Kind.RENAME
                && byTable.values().stream()
                        .allMatch(columns -> !columns.isEmpty()
                                && columns.stream().noneMatch(column -> column.contains(",") || column.contains("\"")));
        List<String> values = byTable.entrySet().stream()
                .map(table -> table.getKey() + "=" + String.join(",", table.getValue()))
                .toList();
        String options =
                fitsOption ? Hazard.Fix.of(sentence, "--" + kind.word(), values).options() : "";
        return options.isEmpty() ? sentence + "." : sentence + ": `" + options + "`";
    }
}
