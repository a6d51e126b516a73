package dev.penstock.broker.engine.planning;

import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.RowIdentity;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import dev.penstock.storage.model.UnsettledMessage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A migration after which the rows of a table have other hashes, because these cover the names of the table and of its key, and the text of
 * the key. Nothing tells which row is which, so all later events of the table wait for all earlier ones. It follows from the stored
 * versions, so every leader finds the same.
 *
 * @param offset of the first event after it
 * @param subjects the hashes of the names under which the table had events before it
 */
public record KeyMigration(long offset, Set<Long> subjects) {

    /** Returns the last one before the events of this version. */
    public static Optional<KeyMigration> before(TableVersion version, StreamTables tables) {
        List<TableVersion> history = tables.history(version.tableId()).stream()
                .filter(other -> other.number() <= version.number())
                .toList();
        List<Object> hashed = hashed(version);
        int first = history.size() - 1;
        while (first > 0 && hashed(history.get(first - 1)).equals(hashed)) {
            first--;
        }
        if (first < 0 || (first == 0 && version.replaces().isEmpty())) {
            return Optional.empty();
        }
        Set<Long> subjects = Stream.concat(
                        history.stream().limit(first),
                        version.replaces().stream().flatMap(id -> tables.history(id).stream()))
                .flatMap(was -> Stream.concat(Stream.of(was.name()), was.wholes().stream()))
                .map(KeyMigration::subject)
                .collect(Collectors.toSet());
        return tables.stored(history.get(first).number()).map(stored -> new KeyMigration(stored.offset(), subjects));
    }

    /** Returns all that the hashes of a row depend on, beside its values. */
    static List<Object> hashed(TableVersion version) {
        RowIdentity identity = RowIdentity.of(version);
        return List.of(
                version.name(),
                version.wholes(),
                version.replaces(),
                version.leftOutOfOrder(),
                identity.basis(),
                // Any rewrite can change the values of a whole row.
                identity.basis() == RowIdentity.Basis.WHOLE_ROW ? version.rewrites() : 0,
                version.columns().stream()
                        .filter(column -> identity.columns().contains(column.name()))
                        .map(column -> Map.entry(column.name(), column.type()))
                        .toList());
    }

    private static long subject(TableName name) {
        return EventOrders.hash(EventSubject.table(name.schema(), name.table(), List.of()));
    }

    boolean follows(long subject, long eventOffset) {
        return eventOffset < offset && subjects.contains(subject);
    }

    /** Returns the first message that the later events wait for. */
    public Optional<UnsettledMessage> firstUnsettled(MachineView view, GroupState group) {
        return view
                .unreplayed(
                        group,
                        1,
                        message -> message.offset() >= offset
                                || subjects.contains(message.order().subject()))
                .stream()
                .filter(message -> message.offset() < offset)
                .findFirst();
    }
}
