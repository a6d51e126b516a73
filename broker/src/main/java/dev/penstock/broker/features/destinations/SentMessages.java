package dev.penstock.broker.features.destinations;

import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.text.ShellWord;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.sinks.types.settings.MigrationField;
import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.QueueConfig;
import dev.penstock.storage.model.StoredBatch;
import dev.penstock.storage.model.StreamState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A filter without tables and actions also selects logical messages, and one with tables does not. So a webhook or a sink of an earlier
 * release would lose them unnoticed when it gets its tables. Stateless.
 */
public final class SentMessages {

    /** The search covers this much of the end of the stream. A time would make the verdict depend on the load. */
    private static final long SEARCHED_BYTES = 64 << 20;

    private SentMessages() {}

    /** Throws {@link Refused} if a change of the filter would end logical messages without naming the actions that it wants. */
    public static void requireChoice(AppliedState state, GroupState sink, EventFilter wanted) {
        if (wanted.tables().isEmpty() || !wanted.actions().isEmpty() || !areSent(state, sink)) {
            return;
        }
        EventFilter keeping = keptIn(wanted, sink);
        String actions = String.join(",", keeping.actions());
        throw new Refused(
                ErrorCode.INVALID_REQUEST,
                "To keep its logical messages, add: --action " + actions + " --where "
                        + ShellWord.of(keeping.where()).orElse("CONDITION") + "\n"
                        + "To end them, add: --action " + actions.replace("," + Action.MESSAGE.word(), "") + "\n"
                        + "In a file or a request these are 'filter.actions' and 'filter.where'. '" + sink.name()
                        + "' gets logical messages, which a filter with tables selects only by the action message.");
    }

    /** Returns the filter with what it needs to select the logical messages that the sink gets, if it gets any. */
    public static EventFilter withSameMessages(AppliedState state, GroupState sink, EventFilter filter) {
        return areSent(state, sink) ? keptIn(filter, sink) : filter;
    }

    /** The action alone would add the messages to queues. */
    private static EventFilter keptIn(EventFilter filter, GroupState sink) {
        GroupFilter present = GroupFilter.of(sink);
        List<String> actions = Stream.of(
                        Action.INSERT, Action.UPDATE, Action.DELETE, Action.TRUNCATE, Action.READ, Action.MESSAGE)
                .filter(present::wants)
                .map(Action::word)
                .toList();
        String noJobs = QueueConfig.PREFIXES.stream()
                .map(prefix -> "record.prefix.startsWith(\"" + prefix + "\")")
                .collect(Collectors.joining(" or ", "action != \"message\" or not (", ")"));
        return new EventFilter(
                filter.tables(),
                actions,
                filter.where().isEmpty() ? noJobs : "(" + noJobs + ") and (" + filter.where() + ")");
    }

    /** A copy writes no messages, and an archive gets them whatever its filter says. */
    private static boolean areSent(AppliedState state, GroupState sink) {
        GroupConfig config = sink.config();
        if (!config.filter().tables().isEmpty()
                || !config.filter().actions().isEmpty()
                || MigrationField.of(config).isPresent()
                || !ConsumerKind.ofConfig(config).can(Ability.FILTER)) {
            return false;
        }
        GroupFilter filter = GroupFilter.of(sink);
        long searched = 0;
        try (MachineView view = state.openView()) {
            long end = view.stream(sink.streamId()).map(StreamState::end).orElse(0L);
            Optional<StoredBatch> batch = view.batchAt(sink.streamId(), end - 1);
            while (batch.isPresent() && searched < SEARCHED_BYTES) {
                if (hasMessage(batch.get(), filter)) {
                    return true;
                }
                searched += batch.get().encoded().length;
                batch = view.batchAt(sink.streamId(), batch.get().baseOffset() - 1);
            }
            return false;
        }
    }

    private static boolean hasMessage(StoredBatch stored, GroupFilter filter) {
        if (BatchCodec.header(stored.encoded()).subjects().stream()
                .noneMatch(subject -> subject.kind() == EventSubject.Type.MESSAGE)) {
            return false;
        }
        LogBatch batch = new LogBatch(stored);
        boolean[] wanted = filter.subjects(batch);
        return IntStream.range(0, batch.size())
                .anyMatch(i -> batch.columns().action(i) == Action.MESSAGE && filter.matches(wanted, batch, i));
    }
}
