package dev.penstock.broker.features.destinations.postgres;

import dev.penstock.broker.features.destinations.postgres.Change.Kind;
import dev.penstock.sinks.BatchMemory;
import dev.penstock.sinks.Outcome;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Writes changes within a transaction of the session. */
final class ChangeWriter {

    private final Session session;
    private final PresentRows source;
    private final BulkInserts bulk;
    private final Deadline deadline;
    private final BatchMemory memory;

    ChangeWriter(Session session, PresentRows source, BulkInserts bulk, Deadline deadline, BatchMemory memory) {
        this.bulk = bulk;
        this.session = session;
        this.source = source;
        this.deadline = deadline;
        this.memory = memory;
    }

    void write(List<Change> changes) throws SQLException, NotWritten {
        for (List<Change> set : Plan.of(changes)) {
            deadline.check();
            new Rounding(session).check(set);
            Kind kind = set.get(0).kind();
            boolean isNew = kind == Kind.INSERT || kind == Kind.APPEND;
            if (!isNew || !bulk.tryToInsert(set)) {
                writeSet(set);
            }
        }
    }

    private void writeSet(List<Change> set) throws SQLException, NotWritten {
        Statements sql = new Statements(set);
        switch (set.get(0).kind()) {
            case APPEND -> session.update(sql.append(), sql.parameters());
            case INSERT, UPSERT -> session.update(sql.upsert(), sql.parameters());
            case DELETE -> session.update(sql.delete(), sql.parameters());
            case TRUNCATE -> session.execute(sql.truncate());
            case PATCH -> complete(notFound(set, sql.patch(), sql));
            case MOVE -> replace(sql.canMove() ? notFound(set, sql.move(), sql) : set);
            case UPDATE_ONE -> requireFound(notFound(set, sql.updateOne(), sql));
            case DELETE_ONE -> requireFound(notFound(set, sql.deleteOne(), sql));
        }
    }

    private List<Change> notFound(List<Change> set, String statement, Statements sql) throws SQLException {
        Set<Integer> found = Set.copyOf(session.query(statement, row -> row.getInt(1) - 1, sql.parameters()));
        return IntStream.range(0, set.size())
                .filter(i -> !found.contains(i))
                .mapToObj(set::get)
                .toList();
    }

    /** Changes of rows without a key have no order, so the row may still come. */
    private static void requireFound(List<Change> notFound) throws NotWritten {
        if (!notFound.isEmpty()) {
            throw new NotWritten(Outcome.rejected("the event has no key, and no row of "
                    + notFound.get(0).table().name().text() + " has its old values"));
        }
    }

    /** Changes keys where an update cannot: the old row is missing, the new one exists, or the key is fixed. */
    private void replace(List<Change> moves) throws SQLException, NotWritten {
        write(moves.stream()
                .map(move -> new Change(Kind.DELETE, move.route(), move.match(), Map.of(), List.of()))
                .toList());
        write(moves.stream().map(move -> move.completedBy(Map.of())).toList());
    }

    /**
     * Inserts rows that the destination lacks, with the large values that the source has now. If these are newer than the
     * event, or the row is gone, later events of the row follow.
     */
    private void complete(List<Change> patches) throws SQLException, NotWritten {
        List<Change> completed = new ArrayList<>();
        long bytes = 0;
        for (Change patch : patches) {
            deadline.check();

            Optional<Map<String, byte @Nullable []>> found = source.values(patch, memory);
            if (found.isPresent()) {
                Map<String, @Nullable Value> values = new LinkedHashMap<>();
                found.get().forEach((column, value) -> values.put(column, value == null ? null : Value.of(value)));
                completed.add(patch.completedBy(values).as(Kind.UPSERT));
                bytes += Change.bytesOf(values);
            }
            if (bytes > BatchMemory.FREE_BYTES) {
                write(completed);
                completed.clear();
                bytes = 0;
            }
        }
        write(completed);
    }
}
