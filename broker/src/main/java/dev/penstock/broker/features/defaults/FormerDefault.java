package dev.penstock.broker.features.defaults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.penstock.broker.engine.resources.Kind;
import dev.penstock.broker.engine.resources.Resource;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A default of an earlier release that gives wrong results.
 *
 * @param member of a resource file, by which the user keeps it
 * @param value of that member, which a file that does not name it leaves as it is; missing if the member needs no such rule
 * @param harm completes a sentence that begins with the resource
 * @param advice is present if a resource runs on this default, and its user has not chosen it
 * @param isDecidedBy whether a resource of a file ends or keeps it
 */
record FormerDefault<T>(
        Set<Kind> kinds,
        String member,
        JsonNode value,
        String harm,
        Function<T, Optional<Advice>> advice,
        Predicate<Resource> isDecidedBy) {

    /** Each part is what the user must do, as the end of a sentence. */
    record Advice(String cure, String keep) {

        static Advice toRun(String command, String cure, String keep) {
            return new Advice("run `" + command + " " + cure + "`", "run `" + command + " " + keep + "`");
        }

        Optional<Advice> when(boolean applies) {
            return applies ? Optional.of(this) : Optional.empty();
        }
    }

    FormerDefault(Set<Kind> kinds, String member, String harm, Function<T, Optional<Advice>> advice) {
        this(
                kinds,
                member,
                MissingNode.getInstance(),
                harm,
                advice,
                wanted -> wanted.named().contains(member));
    }

    FormerDefault<T> withValue(JsonNode former) {
        return new FormerDefault<>(kinds, member, former, harm, advice, isDecidedBy);
    }

    FormerDefault<T> decidedBy(Predicate<Resource> decides) {
        return new FormerDefault<>(kinds, member, value, harm, advice, decides);
    }

    Stream<Leftover> in(Kind kind, String name, T resource) {
        return kinds.contains(kind)
                ? advice
                        .apply(resource)
                        .map(found -> new Leftover(kind, name, member, harm, found.cure, found.keep, isDecidedBy))
                        .stream()
                : Stream.empty();
    }
}
