package dev.penstock.expressions.settings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.penstock.base.ports.Acceptance;
import dev.penstock.base.ports.Risk;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.ValueType;
import dev.penstock.base.text.Excerpt;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.TaggedFields;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The setting {@code accept}, which has the words of the {@link Risk}s whose causes a resource has accepted. Stateless. */
public final class AcceptedRisks {

    private static final String WORDS = Stream.of(Risk.values()).map(Risk::word).collect(Collectors.joining(", "));

    public static final Setting<Set<Risk>> SETTING = Setting.tagged(
                    50,
                    Feature.ACCEPTED_RISKS,
                    "accept",
                    ValueType.<Set<Risk>>json(
                                    "type: array, items: { type: string, enum: [" + WORDS + "] }",
                                    AcceptedRisks::read,
                                    AcceptedRisks::write)
                            .withLabel("RISK"),
                    "Limitations to accept, for which it is otherwise refused. Each covers only the causes that are there when it is given: "
                            + WORDS + ".")
            .byDefault(Set.of(), "none")
            .as(Setting.OptionForm.SPLIT)
            .safe();

    private AcceptedRisks() {}

    public static Set<Risk> of(GroupConfig config) {
        return SETTING.in(config.settings()).orElseThrow();
    }

    /** Returns the configuration with the accepted risks and causes of another. */
    public static GroupConfig takenFrom(GroupConfig other, GroupConfig config) {
        TaggedFields change = TaggedFields.NONE;
        for (int tag : List.of(SETTING.tag(), AcceptedCauses.TAG)) {
            change = change.with(tag, other.settings().get(tag));
        }
        return config.withSettings(config.settings().changedBy(change));
    }

    /** A change that has the member accepts the causes that the group has afterwards, also if its words stay the same. */
    public static Acceptance ofChange(GroupConfig before, GroupChange change) {
        return Acceptance.ofChange(
                of(before), of(change.applyTo(before)), change.settings().has(SETTING.tag()));
    }

    /** Throws {@link IllegalArgumentException} for a word that names no risk. */
    public static Set<Risk> named(List<String> words) {
        return words.stream()
                .map(word -> Stream.of(Risk.values())
                        .filter(risk -> risk.word().equals(word))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException(
                                "expected some of " + WORDS + " for 'accept', but got '" + Excerpt.of(word) + "'")))
                .collect(Collectors.toUnmodifiableSet());
    }

    private static Set<Risk> read(JsonNode value, String name) {
        ValueType.require(
                value.isArray() && value.valueStream().allMatch(JsonNode::isTextual), "an array of strings", name);
        return named(value.valueStream().map(JsonNode::textValue).toList());
    }

    /** Returns the value of {@code --accept} that adds risks to the accepted ones, because the option replaces them all. */
    public static String option(Set<Risk> accepted, Stream<Risk> more) {
        return Risk.words(Stream.concat(accepted.stream(), more));
    }

    public static JsonNode write(Collection<Risk> risks) {
        ArrayNode array = JsonNodeFactory.instance.arrayNode();
        risks.stream().map(Risk::word).distinct().sorted().forEach(array::add);
        return array;
    }
}
