package dev.penstock.broker.features.streams;

import dev.penstock.broker.engine.tasks.RepeatedProposal;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.VersionCommand;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Replay;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Removes the versions of tables that no stored event and no dead letter needs. A rule can name a table or a column as it was at any time,
 * so the first version with each set of names stays.
 */
public final class VersionRetentionTask implements RepeatedProposal.Task {

    private static final long PERIOD_MILLIS = 60_000;

    /** A stream with more dead letters keeps all its versions, because reading them would hold up the leader's other tasks. */
    private static final int MAX_DEAD_LETTERS = 10_000;

    @Override
    public String what() {
        return "unused versions of tables";
    }

    @Override
    public long periodMillis() {
        return PERIOD_MILLIS;
    }

    @Override
    public List<Command> due(MachineView view, long logTimeMillis) {
        List<Command> trims = new ArrayList<>();
        for (StreamState stream : view.streams()) {
            StreamTables tables = view.tables(stream.id());
            List<Integer> numbers = unused(tables, stream.earliest()).isEmpty()
                    ? List.of()
                    : unused(tables, lowestOffset(view, stream));
            if (!numbers.isEmpty()) {
                trims.add(new VersionCommand.TrimVersions(stream.id(), tables.revision(), numbers));
            }
        }
        return trims;
    }

    @Override
    public boolean isThereMore(List<Reply> replies) {
        return true;
    }

    /** Returns an offset below which the stream has no events, dead letters or replays. */
    private static long lowestOffset(MachineView view, StreamState stream) {
        List<GroupState> groups = view.groups().stream()
                .filter(group -> group.streamId() == stream.id())
                .toList();
        long letters = groups.stream()
                .mapToLong(group -> group.deadLetters() + group.redriven())
                .sum();
        boolean replays = groups.stream()
                .anyMatch(group -> view.replays()
                        .newest(group.id())
                        .filter(Replay::isActive)
                        .isPresent());
        if (replays || letters > MAX_DEAD_LETTERS) {
            return 0;
        }
        return groups.stream()
                .flatMap(group -> Stream.concat(
                        view.deadLetters().kept(group, 0, MAX_DEAD_LETTERS).stream(),
                        view.deadLetters().redriven(group, 0, MAX_DEAD_LETTERS).stream()))
                .mapToLong(DeadLetter::offset)
                .reduce(stream.earliest(), Math::min);
    }

    static List<Integer> unused(StreamTables tables, long lowestOffset) {
        Predicate<TableVersion> beganBelow =
                version -> tables.stored(version.number()).orElseThrow().offset() < lowestOffset;
        Set<Integer> replaced = tables.latest().stream()
                .flatMap(table -> table.replaces().stream())
                .collect(Collectors.toSet());
        Map<Integer, List<TableVersion>> withPreviews = tables.all().stream()
                .map(StreamTables.Stored::version)
                .collect(Collectors.groupingBy(TableVersion::tableId));
        SortedSet<Integer> unused = new TreeSet<>();
        for (TableVersion last : tables.latest()) {
            List<TableVersion> history = tables.history(last.tableId());
            for (int i = 1; i + 1 < history.size() && beganBelow.test(history.get(i + 1)); i++) {
                if (history.get(i).hasSameNames(history.get(i - 1))) {
                    unused.add(history.get(i).number());
                }
            }
            List<TableVersion> all = withPreviews.getOrDefault(last.tableId(), List.of());
            boolean isForgotten = last.isDropped()
                    && beganBelow.test(last)
                    && last.number() != tables.lastNumber()
                    && last.replaces().isEmpty()
                    && !replaced.contains(last.tableId())
                    && all.stream().allMatch(last::hasSameNames);
            if (isForgotten) {
                all.forEach(version -> unused.add(version.number()));
            }
        }
        return unused.stream().limit(VersionCommand.MAX_VERSIONS).toList();
    }
}
