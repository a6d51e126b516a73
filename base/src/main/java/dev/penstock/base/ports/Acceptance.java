package dev.penstock.base.ports;

import java.util.Collection;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which hazards refuse a request, for readers, sinks, timers and documents alike. A request accepts the causes that are there when
 * it names their risk. A word that a resource already has covers no cause that a later change brings. Pure.
 *
 * @param before the words of {@code accept} that the resource has
 * @param after those that it will have
 * @param named those with which this request accepts new causes
 * @param isOfFile whether the request is a resource file, which has its words at every apply
 */
public record Acceptance(Set<Risk> before, Set<Risk> after, Set<Risk> named, boolean isOfFile) {

    public static Acceptance ofCreation(Collection<Risk> words) {
        return ofChange(Set.of(), Set.copyOf(words), /* namesAccept= */ true);
    }

    /** @param namesAccept whether the request has the member {@code accept} */
    public static Acceptance ofChange(Set<Risk> before, Set<Risk> after, boolean namesAccept) {
        return new Acceptance(before, after, namesAccept ? after : Set.of(), /* isOfFile= */ false);
    }

    /** @param again the words that the command names beside the file */
    public static Acceptance ofFile(Set<Risk> before, Set<Risk> after, Set<Risk> again) {
        Set<Risk> named = after.stream()
                .filter(risk -> !before.contains(risk) || again.contains(risk))
                .collect(Collectors.toUnmodifiableSet());
        return new Acceptance(before, after, named, /* isOfFile= */ true);
    }

    /** Returns whether this request accepts the hazard. */
    public boolean accepts(Hazard hazard) {
        return hazard.acceptable() != Hazard.Acceptable.NO && named.contains(hazard.risk());
    }

    /**
     * Returns the hazards with a cause that the request brings and does not accept.
     *
     * @param earlier those of the resource before the request. One whose word the request takes away counts as new
     */
    public List<Hazard> refused(List<Hazard> found, List<Hazard> earlier) {
        Map<Risk, Set<Hazard.Id>> known = new EnumMap<>(Risk.class);
        for (Hazard hazard : earlier) {
            boolean isWithdrawn = before.contains(hazard.risk()) && !after.contains(hazard.risk());
            if (!isWithdrawn || hazard.acceptable() == Hazard.Acceptable.NO) {
                known.computeIfAbsent(hazard.risk(), risk -> new HashSet<>()).addAll(hazard.ids());
            }
        }
        return found.stream()
                .filter(hazard -> !accepts(hazard)
                        && !known.getOrDefault(hazard.risk(), Set.of()).containsAll(hazard.ids()))
                .toList();
    }

    /** Throws {@link Refused} if any hazard is {@link #refused}. */
    public void require(List<Hazard> found, List<Hazard> earlier) {
        List<Hazard> refused = refused(found, earlier);
        if (!refused.isEmpty()) {
            throw refusal(refused);
        }
    }

    public Refused refusal(List<Hazard> refused) {
        return Refused.of(refused, !isOfFile, offer(refused));
    }

    /** Only a file is offered to wait for a name, because a command can be repeated after the migration. */
    private String offer(List<Hazard> refused) {
        Set<Hazard.Acceptable> kinds = refused.stream().map(Hazard::acceptable).collect(Collectors.toSet());
        List<Risk> risks = refused.stream().map(Hazard::risk).toList();
        if (kinds.contains(Hazard.Acceptable.NO)) {
            return "A condition that cannot match is always refused.";
        }
        if (kinds.contains(Hazard.Acceptable.UNTIL_MIGRATION)) {
            boolean awaitsMigration = refused.stream()
                    .anyMatch(one -> one.acceptable() == Hazard.Acceptable.UNTIL_MIGRATION
                            && !one.traits().contains(Hazard.Trait.NAME_EXISTS));
            if (!awaitsMigration) {
                return isOfFile
                        ? "To go on before that is published, " + inFile(risks) + "."
                        : "Events have only what the source publishes.";
            }
            return "If a migration is about to add what is missing, " + (isOfFile ? inFile(risks) : "run it first")
                    + ".";
        }
        return "To accept " + (refused.size() == 1 ? "this limitation" : "these limitations") + " instead, "
                + (isOfFile
                        ? inFile(risks)
                        : "add --accept " + Risk.words(Stream.concat(after.stream(), risks.stream()))
                                + " (in the API, 'accept')")
                + ".";
    }

    private String inFile(List<Risk> risks) {
        String added = Risk.words(risks.stream().filter(risk -> !after.contains(risk)));
        String again = Risk.words(risks.stream().filter(after::contains));
        return Stream.of(
                        added.isEmpty() ? "" : "add " + added + " to its 'accept' in the file",
                        again.isEmpty()
                                ? ""
                                : "apply the file once with --accept " + again
                                        + ", because its 'accept' covers only the earlier causes")
                .filter(step -> !step.isEmpty())
                .collect(Collectors.joining(", and "));
    }
}
