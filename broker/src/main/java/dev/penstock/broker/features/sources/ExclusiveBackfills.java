package dev.penstock.broker.features.sources;

import dev.penstock.base.alerts.Words;
import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.GroupCommandExecutor;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.settings.GroupEnd;
import dev.penstock.sinks.types.settings.MigrationField;
import dev.penstock.sinks.types.settings.SinkFields;
import dev.penstock.storage.command.BackfillCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Starts backfills whose rows only one group or webhook gets. Thread-safe; reads the store. */
public final class ExclusiveBackfills {

    /** @param tables those of the request that the group's filter selects; not empty */
    public record Target(GroupState group, List<String> tables, BackfillRecipients recipients, MissedBackfills missed) {

        public static BackfillRecipients recipientsOf(List<Target> targets) {
            return new BackfillRecipients(
                    targets.stream()
                            .flatMap(one -> one.recipients.groups().stream())
                            .toList(),
                    targets.stream()
                            .flatMap(one -> one.recipients.webhooks().stream())
                            .toList());
        }

        Target replacingAll(List<BackfillState> known) {
            return new Target(group, tables, recipients, new MissedBackfills(unfinished(known)));
        }

        private List<BackfillState> unfinished(List<BackfillState> known) {
            return known.stream()
                    .filter(one -> one.groupId() == group.id()
                            && !one.phase().isOver()
                            && tables.contains(TableName.text(one.schema(), one.table())))
                    .toList();
        }
    }

    /** The machine's limit on the unfinished backfills of a source. */
    private static final int MAX_QUEUED = 1_000;

    private final CommandExecutor commands;
    private final AppliedState state;

    public ExclusiveBackfills(CommandExecutor commands, AppliedState state) {
        this.commands = commands;
        this.state = state;
    }

    /** Throws {@link Refused} unless the group reads the stream of this source and selects one of the tables. */
    public Target target(String source, String name, List<String> tables, String where) {
        try (MachineView view = state.openView()) {
            GroupState group = reader(view, source, name);
            return target(view, group, tables, where)
                    .orElseThrow(() -> new Refused(ErrorCode.INVALID_REQUEST, withoutRows(group, tables)));
        }
    }

    private static String withoutRows(GroupState group, List<String> tables) {
        String reason = "group '" + group.name() + "' would get no row, because ";
        if (GroupEnd.of(group.config()).isPresent()) {
            return reason + "it has an end";
        }
        EventFilter filter = group.config().filter();
        TableFilter selected = new TableFilter(filter.tables());
        if (!filter.tables().isEmpty() && tables.stream().map(TableName::parse).noneMatch(selected::wants)) {
            return "Name one of its tables: " + Words.names(filter.tables()) + "\nReason: " + reason
                    + "its filter leaves out " + Words.names(tables) + ".";
        }
        if (!filter.actions().isEmpty() && !filter.actions().contains(Action.READ.word())) {
            return "If it is to act on existing rows too, first run `penstock groups update " + group.name()
                    + " --action " + String.join(",", filter.actions()) + ",read`\nReason: " + reason
                    + "its filter leaves out the action read, which existing rows have.";
        }
        return reason + "its filter selects no existing row of " + Words.names(tables)
                + "; such a row has the action read and no changes";
    }

    /** Returns a target for each consumer that selects one of the tables and that a request can name. */
    List<Target> possibleTargets(int streamId, List<String> tables, String where) {
        try (MachineView view = state.openView()) {
            return BackfillAudience.nameable(view, streamId).stream()
                    .flatMap(group -> target(view, group, tables, where).stream())
                    .toList();
        }
    }

    /** Throws {@link Refused} unless the group reads the stream of this source and can have a backfill. */
    static GroupState reader(MachineView view, String source, String name) {
        GroupState group = GroupCommandExecutor.named(view, name);
        ConsumerKind.of(view, group).require(Ability.BACKFILL, name);
        if (view.source(source)
                .filter(its -> its.streamId() == group.streamId())
                .isEmpty()) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST,
                    "expected a group of stream '" + source + "', but '" + name + "' reads another stream");
        }
        return group;
    }

    /** Returns nothing if the group selects none of the tables. */
    static Optional<Target> target(MachineView view, GroupState group, List<String> tables, String where) {
        Predicate<TableName> getsRows =
                BackfillRecipients.tablesOf(group, view.tables(group.streamId()), view.documents(group.streamId()));
        List<String> selected = tables.stream()
                .filter(table -> getsRows.test(TableName.parse(table)))
                .toList();
        return selected.isEmpty()
                ? Optional.empty()
                : Optional.of(new Target(
                        group,
                        selected,
                        BackfillRecipients.of(view, List.of(group)),
                        MissedBackfills.of(view, group.streamId(), group.id(), selected, where)));
    }

    /** Does what {@link #start} does for each target. Starts none, and throws {@link Refused}, if one of them would be refused. */
    public CompletableFuture<List<BackfillService.Started>> startEach(
            List<Target> targets, String where, int rate, List<BackfillState> known) {
        long queued = known.stream().filter(one -> !one.phase().isOver()).count();
        for (Target target : targets) {
            List<BackfillState> unfinished = target.unfinished(known);
            for (BackfillState one : unfinished) {
                if (!one.where().equals(where) && !target.missed().has(one)) {
                    throw new Refused(
                            ErrorCode.BACKFILL_EXISTS,
                            "expected no backfill of table " + TableName.text(one.schema(), one.table()) + " for '"
                                    + target.group().name() + "', but number " + one.id()
                                    + " of it, with another condition, is not over");
                }
            }
            queued += target.tables().size() - unfinished.size();
        }
        if (queued > MAX_QUEUED) {
            throw new Refused(
                    ErrorCode.BACKFILL_EXISTS,
                    "expected at most " + MAX_QUEUED + " backfills that are not over, but there would be " + queued
                            + ": start them for one consumer after the other, with `penstock backfill start` and --group");
        }
        List<CompletableFuture<List<BackfillService.Started>>> each = targets.stream()
                .map(target -> start(target, where, rate, false, known))
                .toList();
        return CompletableFuture.allOf(each.toArray(CompletableFuture<?>[]::new))
                .thenApply(done ->
                        each.stream().flatMap(one -> one.join().stream()).toList());
    }

    /**
     * Starts a backfill of each table, or returns the one that the group has and that is neither over nor {@linkplain MissedBackfills missed}.
     *
     * @param known backfills of the source before this call
     */
    public CompletableFuture<List<BackfillService.Started>> start(
            Target target, String where, int rate, boolean paced, List<BackfillState> known) {
        Set<Long> existed = known.stream().map(BackfillState::id).collect(Collectors.toSet());
        GroupState group = target.group();
        return commands.executeAfter(
                target.missed().cancellations(target.tables()),
                command(
                        group,
                        paced,
                        new BackfillCommand.BackfillForGroup(group.id(), target.tables(), where, rate, false)),
                (index, reply) -> {
                    try (MachineView view = state.openView()) {
                        return ids(reply).stream()
                                .flatMap(id -> view.backfill(group.streamId(), id).stream())
                                .map(one -> new BackfillService.Started(index, one, existed.contains(one.id())))
                                .toList();
                    }
                });
    }

    /**
     * Starts the backfills of a new group. If it is repeated, it starts none that runs or is done.
     *
     * @param repeated whether the group existed before; then a backfill for all groups since its creation can stand for its own
     * @return numbers of the backfills
     */
    public CompletableFuture<List<Long>> startOnce(String name, List<String> tables, boolean paced, boolean repeated) {
        GroupState group;
        Map<String, Long> had;
        try (MachineView view = state.openView()) {
            group = GroupCommandExecutor.named(view, name);
            had = repeated ? forAllSinceCreation(group, tables, view.backfills(group.streamId())) : Map.of();
        } catch (Refused deleted) {
            return CompletableFuture.failedFuture(deleted);
        }
        List<String> rest =
                tables.stream().filter(table -> !had.containsKey(table)).toList();
        return commands.execute(
                command(group, paced, new BackfillCommand.BackfillForGroup(group.id(), rest, "", 0, true)),
                (index, reply) -> Stream.concat(had.values().stream(), ids(reply).stream())
                        .toList());
    }

    /** Returns the number of a backfill for all groups for each table of which the group has none of its own. */
    private static Map<String, Long> forAllSinceCreation(
            GroupState group, List<String> tables, List<BackfillState> all) {
        Map<String, Long> ids = new TreeMap<>();
        all.stream()
                .filter(one -> !one.isExclusive()
                        && one.where().isEmpty()
                        && one.startedWallMillis() >= group.createdWallMillis()
                        && (!one.phase().isOver() || one.phase() == BackfillState.Phase.DONE))
                .forEach(one -> ids.put(TableName.text(one.schema(), one.table()), one.id()));
        all.stream()
                .filter(one -> one.groupId() == group.id())
                .forEach(one -> ids.remove(TableName.text(one.schema(), one.table())));
        ids.keySet().retainAll(tables);
        return ids;
    }

    /** A sink is never paced, because it needs large batches, and may make Postgres hold a table's rows until it has them all. */
    private static BackfillCommand command(GroupState group, boolean paced, BackfillCommand.BackfillForGroup start) {
        return paced && ConsumerKind.ofConfig(group.config()).can(Ability.LEASE)
                ? new BackfillCommand.PacedBackfill(start)
                : start;
    }

    /** Starts a backfill of all rows. One that the group has in progress has passed some rows, so it is canceled, and its rate is kept. */
    public CompletableFuture<List<Long>> restart(GroupState group, TableName table) {
        Optional<BackfillState> unfinished;
        try (MachineView view = state.openView()) {
            unfinished = view.backfills(group.streamId()).stream()
                    .filter(one -> one.groupId() == group.id()
                            && !one.phase().isOver()
                            && table.equals(new TableName(one.schema(), one.table())))
                    .findFirst();
        }
        int rate = unfinished.map(BackfillState::rowsPerSecond).orElse(0);
        List<String> tables = List.of(table.text());
        return commands.executeAfter(
                new MissedBackfills(unfinished.stream().toList()).cancellations(tables),
                new BackfillCommand.BackfillForGroup(group.id(), tables, "", rate, false),
                (index, reply) -> ids(reply));
    }

    /** Returns whether a group is a copy in Postgres that applies deletes, which alone can take the rows of a table without a key. */
    static boolean replacesRows(GroupState group) {
        return MigrationField.of(group.config()).isPresent()
                && SinkFields.of(group.config()).type().equals("postgres")
                && GroupFilter.ifReadable(group)
                        .filter(filter -> filter.wants(Action.DELETE))
                        .isPresent();
    }

    /** Returns the group for which a backfill is, or the only one that selects its table. */
    static Optional<GroupState> onlyRecipient(MachineView view, BackfillState backfill) {
        if (backfill.isExclusive()) {
            return view.group(backfill.groupId());
        }
        BackfillRecipients all = BackfillRecipients.of(
                view, backfill.streamId(), List.of(TableName.text(backfill.schema(), backfill.table())));
        return all.groups().size() == 1 && all.webhooks().isEmpty()
                ? view.group(all.groups().get(0))
                : Optional.empty();
    }

    /** Returns the name of the backfill's group; empty if that group was deleted. */
    public Optional<String> groupOf(BackfillState backfill) {
        try (MachineView view = state.openView()) {
            return view.group(backfill.groupId()).map(GroupState::name);
        }
    }

    private static List<Long> ids(Reply reply) {
        return CommandExecutor.expect(Reply.BackfillsStarted.class, reply).ids();
    }
}
