package dev.penstock.local;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides which variables the nodes of {@code dev} and the demo inherit. A developer's shell may have those of production, with which a node
 * would read its database or write to its backups. Pure.
 *
 * @param present the names of the variables of this process
 * @param named the further ones that the developer wants the nodes to have
 */
public record NodeEnvironment(Set<String> present, List<String> named) {

    /** These say how a JVM runs, and not where a node connects to. */
    private static final Pattern OF_THE_MACHINE = Pattern.compile(
            "PATH|HOME|TMPDIR|TZ|LANG|LC_\\w+|LD_LIBRARY_PATH|MALLOC_ARENA_MAX|JAVA_TOOL_OPTIONS|JDK_JAVA_OPTIONS|_JAVA_OPTIONS"
                    + "|PENSTOCK_(JAVA_OPTS|NO_RECORDING|COMMAND)");

    /** These settings name no database, no destination and no file that a node would write. */
    private static final Pattern HARMLESS_SETTINGS = Pattern.compile(
            "PENSTOCK_((LIMITS|TIMEOUTS|DELIVERY|STORAGE|SQS|METRICS)__\\w+|LOG__(LEVEL|FORMAT)|HTTP__CORS_ORIGINS"
                    + "|WEBHOOKS__(CA_FILE|DISABLE_AFTER|ALLOWED_NETWORKS))");

    /** Only these are worth a note, because a node with our configuration would ignore the others. */
    private static final Pattern WITH_EFFECT = Pattern.compile("PENSTOCK_(\\w+__\\w+|INSECURE)|PGPASSFILE");

    /** Returns the command without the other variables. It has only their names, because any user can read the arguments of a process. */
    public List<String> around(List<String> command) {
        List<String> words = new ArrayList<>(List.of("env"));
        leftOut().forEach(name -> words.addAll(List.of("-u", name)));
        words.addAll(command);
        return words;
    }

    public Optional<String> note() {
        List<String> names = leftOut().filter(WITH_EFFECT.asMatchPredicate()).toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("note: these variables are left out, because they may be those of production: "
                        + String.join(", ", names) + "; to use one, add --node-env " + names.get(0));
    }

    private Stream<String> leftOut() {
        return present.stream()
                .filter(name -> !OF_THE_MACHINE.matcher(name).matches()
                        && !HARMLESS_SETTINGS.matcher(name).matches()
                        && !named.contains(name))
                .sorted();
    }
}
