package dev.penstock.broker.features.defaults;

import dev.penstock.base.alerts.AlertCode;
import dev.penstock.base.alerts.ClusterView;
import dev.penstock.base.alerts.Finding;
import dev.penstock.base.alerts.GroupRule;
import dev.penstock.base.alerts.Subject;
import dev.penstock.base.alerts.Words;
import dev.penstock.broker.engine.resources.Kind;
import dev.penstock.broker.engine.resources.Resource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A resource that runs on a {@link FormerDefault} which its user has not chosen. */
public record Leftover(
        Kind kind, String name, String member, String harm, String cure, String keep, Predicate<Resource> isDecidedBy) {

    /** Returns the {@linkplain Resource#identity identity} of the resource. */
    public String identity() {
        return Resource.identity(kind, name);
    }

    /** Returns the warning of a plan. */
    public String warning() {
        return summary(List.of(this)) + " " + fix(List.of(this));
    }

    /** Returns one finding for each resource. */
    public static List<Finding> findings(List<Leftover> all) {
        return all.stream()
                .collect(Collectors.groupingBy(Leftover::identity, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(ofOne ->
                        new Finding(AlertCode.FORMER_DEFAULT, ofOne.getFirst().subject(), summary(ofOne), fix(ofOne)))
                .toList();
    }

    /** Returns as many findings as a rule may have, and one that counts the others. */
    public static List<Finding> limited(List<Finding> all, ClusterView view) {
        if (all.size() <= GroupRule.MOST_SUBJECTS) {
            return all;
        }
        Finding others = new Finding(
                AlertCode.FORMER_DEFAULT,
                view.cluster(),
                "This alert applies to " + Words.count(all.size() - GroupRule.MOST_SUBJECTS, "more resource") + ".",
                "Decide about the resources that are listed, and the next ones appear.");
        return Stream.concat(all.stream().limit(GroupRule.MOST_SUBJECTS), Stream.of(others))
                .toList();
    }

    private static String summary(List<Leftover> ofOne) {
        Leftover first = ofOne.getFirst();
        return "The " + first.kind.word() + " " + first.name + " runs on "
                + (ofOne.size() == 1 ? "a default" : "defaults") + " of an earlier release: it "
                + ofOne.stream().map(Leftover::harm).collect(Collectors.joining("; it ")) + ".";
    }

    private static String fix(List<Leftover> ofOne) {
        return IntStream.range(0, ofOne.size())
                .mapToObj(i -> "To end " + (ofOne.size() == 1 ? "that" : i == 0 ? "the first" : "the next") + ", "
                        + ofOne.get(i).cure + ". To keep it on purpose, " + ofOne.get(i).keep + ".")
                .collect(Collectors.joining(" "));
    }

    private Subject subject() {
        return new Subject(
                switch (kind) {
                    case SOURCE -> Subject.Kind.SOURCE;
                    case STREAM -> Subject.Kind.STREAM;
                    case DOCUMENT -> Subject.Kind.DOCUMENTS;
                    case TIMER -> Subject.Kind.TIMER;
                    case GROUP, QUEUE -> Subject.Kind.GROUP;
                    case WEBHOOK -> Subject.Kind.WEBHOOK;
                    case SINK -> Subject.Kind.SINK;
                    case KEY -> Subject.Kind.CLUSTER;
                },
                name);
    }
}
