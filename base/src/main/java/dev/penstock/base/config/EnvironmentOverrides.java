package dev.penstock.base.config;

import dev.penstock.base.config.YamlNode.Empty;
import dev.penstock.base.config.YamlNode.Entry;
import dev.penstock.base.config.YamlNode.Mapping;
import dev.penstock.base.config.YamlNode.Scalar;
import dev.penstock.base.config.YamlNode.Sequence;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Overrides values of the file with environment variables such as {@code PENSTOCK_NODE__DATA_DIR}, where two
 * underscores separate section and key. So several containers can share one file. A list of values has commas
 * between them; a list of sections cannot be overridden.
 */
final class EnvironmentOverrides {

    private static final String PREFIX = "PENSTOCK_";
    private static final String SEPARATOR = "__";

    private static final String SOURCE = "source";

    /** The keys outside a section, whose variables have no separator. */
    private static final List<String> TOP_SCALARS = List.of("insecure", "allow_loopback");

    /** A comma between double quotes is a part of a table's name. */
    private static final Pattern LIST_ITEM = Pattern.compile("(?:\"[^\"]*\"|[^,])++");

    private EnvironmentOverrides() {}

    /** Splits the value of a variable at its commas. A node of the file, which has a line, stays as it is. */
    static YamlNode asList(YamlNode node) {
        if (!(node instanceof Scalar scalar) || scalar.place().line() != 0) {
            return node;
        }
        return new Sequence(
                scalar.place(),
                LIST_ITEM
                        .matcher(scalar.text())
                        .results()
                        .<YamlNode>map(
                                item -> new Scalar(scalar.place(), item.group().strip()))
                        .toList());
    }

    /**
     * Refuses variables that would override a value if they had two underscores. Only the exact name of a key counts, so those that
     * Kubernetes makes for a service, such as {@code PENSTOCK_HTTP_PORT}, and those of the clients pass.
     *
     * @param text text of the file: a variable that it names has another purpose, such as a secret
     * @param top root of the file, with the overrides
     */
    static void refuseNearOnes(
            Map<String, String> environment, KnownKeys known, String text, Mapping top, ConfigProblems problems) {
        for (String key : known.all()) {
            String variable = variableOf(key);
            String near = variable.replace(SEPARATOR, "_");
            boolean isMeant = !near.equals(variable)
                    && environment.containsKey(near)
                    && !environment.containsKey(variable)
                    && !text.contains(near);
            if (!isMeant) {
                continue;
            }
            if (key.startsWith(SOURCE + ".") && !top.entries().containsKey(SOURCE)) {
                // A script or a resource file that adds a source may well use this name.
                problems.warn(near + " in the environment has no effect; " + variable + " sets " + key);
            } else {
                problems.add(
                        Place.of(near),
                        key,
                        "expected " + variable
                                + ", with two underscores after a section; rename the variable, or unset it");
            }
        }
    }

    private static String variableOf(String key) {
        return PREFIX + key.replace(".", SEPARATOR).toUpperCase(Locale.ROOT);
    }

    /** @param top root of the file, which is changed */
    static void apply(Map<String, String> environment, Mapping top, ConfigProblems problems) {
        new TreeMap<>(environment).forEach((name, value) -> {
            boolean isKey = name.contains(SEPARATOR)
                    || TOP_SCALARS.stream()
                            .map(EnvironmentOverrides::variableOf)
                            .anyMatch(name::equalsIgnoreCase);
            if (name.startsWith(PREFIX) && isKey) {
                String[] keys =
                        name.substring(PREFIX.length()).toLowerCase(Locale.ROOT).split(SEPARATOR, -1);
                set(top, keys, Place.of(name), value, problems);
            }
        });
    }

    private static void set(Mapping top, String[] keys, Place place, String value, ConfigProblems problems) {
        Mapping section = top;
        for (int i = 0; i < keys.length - 1; i++) {
            @Nullable Entry entry = section.entries().get(keys[i]);
            if (entry == null || entry.value() instanceof Empty) {
                Place at = entry == null ? place : entry.place();
                entry = new Entry(at, new Mapping(at, new LinkedHashMap<>()));
                section.entries().put(keys[i], entry);
            }
            if (!(entry.value() instanceof Mapping next)) {
                problems.add(
                        place,
                        String.join(".", keys),
                        "expected the name of a key in a section, but the file has "
                                + entry.value().kind() + " at " + keys[i]);
                return;
            }
            section = next;
        }
        section.entries().put(keys[keys.length - 1], new Entry(place, new Scalar(place, value)));
    }
}
