package dev.penstock.broker.engine.planning;

import dev.penstock.expressions.FilterResult.Verdict;
import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.ModelCodec;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.TaggedFields;
import java.util.List;
import java.util.stream.Stream;

/**
 * The events that an operator has discarded by a filter. A group stores no message for an event that it has not read or that is blocked, so
 * it stores the request, and its filter leaves these events out. A seek ends all of them. Immutable.
 */
public final class Discards {

    static final Discards NONE = new Discards(List.of());

    private static final int TAG = 68;
    private static final int MIN_RULE_BYTES = 6;

    /** The events from the stored offset {@code from} on and below {@code to} that the filter chooses. */
    public record Rule(long generation, long from, long to, EventFilter filter) {}

    private record Compiled(long from, long to, EventChoice choice) {}

    private final List<Compiled> rules;

    /** No event from this offset on is discarded. */
    private final long end;

    private Discards(List<Rule> rules) {
        this.rules = rules.stream()
                .map(rule -> new Compiled(rule.from, rule.to, new EventChoice(rule.filter)))
                .toList();
        this.end = rules.stream().mapToLong(Rule::to).max().orElse(0);
    }

    public static Discards of(GroupState group) {
        return areIn(group.config()) ? new Discards(rulesOf(group)) : NONE;
    }

    static boolean areIn(GroupConfig config) {
        return config.settings().has(TAG);
    }

    /** Returns the change of a group's fields that gives it the discards of this configuration. */
    public static TaggedFields fieldOf(GroupConfig config) {
        return areIn(config) ? TaggedFields.NONE.with(TAG, config.settings().get(TAG)) : TaggedFields.NONE;
    }

    /** Returns the change of a group's fields that adds the rule, and drops those that the group has passed. */
    public static TaggedFields adding(GroupState group, Rule added, long lowWatermark) {
        List<Rule> rules = Stream.concat(rulesOf(group).stream(), Stream.of(added))
                .filter(rule -> rule.to > lowWatermark)
                .distinct()
                .toList();
        ByteWriter out = new ByteWriter(128).varint(rules.size());
        for (Rule rule : rules) {
            ModelCodec.writeFilter(out.zigzag(rule.generation).zigzag(rule.from).zigzag(rule.to), rule.filter);
        }
        return TaggedFields.NONE.with(TAG, out.toBytes());
    }

    private static List<Rule> rulesOf(GroupState group) {
        if (!areIn(group.config())) {
            return List.of();
        }
        ByteReader in = new ByteReader(
                "the discards of a group", group.config().settings().get(TAG));
        return in
                .list(
                        "discards",
                        MIN_RULE_BYTES,
                        () -> new Rule(in.zigzag(), in.zigzag(), in.zigzag(), ModelCodec.readFilter(in)))
                .stream()
                .filter(rule -> rule.generation == group.generation())
                .toList();
    }

    /** Returns false for each event after the last discard, at no cost. */
    public boolean mayHave(long offset) {
        return offset < end;
    }

    /** An event on which the condition fails stays, and so does a gap, because nothing else tells a consumer that changes are missing. */
    public boolean has(LogBatch batch, int i) {
        long offset = batch.baseOffset() + i;
        if (!mayHave(offset) || batch.columns().action(i) == Action.GAP) {
            return false;
        }
        for (Compiled rule : rules) {
            if (offset >= rule.from
                    && offset < rule.to
                    && rule.choice.evaluate(batch, i).verdict() == Verdict.MATCHES) {
                return true;
            }
        }
        return false;
    }
}
