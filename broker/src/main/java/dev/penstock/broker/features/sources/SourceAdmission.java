package dev.penstock.broker.features.sources;

import dev.penstock.base.alerts.Words;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.doctor.Check;
import dev.penstock.replicator.doctor.Finding;
import dev.penstock.replicator.flow.NotAccepted;
import dev.penstock.replicator.setup.SetupProblem;
import dev.penstock.replicator.setup.SourcePreflight;
import dev.penstock.replicator.setup.StoredTables;
import dev.penstock.storage.model.AddedSource;
import dev.penstock.storage.model.SourceSetup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether a source can be added or changed. The action, its plan and the doctor all ask here, so that they agree.
 * Thread-safe; blocks, and throws {@link Refused}.
 */
record SourceAdmission(ClusterSources sources, Databases databases) {

    private static final int MAX_UNLOGGED = 10;

    /**
     * @param adoption the warning that the source takes over a slot that exists
     * @param unpublished the warnings that its publication exists without some of its tables
     * @param advice further warnings about a new source
     */
    record Admitted(Optional<String> adoption, List<String> unpublished, List<String> advice) {

        List<String> warnings() {
            return Stream.of(unpublished, adoption.stream().toList(), advice)
                    .flatMap(List::stream)
                    .toList();
        }

        /** Returns what remains to be said when the missing tables are published. */
        Admitted published() {
            return new Admitted(adoption, List.of(), advice);
        }
    }

    /** Returns whether the source would adopt its slot, if that exists. */
    boolean mayAdopt(NewSource source) {
        return source.slot().isPresent() && !sources.ownsSlot(source.name());
    }

    Admitted check(NewSource source, AddedSource wanted) {
        refuseConfigured(source.name(), "changed");
        requireStorable(wanted);
        SourceSetup setup = wanted.setup();
        boolean ownsSlot = sources.ownsSlot(source.name());
        SourceConfig config = sources.configOf(wanted).withAdoption(mayAdopt(source));
        SourcePreflight.Result result = databases.check(config);
        if (!result.problems().isEmpty()) {
            throw conflict(result.problems().stream().map(SetupProblem::detail).collect(Collectors.joining("\n")));
        }
        requireTables(config);
        requireNamesToHold(wanted, config);
        // Another source may have adopted the slot while this one was removed.
        if (!ownsSlot || sources.find(source.name()).isEmpty()) {
            new OtherSources(config, sources, databases).usingSlot().ifPresent(user -> {
                throw conflict("slot '" + setup.slot() + "' is not free, because " + user
                        + "; each source needs a slot of its own");
            });
        }
        if (sources.find(source.name()).isEmpty()) {
            NewSourceRules.refusal(config, result).ifPresent(why -> {
                throw conflict(why);
            });
        }
        List<String> advice = sources.find(source.name()).isEmpty() ? advice(config, result) : List.of();
        // Asked again, because a source whose addition is repeated may have created its slot during the check.
        if (!result.slotExists() || sources.ownsSlot(source.name())) {
            return new Admitted(Optional.empty(), result.warnings(), advice);
        }
        if (!config.adoptsSlot()) {
            throw conflict("slot '" + setup.slot() + "' exists already, and this source did not create it: to adopt"
                    + " it, name it with --slot or in 'slot'; otherwise name another slot");
        }
        String adoption =
                "slot '" + setup.slot() + "' exists and is adopted: the stream begins with the changes that it"
                        + " holds, and nobody else may read it from now on";
        return new Admitted(Optional.of(adoption), result.warnings(), advice);
    }

    /** Names the failures that the doctor will report although the source can be read, and an accepted risk. */
    private List<String> advice(SourceConfig config, SourcePreflight.Result checked) {
        List<String> advice = new ArrayList<>();
        for (Finding finding : databases.examine(config, false).findings()) {
            // The source creates a missing publication by itself.
            boolean endsByItself =
                    finding.check() == Check.PUBLICATION && finding.fix().safe();
            if (finding.status() == Finding.Status.FAIL
                    && !endsByItself
                    && !checked.warnings().contains(finding.sentence())) {
                advice.add("a check has failed: " + finding.sentence());
            } else if (finding.check() == Check.SERVER_VERSION && finding.status() == Finding.Status.WARN) {
                advice.add(finding.sentence());
            }
        }
        checked.unlogged().stream()
                .filter(one -> one.ancestors().isEmpty())
                .limit(MAX_UNLOGGED)
                .forEach(one -> advice.add("table " + one.table().text()
                        + " has no events, because it is unlogged; if you need them, " + one.advice()));
        return advice;
    }

    void requireTables(SourceConfig source) {
        asked(() -> databases.refusalOfTables(source)).ifPresent(why -> {
            throw conflict(why);
        });
    }

    /** Refuses a list of tables with which the source would store published tables that nobody has asked for. */
    private void requireNamesToHold(AddedSource wanted, SourceConfig config) {
        Optional<AddedSource> stored = sources.added(wanted.name());
        boolean namesTables = !wanted.setup().tables().isEmpty();
        if (stored.isEmpty() && namesTables && sources.takesAllTables(wanted.name())) {
            SourceConfig named = sources.capturing(config, DefinitionChange.TO_NAMED_TABLES);
            NewSourceRules.leavesOutTables(config, asked(() -> databases.published(named)))
                    .ifPresent(why -> {
                        throw conflict(why);
                    });
        }
        if (!namesTables
                && stored.filter(one -> !one.setup().tables().isEmpty()).isPresent()) {
            List<String> unnamed =
                    StoredTables.unnamed(asked(() -> databases.published(sources.configOf(stored.orElseThrow()))));
            if (!unnamed.isEmpty()) {
                throw conflict("a source without 'tables' stores its whole publication, which also has "
                        + Words.names(unnamed) + "; name the tables that the source is to store");
            }
        }
        sources.requireStorable(wanted.name(), sources.changeFor(wanted), "take a table from a source");
    }

    /** Returns the published tables that a source stores, and would not store after this change. */
    List<String> tablesGivenUp(AddedSource wanted) {
        return sources.added(wanted.name())
                .filter(stored ->
                        !wanted.setup().tables().containsAll(stored.setup().tables()))
                .map(stored -> asked(() -> {
                    Set<String> kept = databases.storedTables(sources.configOf(wanted));
                    return databases.storedTables(sources.configOf(stored)).stream()
                            .filter(table -> !kept.contains(table))
                            .toList();
                }))
                .orElse(List.of());
    }

    static <T> T asked(Supplier<T> database) {
        try {
            return database.get();
        } catch (NotAccepted unreachable) {
            throw new Refused(ErrorCode.SOURCE_UNAVAILABLE, unreachable.failure());
        }
    }

    /** The state machine refuses the same, but a check proposes no command. */
    private void requireStorable(AddedSource wanted) {
        SourceSetup setup = wanted.setup();
        sources.reached(wanted.name())
                .filter(known -> !known.database().equals(setup.database())
                        || !known.slot().equals(setup.slot())
                        || !known.publication().equals(setup.publication()))
                .ifPresent(known -> {
                    throw conflict("the stream '" + wanted.name() + "' is read from the database " + known.database()
                            + " with the slot " + known.slot() + " and the publication " + known.publication()
                            + ", which cannot change; give the source another name, or delete its stream first");
                });
        long others = sources.all().stream()
                .filter(other -> !other.name().equals(wanted.name()) && !sources.isConfigured(other.name()))
                .count();
        if (others >= AddedSource.MAX_SOURCES) {
            throw conflict("expected fewer than " + AddedSource.MAX_SOURCES + " added sources; delete one first");
        }
        if (setup.password().length > AddedSource.MAX_PASSWORD_BYTES) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST,
                    "expected a password of at most " + AddedSource.MAX_PASSWORD_BYTES
                            + " bytes after encryption; name a 'password_file' for a longer one");
        }
    }

    void refuseConfigured(String name, String what) {
        if (sources.isConfigured(name)) {
            throw conflict(
                    "the source '" + name + "' stands in each node's penstock.yaml, which would bring it back at the"
                            + " next start: it can be " + what + " only there; here it can be paused");
        }
    }

    static Refused conflict(String detail) {
        return new Refused(ErrorCode.SOURCE_CONFLICT, detail);
    }
}
