package dev.penstock.broker.engine.events;

import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.expressions.lineage.StreamNames;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.LastEvent;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.StreamTables;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;

/** Lets a reader pass over deleted events if it is certain that its filter would have selected none of them. Stateless. */
final class TrimmedEvents {

    private TrimmedEvents() {}

    /** Returns the earliest offset of the stream if the reader has missed nothing before it, and else its own. Both are as clients know them. */
    static long passed(MachineView view, StreamState stream, long shown, EventSelector selector) {
        long offset = ClientOffsets.next(stream, shown);
        if (offset >= stream.earliest()) {
            return shown;
        }
        StreamTables tables = view.tables(stream.id());
        StreamNames names = StreamNames.of(tables);
        Map<Integer, List<EventSubject>> subjects = subjectsByTable(tables);
        // Nothing says by which names a filter could mean a dropped table whose versions are gone.
        IntPredicate isWanted = table -> {
            List<EventSubject> known = subjects.get(table);
            return known == null
                    || (mayWant(selector.asked(), known, names) && mayWant(selector.granted(), known, names));
        };
        return view.trims()
                        .trimmedTables(stream.id())
                        .filter(trimmed -> trimmed.hasNone(offset, stream.earliest(), isWanted))
                        .isPresent()
                ? stream.shown(stream.earliest())
                : shown;
    }

    /** A table keeps one version for each name that it has had. */
    private static Map<Integer, List<EventSubject>> subjectsByTable(StreamTables tables) {
        Map<Integer, List<EventSubject>> subjects = new HashMap<>();
        subjects.put(LastEvent.MESSAGES, List.of(EventSubject.message("")));
        for (StreamTables.Stored stored : tables.all()) {
            subjects.computeIfAbsent(stored.version().tableId(), _ -> new ArrayList<>())
                    .add(EventSubject.of(stored.version()));
        }
        return subjects;
    }

    private static boolean mayWant(Optional<GroupFilter> filter, List<EventSubject> subjects, StreamNames names) {
        return filter.isEmpty()
                || subjects.stream().anyMatch(subject -> filter.get().mayWant(subject, names));
    }
}
