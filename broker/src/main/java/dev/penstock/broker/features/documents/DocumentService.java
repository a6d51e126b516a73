package dev.penstock.broker.features.documents;

import dev.penstock.base.ports.Acceptance;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.ports.Risk;
import dev.penstock.base.ports.Streams;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.base.status.DocumentStatus;
import dev.penstock.base.text.DidYouMean;
import dev.penstock.broker.features.sources.BackfillRecipients;
import dev.penstock.broker.features.sources.DatabaseThreads;
import dev.penstock.broker.features.sources.OldSources;
import dev.penstock.expressions.lineage.DocumentNames;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.storage.command.DocumentCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.DocumentDefinition;
import dev.penstock.storage.model.DocumentState;
import dev.penstock.storage.model.DocumentTree;
import dev.penstock.storage.model.Timer;
import dev.penstock.storage.model.TimerControl;
import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks, stores and lists either the definitions of documents or the {@link #timers}, whose names are unique in the cluster. Thread-safe. The methods that return a
 * future wait for Postgres on threads of their own, and the others block on the store. Refusals are {@link Refused}.
 */
public final class DocumentService implements AutoCloseable {
    private static final int THREADS = 3;
    private static final long START_MILLIS = 20_000;
    private static final long START_POLL_MILLIS = 20;

    public record Wanted(String name, String stream, DocumentRequest request) {
        static Wanted of(DocumentStatus status) {
            DocumentDefinition stored = status.stored().definition();
            return new Wanted(stored.name(), status.stream(), DocumentRequest.of(stored));
        }

        Set<Risk> accepted() {
            return TimerSettings.accepted(request.values());
        }

        public Wanted changedBy(SettingValues change) {
            return new Wanted(name, stream, request.changedBy(change));
        }
    }

    public record Stored(
            long logIndex, DocumentStatus status, boolean existed, List<String> warnings, Optional<Long> overdue) {}

    private final AppliedState state;
    private final CommandExecutor commands;
    private final Function<String, Optional<SourceConfig>> sources;
    private final Clock clock;
    private final DatabaseThreads threads;
    private final boolean ofTimers;

    public DocumentService(
            AppliedState state,
            CommandExecutor commands,
            Function<String, Optional<SourceConfig>> sources,
            Clock clock) {
        this(state, commands, sources, clock, new DatabaseThreads("penstock-definitions", THREADS), false);
    }

    private DocumentService(
            AppliedState state,
            CommandExecutor commands,
            Function<String, Optional<SourceConfig>> sources,
            Clock clock,
            DatabaseThreads threads,
            boolean ofTimers) {
        this.threads = threads;
        this.ofTimers = ofTimers;
        this.state = state;
        this.commands = commands;
        this.sources = sources;
        this.clock = clock;
    }

    /** Returns the service for timers, which is closed together with this one. */
    public DocumentService timers() {
        return new DocumentService(state, commands, sources, clock, threads, true);
    }

    public List<DocumentStatus> list() {
        return ofBothKinds().stream().filter(one -> one.isTimer() == ofTimers).toList();
    }

    public List<DocumentStatus> ofBothKinds() {
        try (MachineView view = state.openView()) {
            return DocumentStatus.all(view, clock.millis());
        }
    }

    public DocumentStatus named(String name) {
        return find(name)
                .orElseThrow(() -> new Refused(
                        ErrorCode.NOT_FOUND,
                        (ofTimers ? "there is no timer '" : "there are no documents '") + name + "'"
                                + DidYouMean.nearest(name, list(), DocumentStatus::name)
                                        .map(nearest -> "; did you mean " + nearest.name() + "?")
                                        .orElse("")));
    }

    /** Returns the names of the groups, webhooks and sinks that read its derived table. */
    public List<String> readersOf(DocumentStatus status) {
        try (MachineView view = state.openView()) {
            return view.source(status.stream())
                    .map(source -> BackfillRecipients.readersOf(
                            view,
                            source.streamId(),
                            status.stored().definition().table()))
                    .orElse(List.of());
        }
    }

    private Optional<DocumentStatus> find(String name) {
        return list().stream().filter(one -> one.name().equals(name)).findFirst();
    }

    /** @param key the values of the root's key, or none for the first document */
    public CompletableFuture<Trial> preview(String stream, DocumentRequest request, List<String> key) {
        return threads.run(() -> Trial.of(source(stream), Trial.UNNAMED, request, key));
    }

    public CompletableFuture<Trial> preview(String name, List<String> key) {
        return threads.run(() -> {
            DocumentStatus status = named(name);
            return Trial.of(source(status.stream()), today(status), key, status.horizon());
        });
    }

    /** Fails if the database does not allow the definition, and else completes with its warnings. */
    public CompletableFuture<List<String>> check(Wanted wanted, Acceptance acceptance) {
        return threads.run(() -> {
            requireFreeName(wanted.name());
            wanted.request().requireLevels(state);
            Trial trial = passed(wanted, acceptance);
            Optional<DocumentTree> former =
                    find(wanted.name()).map(one -> today(one).root());
            Optional<String> overdue = trial.fateOfOverdueRows().filter(sentence -> former.isEmpty());
            return Stream.concat(trial.sentencesAfter(former).stream(), overdue.stream())
                    .toList();
        });
    }

    /** Repeating it with the same definition changes nothing. */
    public CompletableFuture<Stored> create(Wanted wanted) {
        return threads.run(() -> {
                    Optional<DocumentStatus> before = find(wanted.name());
                    if (before.filter(known -> !Wanted.of(known).equals(wanted)).isPresent()) {
                        throw new Refused(
                                ErrorCode.DOCUMENTS_CONFLICT,
                                ofTimers
                                        ? "the timer '" + wanted.name()
                                                + "' has another definition; `penstock timers update " + wanted.name()
                                                + "` changes it"
                                        : "the documents '" + wanted.name()
                                                + "' have another definition; `penstock documents update "
                                                + wanted.name() + "` changes it");
                    }
                    return put(wanted, before, false, /* namesAccept= */ true);
                })
                .thenCompose(stored -> started(stored, START_MILLIS));
    }

    /** @param rebuild true to resolve the joins and to build all documents again, even if the request stays the same */
    public CompletableFuture<Stored> update(String name, UnaryOperator<Wanted> change, boolean rebuild) {
        return update(name, change, rebuild, /* namesAccept= */ false);
    }

    /** @param namesAccept whether the request has the member {@code accept}, without which it accepts no new cause */
    public CompletableFuture<Stored> update(
            String name, UnaryOperator<Wanted> change, boolean rebuild, boolean namesAccept) {
        return threads.run(() -> {
                    DocumentStatus before = named(name);
                    return put(change.apply(Wanted.of(before)), Optional.of(before), rebuild, namesAccept);
                })
                .thenCompose(stored -> started(stored, START_MILLIS));
    }

    /** Pauses or resumes a timer, or decides about its held rows. */
    public CompletableFuture<Stored> control(String name, UnaryOperator<TimerControl> change) {
        return threads.run(() -> {
                    DocumentStatus before = named(name);
                    long index = execute(
                            () -> {
                                DocumentState stored = named(name).stored();
                                TimerControl next =
                                        change.apply(stored.definition().root().control());
                                return new DocumentCommand.PutDocuments(
                                        stored.streamId(), stored.definition().controlledBy(next), false);
                            },
                            name,
                            Set.of(Optional.of(Wanted.of(before))));
                    return new Stored(index, named(name), true, List.of(), Optional.empty());
                })
                .thenCompose(stored -> started(stored, START_MILLIS));
    }

    /** Records that the user has named the limit of this timer, if it would otherwise count as the former default. */
    public CompletableFuture<Stored> withChosenLimit(Stored timer) {
        DocumentState stored = timer.status.stored();
        try (MachineView view = state.openView()) {
            return stored.definition().root().control().lacksLimitByDefault()
                            && OldSources.recordsChoices(state, view, stored.streamId())
                    ? control(stored.name(), TimerControl::withChosenLimit)
                            .thenApply(marked -> new Stored(
                                    marked.logIndex, marked.status, timer.existed, timer.warnings, timer.overdue))
                    : CompletableFuture.completedFuture(timer);
        }
    }

    /** Waits until a timer has recorded its overdue rows, because a row that is written before then can be taken for one of them. */
    private CompletableFuture<Stored> started(Stored stored, long leftMillis) {
        if (!stored.status.isStarting()
                || stored.status.isPaused()
                || stored.status.progress().isBroken()
                || leftMillis <= 0) {
            return CompletableFuture.completedFuture(stored);
        }
        return CompletableFuture.supplyAsync(
                        () -> new Stored(
                                stored.logIndex,
                                named(stored.status.name()),
                                stored.existed,
                                stored.warnings,
                                stored.overdue),
                        CompletableFuture.delayedExecutor(START_POLL_MILLIS, TimeUnit.MILLISECONDS))
                .thenCompose(later -> started(later, leftMillis - START_POLL_MILLIS));
    }

    /** Completes with the index in the log. */
    public CompletableFuture<Long> remove(String name) {
        return threads.run(() -> {
            DocumentStatus before = named(name);
            return execute(
                    () -> new DocumentCommand.RemoveDocuments(before.stored().streamId(), name),
                    name,
                    Set.of(Optional.of(Wanted.of(before))));
        });
    }

    private Stored put(Wanted wanted, Optional<DocumentStatus> before, boolean rebuild, boolean namesAccept) {
        wanted.request().requireLevels(state);
        Optional<Wanted> present = before.map(Wanted::of);
        // The catalog cannot resolve a request with former names.
        boolean hasFormerNames = before.filter(
                        one -> !today(one).equals(one.stored().definition()))
                .isPresent();
        boolean keepsTree = (!rebuild || hasFormerNames)
                && present.filter(was -> was.request().hasTreeOf(wanted.request()))
                        .isPresent();
        Acceptance acceptance =
                Acceptance.ofChange(present.map(Wanted::accepted).orElse(Set.of()), wanted.accepted(), namesAccept);
        Optional<Trial> trial = keepsTree ? Optional.empty() : Optional.of(passed(wanted, acceptance));
        Optional<DocumentTree> former = before.map(one -> today(one).root());
        DocumentTree tree = trial.map(passed -> passed.treeAfter(former))
                .orElseGet(() -> before.orElseThrow().stored().definition().root());
        DocumentDefinition definition = wanted.request().stored(wanted.name(), tree);
        long index = execute(
                () -> new DocumentCommand.PutDocuments(
                        streamId(wanted.stream()), withStoredControl(definition, wanted.request()), rebuild),
                wanted.name(),
                List.of(present, Optional.of(wanted)));
        return new Stored(
                index,
                named(wanted.name()),
                before.isPresent(),
                trial.map(passed -> passed.sentencesAfter(former)).orElse(List.of()),
                trial.flatMap(Trial::due).filter(rows -> before.isEmpty()));
    }

    /** A change of a timer neither resumes it nor decides about its held rows. */
    private DocumentDefinition withStoredControl(DocumentDefinition changed, DocumentRequest request) {
        TimerControl asked = request.timer().map(Timer::control).orElse(TimerControl.NONE);
        return find(changed.name())
                .map(one -> changed.controlledBy(one.stored()
                        .definition()
                        .root()
                        .control()
                        .withMaxOverdue(asked.maxOverdueMillis())
                        .withSkipsLate(asked.skipsLate())))
                .orElse(changed);
    }

    /** @param expected what may be stored under the name, which another request can have changed while Postgres was asked */
    private long execute(Supplier<DocumentCommand> command, String name, Collection<Optional<Wanted>> expected) {
        synchronized (threads) {
            requireFreeName(name);
            if (!expected.contains(find(name).map(Wanted::of))) {
                throw new Refused(ErrorCode.DOCUMENTS_CONFLICT, "another request has changed '" + name + "' meanwhile");
            }
            return commands.execute(command.get(), (index, reply) -> {
                        CommandExecutor.expect(Reply.Done.class, reply);
                        return index;
                    })
                    .join();
        }
    }

    private void requireFreeName(String name) {
        if (ofBothKinds().stream().anyMatch(one -> one.name().equals(name) && one.isTimer() != ofTimers)) {
            throw new Refused(
                    ErrorCode.DOCUMENTS_CONFLICT, "a timer and documents cannot both have the name '" + name + "'");
        }
    }

    private Trial passed(Wanted wanted, Acceptance acceptance) {
        Trial trial = Trial.of(source(wanted.stream()), wanted.name(), wanted.request(), List.of());
        if (trial.fails()) {
            throw new Refused(
                    ErrorCode.SOURCE_CONFLICT,
                    trial.findings().stream()
                            .map(finding -> (finding.fails() ? "" : "warning: ") + finding.sentence())
                            .collect(Collectors.joining("\n")));
        }
        Optional<DocumentTree> before =
                find(wanted.name()).map(one -> today(one).root());
        acceptance.require(
                hazards(trial, trial.tree()),
                before.map(tree -> hazards(trial, tree)).orElse(List.of()));
        ZoneCheck.requireOffsets(trial, before);
        return trial;
    }

    /** A stored tree has the same hazards as the tried one as far as it has the same table and column. */
    private static List<Hazard> hazards(Trial trial, DocumentTree tree) {
        return Stream.concat(ZoneCheck.hazard(trial, tree).stream(), SpellingCheck.hazard(trial, tree).stream())
                .toList();
    }

    /** Returns the request of these documents with the names that its tables and columns have today. */
    public Optional<DocumentRequest> presentRequest(String name) {
        return find(name)
                .map(status -> DocumentRequest.today(
                        status.stored().definition(), today(status).root()));
    }

    private DocumentDefinition today(DocumentStatus status) {
        try (MachineView view = state.openView()) {
            return DocumentNames.today(
                    status.stored().definition(), view.tables(status.stored().streamId()));
        }
    }

    private int streamId(String stream) {
        try (MachineView view = state.openView()) {
            return Streams.named(stream, state, view).id();
        }
    }

    /** A stream is named after its source. */
    private SourceConfig source(String stream) {
        return sources.apply(stream)
                .orElseThrow(() -> new Refused(ErrorCode.UNKNOWN_STREAM, "there is no source '" + stream + "'"));
    }

    @Override
    public void close() {
        threads.close();
    }
}
