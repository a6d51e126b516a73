package dev.penstock.broker.features.tables;

import dev.penstock.replicator.postgres.inspection.ColumnFinder.Column;
import dev.penstock.replicator.render.JsonForm;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes TypeScript types for rows, for the client in {@code client/typescript}. Stateless. */
final class TypeScriptText {
    private TypeScriptText() {}

    /** One interface with a member for each table. */
    static String of(Map<String, List<Column>> tables) {
        StringBuilder text = new StringBuilder("export interface Tables {\n");
        tables.forEach((table, columns) -> {
            text.append("    ").append(quoted(table)).append(": {\n");
            for (Column column : columns) {
                text.append("        ")
                        .append(name(column.name()))
                        .append(": ")
                        .append(column.nullable() ? nullable(column.form()) : type(column.form()))
                        .append(";\n");
            }
            text.append("    };\n");
        });
        return text.append("}\n").toString();
    }

    private static String type(JsonForm form) {
        if (form instanceof JsonForm.BuiltIn builtIn) {
            return type(builtIn.scalar());
        }
        if (form instanceof JsonForm.ListOf list) {
            return list.hasNulls() ? "(" + nullable(list.element()) + ")[]" : type(list.element()) + "[]";
        }
        if (form instanceof JsonForm.ObjectOf object) {
            return object.members().stream()
                    .map(member -> name(member.name()) + ": "
                            + (member.nullable() ? nullable(member.form()) : type(member.form())))
                    .collect(Collectors.joining("; ", "{", "}"));
        }
        if (form instanceof JsonForm.OneOf choice) {
            return choice.labels().stream().map(TypeScriptText::quoted).collect(Collectors.joining(" | "));
        }
        return switch ((JsonForm.Scalar) form) {
            case BOOLEAN -> "boolean";
            case NUMBER -> "number";
            case TEXT -> "string";
            case NUMBER_OR_TEXT -> "number | string";
            case ANY -> "unknown";
        };
    }

    private static String nullable(JsonForm form) {
        String type = type(form);
        return type.equals("unknown") ? type : type + " | null";
    }

    private static String name(String column) {
        return column.matches("[A-Za-z_$][A-Za-z0-9_$]*") ? column : quoted(column);
    }

    private static String quoted(String text) {
        StringBuilder quoted = new StringBuilder("'");
        text.chars().forEach(c -> {
            if (c < ' ' || c == '\u2028' || c == '\u2029') {
                quoted.append(String.format("\\u%04x", c));
            } else {
                quoted.append(c == '\'' || c == '\\' ? "\\" : "").append((char) c);
            }
        });
        return quoted.append('\'').toString();
    }
}
