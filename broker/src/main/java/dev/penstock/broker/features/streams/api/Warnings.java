package dev.penstock.broker.features.streams.api;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.features.sources.warnings.Warning;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Redact;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.view.Withheld;
import java.util.List;
import java.util.function.Consumer;

/** The warnings about a filter and a transform, as unwrapped members of a response. */
@Redact(Warnings.AroundExpressions.class)
public record Warnings(
        @Safe
        @Doc(
                "Sentences for people about parts of the filter that can never match, and about names that are not published.")
        @JsonInclude(NON_EMPTY)
        List<String> warnings,

        @Safe
        @Doc("The tables that lack the old values which the warnings are about. `setFullIdentity` adds them.")
        @JsonInclude(NON_EMPTY)
        List<String> needsFullIdentity) {

    public static Warnings of(List<Warning> found) {
        return new Warnings(Warning.texts(found), Warning.tables(found));
    }

    /** Warnings quote expressions, and a transform without its body would look like another transform. */
    public static final class AroundExpressions implements Consumer<ObjectNode> {
        @Override
        public void accept(ObjectNode consumer) {
            if (consumer.path("filter") instanceof ObjectNode filter
                    && filter.remove(Withheld.MEMBER) instanceof ArrayNode names) {
                consumer.withArrayProperty(Withheld.MEMBER).addAll(names);
                Withheld.withhold(consumer, "warnings");
            }
            if (consumer.path("transform").has(Withheld.MEMBER)) {
                Withheld.withhold(consumer, "transform");
                Withheld.withhold(consumer, "warnings");
            }
        }
    }
}
