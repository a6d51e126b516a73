package dev.penstock.cluster;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Says which tests the calls of Maven in a script select. It reads sources, because tests of other modules cannot be loaded. */
final class CiSelection {
    private static final String VERIFY = "mvn verify";
    private static final Pattern TAG = Pattern.compile("@Tag\\(\"([^\"]+)\"\\)");
    private static final Pattern CONDITION = Pattern.compile("@(Dis|En)abled");

    private final List<String> calls;

    CiSelection(String script) {
        calls = script.replace("\\\n", " ")
                .lines()
                .filter(line -> line.startsWith(VERIFY))
                .toList();
    }

    boolean runs(String type, String method, String source) {
        String annotations =
                paragraphBefore("class " + type + " ", source) + paragraphBefore("void " + method + "(", source);
        if (CONDITION.matcher(annotations).find()) {
            return false;
        }
        List<String> tags =
                TAG.matcher(annotations).results().map(tag -> tag.group(1)).toList();
        return tags.isEmpty()
                ? calls.contains(VERIFY)
                : calls.stream().anyMatch(call -> selects(call, type + "#" + method, tags));
    }

    /** A profile selects the tag of its name, unless the call names tags itself. */
    private static boolean selects(String call, String test, List<String> tags) {
        List<String> groups = values(call, call.contains("-Dgroups=") ? "-Dgroups=" : "-P");
        List<String> named = values(call, "-Dit.test=");
        return groups.containsAll(tags) && (named.isEmpty() || named.contains(test));
    }

    private static List<String> values(String call, String option) {
        return Stream.of(call.split(" ", -1))
                .filter(word -> word.startsWith(option))
                .flatMap(word -> Stream.of(word.substring(option.length()).split(",", -1)))
                .toList();
    }

    private static String paragraphBefore(String declaration, String source) {
        int end = source.indexOf(declaration);
        return source.substring(Math.max(0, source.lastIndexOf("\n\n", end)), end);
    }
}
