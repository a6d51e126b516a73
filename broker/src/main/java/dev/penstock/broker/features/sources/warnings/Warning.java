package dev.penstock.broker.features.sources.warnings;

import dev.penstock.storage.model.TableName;
import java.util.List;

/**
 * Something that a reader will not get as its settings suggest.
 *
 * @param needsFullIdentity the tables whose REPLICA IDENTITY FULL would end the warning
 */
public record Warning(String text, List<TableName> needsFullIdentity) {

    public Warning(String text) {
        this(text, List.of());
    }

    public static List<String> texts(List<Warning> warnings) {
        return warnings.stream().map(Warning::text).toList();
    }

    public static List<String> tables(List<Warning> warnings) {
        return warnings.stream()
                .flatMap(warning -> warning.needsFullIdentity.stream())
                .map(TableName::text)
                .distinct()
                .sorted()
                .toList();
    }
}
