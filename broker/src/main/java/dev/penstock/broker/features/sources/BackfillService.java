package dev.penstock.broker.features.sources;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.CommandSubmitter;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.ports.SourceView;
import dev.penstock.base.ports.Streams;
import dev.penstock.broker.engine.planning.CompiledFilters;
import dev.penstock.broker.features.sources.warnings.GroupNeeds;
import dev.penstock.expressions.ValueExpression;
import dev.penstock.storage.command.BackfillCommand;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.BackfillState.Phase;
import dev.penstock.storage.model.BackfillWait;
import dev.penstock.storage.model.DocumentState;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.PublicationFacts;
import dev.penstock.storage.model.SourceState;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableName;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Starts, lists and cancels backfills. The leader's replicator does the work, by the state in the log. Thread-safe;
 * {@link #list}, {@link #missed}, {@link #recipients} and {@link #checkSource} block on the store, the rest never; futures complete
 * exceptionally with {@link Refused} only.
 */
public final class BackfillService {

    /** @param where SQL condition on the rows; empty = all */
    public record BackfillRequest(String source, TableName table, String where, int rowsPerSecond) {}

    /**
     * A request that names no consumer.
     *
     * @param table a name or a pattern, with its schema
     */
    public record Unnamed(String source, String table, String where, int rowsPerSecond) {}

    /** @param existed true if the same backfill runs already */
    public record Started(long logIndex, BackfillState backfill, boolean existed) {}

    public record Changed(long logIndex, BackfillState backfill) {}

    /** The machine's limit on unfinished backfills that are started one by one. */
    private static final int MAX_SINGLE = 64;

    private final CommandExecutor commands;
    private final LeaderView leader;
    private final AppliedState state;
    private final SourceView sources;
    private final ExclusiveBackfills exclusive;
    private final BackfillCheck check;
    private final CompiledFilters filters = new CompiledFilters();

    private final FilterCheck filterCheck;

    /** @param sinkExpressions returns what the destination of a group reads of each event, by the name of the setting */
    public BackfillService(
            CommandSubmitter submitter,
            LeaderView leader,
            AppliedState state,
            SourceView sources,
            Function<GroupConfig, Map<String, ValueExpression>> sinkExpressions) {
        this.commands = new CommandExecutor(submitter, leader);
        this.leader = leader;
        this.state = state;
        this.sources = sources;

        this.filterCheck = new FilterCheck(sources, state, filters, sinkExpressions);
        this.exclusive = new ExclusiveBackfills(commands, state);
        this.check = new BackfillCheck(state);
    }

    public BackfillCheck check() {
        return check;
    }

    public ExclusiveBackfills exclusive() {
        return exclusive;
    }

    public Resyncs resyncs() {
        return new Resyncs(state, this);
    }

    /** Returns the copies that select the tables. Throws {@link Refused} if there is none, or if a backfill would fail. Blocks on the store. */
    public List<ExclusiveBackfills.Target> copies(Unnamed request, BackfillCheck.Found found) {
        int streamId;
        try (MachineView view = state.openView()) {
            streamId = named(request.source(), view).streamId();
        }
        List<ExclusiveBackfills.Target> able = exclusive.possibleTargets(streamId, found.tables(), request.where());
        List<ExclusiveBackfills.Target> copies = able.stream()
                .filter(one -> BackfillAudience.keepsCopy(one.group()))
                .toList();
        if (copies.isEmpty()) {
            check.requireForAny(found, BackfillRecipients.NONE);
            throw NoRecipient.ofBackfill(
                    request, able.stream().map(one -> one.group().name()).toList());
        }
        copies.forEach(copy -> check.require(found, copy.tables(), copy.recipients(), request.where()));
        return copies;
    }

    public CompletableFuture<Started> start(BackfillRequest wanted) {
        return start(wanted, List.of());
    }

    private CompletableFuture<Started> start(BackfillRequest wanted, List<Command> cancellations) {
        return ofTables(wanted.source(), List.of(wanted.table().text()), source -> {
            BackfillCommand.StartBackfill command = new BackfillCommand.StartBackfill(
                    source.streamId(),
                    wanted.table().schema(),
                    wanted.table().table(),
                    wanted.where(),
                    wanted.rowsPerSecond());
            return commands.executeAfter(cancellations, command, (index, reply) -> {
                Reply.BackfillStarted started = CommandExecutor.expect(Reply.BackfillStarted.class, reply);
                return new Started(index, known(source, started.id()), started.existed());
            });
        });
    }

    /**
     * Starts a backfill of each table as {@link #start} does, so that one which runs goes on, unless it is {@linkplain MissedBackfills missed}.
     * Starts none, and throws {@link Refused}, if one of them would be refused.
     *
     * @param tables not empty
     * @param known result of {@link #list}
     * @return in the order of the tables
     */
    public CompletableFuture<List<Started>> startEach(
            String source,
            List<String> tables,
            String where,
            int rate,
            List<BackfillState> known,
            MissedBackfills missed) {
        List<BackfillState> active = known.stream()
                .filter(one -> !one.phase().isOver() && !missed.has(one))
                .toList();
        Set<String> fresh = withoutBackfill(tables, active, where);
        boolean together = where.isEmpty() && rate == 0;
        if (!together && !fresh.isEmpty()) {
            checkSingle(active.size() + fresh.size());
        }
        CompletableFuture<List<Started>> queued = together && !fresh.isEmpty()
                ? queue(
                        source,
                        List.copyOf(fresh),
                        (index, ids) -> list(source).stream()
                                .filter(one -> ids.contains(one.id()))
                                .map(one -> new Started(index, one, false))
                                .toList())
                : CompletableFuture.completedFuture(List.of());
        return queued.thenCompose(all -> {
            Map<String, Started> started = new ConcurrentHashMap<>();
            all.forEach(one -> started.put(tableOf(one.backfill()), one));
            return CompletableFuture.allOf(tables.stream()
                            .filter(table -> !started.containsKey(table))
                            .map(table -> start(
                                            new BackfillRequest(source, TableName.parse(table), where, rate),
                                            missed.cancellations(List.of(table)))
                                    .thenAccept(one -> started.put(table, one)))
                            .toArray(CompletableFuture<?>[]::new))
                    .thenApply(done -> tables.stream().map(started::get).toList());
        });
    }

    private static void checkSingle(int count) {
        if (count > MAX_SINGLE) {
            throw new Refused(
                    ErrorCode.BACKFILL_EXISTS,
                    "expected at most " + MAX_SINGLE + " backfills that are not over if they have a condition or a"
                            + " rate, but there would be " + count + ": use a narrower pattern");
        }
    }

    private static Set<String> withoutBackfill(List<String> tables, List<BackfillState> active, String where) {
        Set<String> fresh = new LinkedHashSet<>(tables);
        for (BackfillState one : active) {
            if (!one.isExclusive() && fresh.remove(tableOf(one)) && !one.where().equals(where)) {
                throw new Refused(
                        ErrorCode.BACKFILL_EXISTS,
                        "expected no backfill of table " + tableOf(one) + ", but number " + one.id()
                                + " of it, with another condition, is not over");
            }
        }
        return fresh;
    }

    private static String tableOf(BackfillState backfill) {
        return TableName.text(backfill.schema(), backfill.table());
    }

    /** Returns who would get the rows of a backfill for all groups. Nobody does if the source is unknown. */
    public BackfillRecipients recipients(String source, List<String> tables) {
        try (MachineView view = state.openView()) {
            return view.source(source)
                    .map(known -> BackfillRecipients.of(view, known.streamId(), tables))
                    .orElse(BackfillRecipients.NONE);
        }
    }

    /** Returns the backfills that a request for all groups has to replace. */
    public MissedBackfills missed(String source, List<String> tables, String where) {
        try (MachineView view = state.openView()) {
            return MissedBackfills.of(view, named(source, view).streamId(), 0, tables, where);
        }
    }

    /** Throws {@link Refused} if there is no such source. */
    public void checkSource(String source) {
        try (MachineView view = state.openView()) {
            named(source, view);
        }
    }

    /** Tables of a source that a group's filter selects. */
    public List<String> tables(String source, TableFilter filter) {
        List<String> named = filter.named().stream().map(TableName::text).toList();
        if (!filter.isOpen()) {
            return named;
        }
        SourceView.Published published = sources.published(source);
        if (!published.known()) {
            throw new Refused(
                    ErrorCode.SOURCE_UNAVAILABLE,
                    "which tables source '" + source + "' publishes is not known at the moment: name each table in the"
                            + " filter, or try again when the source streams");
        }
        Set<String> tables = new TreeSet<>(named);
        published.columns().keySet().stream()
                .map(TableName::parse)
                .filter(table -> filter.wants(table.schema(), table.table()))
                .map(TableName::text)
                .forEach(tables::add);
        return List.copyOf(tables);
    }

    /** Partitioned tables that the filter selects, and whose events name their partitions. */
    public List<String> partitioned(String source, TableFilter filter) {
        return sources.published(source).facts().unpublished().entrySet().stream()
                .filter(table -> table.getValue().kind() == PublicationFacts.Kind.BY_PARTITIONS
                        && filter.wants(TableName.parse(table.getKey())))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** Tables and columns that the group selects and the source does not publish. */
    public GroupNeeds missing(GroupState group, String source) {
        return filterCheck.missing(group, source);
    }

    public FilterCheck filterCheck() {
        return filterCheck;
    }

    /** The reason why a running backfill waits; empty if it makes progress, or does not run. */
    public Optional<BackfillWait> wait(String source, BackfillState backfill) {
        if (backfill.phase() != Phase.RUNNING) {
            return Optional.empty();
        }
        return sources.backfillWait(source, backfill.id())
                .or(() -> backfill.paced()
                        ? Optional.of(BackfillWait.usual("waits for the consumers of its group before each chunk"))
                        : Optional.empty());
    }

    /**
     * Starts backfills of whole tables: each row comes into the stream after this call. Cancels and restarts a running
     * backfill, which has passed some rows already.
     *
     * @return numbers of the backfills
     */
    public CompletableFuture<List<Long>> startAll(String source, List<String> tables) {
        return queue(source, tables, (index, ids) -> ids);
    }

    /** @param result takes the log index and the numbers of the backfills */
    private <T> CompletableFuture<T> queue(String source, List<String> tables, BiFunction<Long, List<Long>, T> result) {
        return ofTables(
                source,
                tables,
                known -> commands.execute(
                        new BackfillCommand.BackfillTables(known.streamId(), tables, Long.MAX_VALUE),
                        (index, reply) -> result.apply(
                                index,
                                CommandExecutor.expect(Reply.BackfillsStarted.class, reply)
                                        .ids())));
    }

    /** @param to running, paused or canceled */
    public CompletableFuture<Changed> change(String sourceName, long id, Phase to) {
        return ofSource(
                sourceName,
                source -> commands.execute(
                        new BackfillCommand.ChangeBackfill(source.streamId(), id, to, ""), (index, reply) -> {
                            if (reply instanceof Reply.Rejected rejected
                                    && rejected.reason() == Reply.Rejection.UNKNOWN_BACKFILL) {
                                // The log knows the source by a number, which means nothing to its users.
                                throw unknown(sourceName, id);
                            }
                            CommandExecutor.expect(Reply.Done.class, reply);
                            return new Changed(index, known(source, id));
                        }));
    }

    /** All backfills by id, including ended ones. */
    public List<BackfillState> list(String sourceName) {
        try (MachineView view = state.openView()) {
            return view.backfills(named(sourceName, view).streamId());
        }
    }

    public BackfillState show(String sourceName, long id) {
        return list(sourceName).stream()
                .filter(one -> one.id() == id)
                .findFirst()
                .orElseThrow(() -> unknown(sourceName, id));
    }

    private BackfillState known(SourceState source, long id) {
        return show(source.name(), id);
    }

    private interface OnSource<T> {
        CompletableFuture<T> of(SourceState source);
    }

    private <T> CompletableFuture<T> ofTables(String name, List<String> tables, OnSource<T> doing) {
        return ofSource(
                name,
                source -> hasTimer(source, tables)
                        ? CompletableFuture.failedFuture(
                                new Refused(
                                        ErrorCode.INVALID_REQUEST,
                                        "expected a backfill for one group, because all readers of a timer would get its due rows again"))
                        : doing.of(source));
    }

    private boolean hasTimer(SourceState source, List<String> tables) {
        try (MachineView view = state.openView()) {
            return view.documents(source.streamId()).stream()
                    .map(DocumentState::definition)
                    .anyMatch(
                            one -> one.isTimer() && tables.contains(one.table().text()));
        }
    }

    private <T> CompletableFuture<T> ofSource(String name, OnSource<T> doing) {
        SourceState source;
        try (MachineView view = state.openView()) {
            source = named(name, view);
        } catch (Refused e) {
            return CompletableFuture.failedFuture(leader.leadership().leads() ? e : Refused.notLeading());
        }
        return doing.of(source);
    }

    /** A source and its stream have one name. */
    private SourceState named(String name, MachineView view) {
        Optional<SourceState> source = view.source(name);
        return source.orElseThrow(() -> {
            Streams.named(name, state, view);
            return new Refused(ErrorCode.UNKNOWN_STREAM, "expected a known source, but there is no '" + name + "'");
        });
    }

    private static Refused unknown(String source, long id) {
        return new Refused(
                ErrorCode.UNKNOWN_BACKFILL,
                "expected a backfill of source '" + source + "', but it has no number " + id);
    }
}
