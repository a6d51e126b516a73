package dev.penstock.broker.cli.streams;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.settings.MergePatch;
import dev.penstock.base.text.Excerpt;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.SettingOptions;
import dev.penstock.client.GroupUpdate;
import dev.penstock.client.Transform;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.expressions.transforms.TransformJson;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;

/**
 * Options for the parts of a transform. They add to a transform and never replace its rules, so that a command which masks
 * one column does not show another one again. The node checks the result.
 */
public class TransformOptions {

    private static final String COLUMNS = "TABLE=COLUMN[,COLUMN]";
    private static final String NEW_NAMES = "TABLE=OLD:NEW[,OLD:NEW]";

    @Option(names = "--include", paramLabel = COLUMNS, description = "Show only these columns of the table.")
    private List<String> included = List.of();

    @Option(
            names = "--exclude",
            paramLabel = COLUMNS,
            description =
                    "Leave out these columns, such as public.users=password_hash. The table may be a pattern. May be"
                            + " repeated.")
    private List<String> excluded = List.of();

    @Option(names = "--mask", paramLabel = COLUMNS, description = "Show *** in place of the values of these columns.")
    private List<String> masked = List.of();

    @Option(names = "--rename", paramLabel = NEW_NAMES, description = "Show these columns under other names.")
    private List<String> renamed = List.of();

    @Option(names = "--body", paramLabel = "EXPRESSION", description = "Expression that builds each message.")
    private @Nullable String body;

    @Option(names = "--allow-unknown", description = "Allow tables and columns in the transform that do not exist yet.")
    private boolean allowsUnknown;

    @Option(
            names = "--show-context",
            paramLabel = "true|false|MEMBER[,MEMBER]",
            description =
                    "Show the context of transactions, hide it, or show only these members. A token hides it by default, and so does a consumer with --include.")
    private @Nullable String context;

    private @Nullable String format;

    /** Also has {@code --format}, which a webhook has among the options of its endpoint. */
    public static class WithFormat extends TransformOptions {

        @Option(
                names = "--format",
                paramLabel = "native|row|cloudevents|debezium|debezium-schema|debezium-legacy|sequin",
                description = "Form of each message.")
        void setFormat(@Nullable String given) {
            withFormat(Optional.ofNullable(given));
        }
    }

    /** Also takes single columns out of the rules, so that nobody has to repeat the other rules for that. */
    public static final class OfUpdate extends WithFormat {

        @Option(
                names = "--remove-rule",
                paramLabel = "RULE:" + COLUMNS,
                description = "Take columns out of a rule include, exclude, mask or rename, such as"
                        + " mask:public.users=phone. The rest of the transform stays.")
        private List<String> removed = List.of();

        @Override
        boolean isGiven() {
            return !removed.isEmpty() || !super.addedTo(Transform.none()).isNone();
        }

        @Override
        Transform addedTo(Transform base) {
            ObjectNode rest = base.json().deepCopy();
            for (String rule : removed) {
                String[] parts = rule.split(":", 2);
                if (parts.length < 2 || equalsSign(parts[1]) < 0) {
                    throw new CommandFailed(
                            ExitCode.USAGE,
                            "expected RULE:" + COLUMNS + ", but got '" + Excerpt.of(rule) + "'",
                            "for example: --remove-rule mask:public.users=phone");
                }
                for (String column : columns(parts[1])) {
                    remove(rest, parts[0], table(parts[1], COLUMNS), column);
                }
            }
            return super.addedTo(new Transform(rest));
        }

        private static void remove(ObjectNode transform, String rule, String table, String column) {
            JsonNode named = transform.path(rule).path(table);
            int before = named.size();
            if (named instanceof ArrayNode list) {
                list.removeIf(name -> name.asText().equals(column));
            } else if (named instanceof ObjectNode newNames) {
                newNames.remove(column);
            }
            if (named.size() == before) {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        "the transform has no rule '" + Excerpt.of(rule + ":" + table + "=" + column) + "'",
                        "penstock groups show lists its rules");
            }
            // An empty include shows no column, whereas a table without an include shows all.
            if (named.isEmpty() && !rule.equals("include")) {
                transform.withObjectProperty(rule).remove(table);
                if (transform.path(rule).isEmpty()) {
                    transform.remove(rule);
                }
            }
        }
    }

    /** Also has {@code --transform}, which a group has among its settings. */
    static final class Whole extends WithFormat {

        @Option(
                names = "--transform",
                paramLabel = "JSON",
                converter = AsJson.class,
                description = "Transform as in the HTTP API (docs/shape/transforms.md). The other options add to it.")
        private @Nullable Object json;

        /** @param otherwise applies if {@code --transform} is not given */
        Transform over(Transform otherwise) {
            return addedTo(json == null ? otherwise : whole(json));
        }
    }

    static final class AsJson implements ITypeConverter<Object> {
        @Override
        public Object convert(String text) {
            return SettingOptions.json(text);
        }
    }

    /**
     * Returns the change of a group's settings with these options.
     *
     * @param present the group's transform; it is asked for only if the options change it
     */
    public GroupUpdate with(SettingOptions settings, Supplier<Transform> present) {
        Object given = settings.given().get(GroupSettings.TRANSFORM.name());
        if (!isGiven() && !(given instanceof ObjectNode)) {
            return settings.update();
        }
        JsonNode before = present.get().json();
        JsonNode base = given == null
                ? before
                : TransformJson.changed(before, whole(given).json());
        return settings.update()
                .transformedBy(
                        whole(MergePatch.replacing(before, addedTo(whole(base)).json())));
    }

    boolean isGiven() {
        return !addedTo(Transform.none()).isNone();
    }

    public TransformOptions withFormat(Optional<String> given) {
        format = given.orElse(null);
        return this;
    }

    Transform addedTo(Transform base) {
        if (format != null && body != null) {
            throw new CommandFailed(ExitCode.USAGE, "--format and --body exclude each other", "give one of the two");
        }
        Transform transform = format == null ? base : base.format(format);
        for (String rule : included) {
            transform = transform.include(table(rule, COLUMNS), columns(rule));
        }
        for (String rule : excluded) {
            transform = transform.exclude(table(rule, COLUMNS), columns(rule));
        }
        for (String rule : masked) {
            transform = transform.mask(table(rule, COLUMNS), columns(rule));
        }
        for (String rule : renamed) {
            String table = table(rule, NEW_NAMES);
            for (String pair : columns(rule)) {
                String[] names = pair.split(":", -1);
                if (names.length != 2) {
                    throw malformed(rule, NEW_NAMES);
                }
                transform = transform.rename(table, names[0], names[1]);
            }
        }
        if (context != null) {
            transform = context.matches("true|false")
                    ? transform.context(Boolean.parseBoolean(context))
                    : transform.contextMembers(context.split(",", -1));
        }
        transform = body == null ? transform : transform.body(body);
        return allowsUnknown ? transform.allowingUnknown() : transform;
    }

    private static String table(String rule, String form) {
        if (equalsSign(rule) < 0) {
            throw malformed(rule, form);
        }
        return rule.substring(0, equalsSign(rule));
    }

    private static String[] columns(String rule) {
        return rule.substring(equalsSign(rule) + 1).split(",", -1);
    }

    /** A quoted name of a table may have one of its own. */
    private static int equalsSign(String rule) {
        return rule.indexOf('=', rule.lastIndexOf('"') + 1);
    }

    private static CommandFailed malformed(String rule, String form) {
        return new CommandFailed(
                ExitCode.USAGE,
                "expected " + form + ", but got '" + Excerpt.of(rule) + "'",
                "for example: --exclude public.users=password_hash --rename public.users=email:mail");
    }

    private static Transform whole(Object json) {
        if (json instanceof ObjectNode object) {
            return new Transform(object);
        }
        throw new CommandFailed(
                ExitCode.USAGE,
                "expected a JSON object for --transform",
                "for example: --transform '{\"exclude\":{\"public.users\":[\"password_hash\"]}}'");
    }
}
