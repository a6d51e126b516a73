package dev.penstock.sinks.types.spi;

import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.storage.model.Failure;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Reads and corrects what a sink has written, so that it can be compared with its source. A target is a table or an index. Each event that
 * it gets is a whole row after the sink's transform. One thread calls it, and each call may block or throw {@link Failed}.
 */
public interface Copy extends AutoCloseable {

    /** @param id is shown to users as the name of a surplus row */
    record Place(String target, String id) {}

    /**
     * What the copy should have for a row of the source.
     *
     * @param digests of the value of each column or field
     */
    record Row(SinkEvent event, Place place, Map<String, Long> digests) {}

    /**
     * @param stream names the stream among those of all clusters
     * @param offset no earlier event has a newer state of these rows, and no later one has been sent
     */
    record Repair(List<Row> writes, List<Place> deletes, String stream, long offset) {}

    /** The destination cannot be used. The message has neither secrets nor values of rows. */
    final class Failed extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final transient Outcome outcome;
        private final boolean hasBlockedReaders;

        public Failed(Outcome outcome) {
            this(outcome, false);
        }

        /** @param hasBlockedReaders whether the attempt has kept a target locked for long, so that it must not be repeated soon */
        public Failed(Outcome outcome, boolean hasBlockedReaders) {
            super(outcome.reason(), null, false, false);
            this.outcome = outcome;
            this.hasBlockedReaders = hasBlockedReaders;
        }

        public boolean hasBlockedReaders() {
            return hasBlockedReaders;
        }

        public boolean mayPass() {
            return outcome.fault() == Outcome.Fault.DESTINATION;
        }

        public Outcome outcome() {
            return outcome;
        }
    }

    /** Returns the same text for two sinks that write to the same database or server. */
    String identity();

    /** Returns the target of a table, unless it depends on the row. It does not connect. The sample has a version, but no values. */
    Optional<String> home(SinkEvent sample);

    /** Returns the target of an event, or throws {@link InvalidEventException}. It does not connect. */
    String target(SinkEvent event);

    /** Says that a target has had rows of the sample's table, although none may belong there at present. */
    default void assign(String target, SinkEvent sample) {}

    /** Returns true if the target is known to be missing or to have no rows. It takes little time. */
    boolean isEmpty(String target);

    /** Returns the text that was last {@linkplain #sign stored} for a target, by any sink of any cluster, or an empty one. */
    String signature(String target);

    /** Stores a text of at most 200 characters for a target, beside its rows. */
    void sign(String target, String signature);

    /** Returns a row for each event. Throws {@link InvalidEventException} if the destination cannot hold one of them. */
    List<Row> rows(List<SinkEvent> events);

    /** Returns the digests of what the copy has at the places of these rows. */
    Map<Place, Map<String, Long>> stored(List<Row> rows);

    /**
     * Passes on the id of each row that the target has throughout the call. An id may come twice, unless the target {@link #isKeyless}.
     *
     * @throws OpenRanges.Undecided if it cannot tell which rows are within the ranges
     */
    void list(String target, Optional<OpenRanges> within, Consumer<String> ids);

    /** Lists a target that {@link #isKeyless} as it is at one position of the sink, and returns that position. The batch has no events. */
    default long listAtPosition(String target, Optional<OpenRanges> within, SinkBatch of, Consumer<String> ids) {
        throw new UnsupportedOperationException("all rows of this copy have a key");
    }

    /** Returns true if an id stands for all values of a row, so that equal rows must be counted. */
    default boolean isKeyless(String target) {
        return false;
    }

    /** Returns the columns of which the ids are made, if sinks can differ in that. */
    default Set<String> idColumns(String target) {
        return Set.of();
    }

    /** Returns a higher number for a target than for those to which its rows refer, and 0 if it has no part in a foreign key. */
    default int depth(String target) {
        return 0;
    }

    /** Returns whether equal rows disprove this reason for the alert {@code sink_stale}. */
    default boolean disproves(Failure staleReason) {
        return true;
    }

    /**
     * Gives the targets of these samples their present columns, and from now on creates missing targets, if the sink would. Returns false if
     * that has put a table in doubt.
     */
    default boolean prepare(SinkBatch of, List<SinkEvent> samples) {
        return true;
    }

    /** Returns false if a reader of this target would get an error. */
    default boolean exists(String target) {
        return true;
    }

    /** Returns a target and those that have rows in common with it, as a table and its partitions do. */
    default Set<String> overlapping(String target) {
        return Set.of(target);
    }

    /** Returns false if {@link #list} cannot find the rows. */
    default boolean lists() {
        return true;
    }

    /** Returns whether a target may have rows that the sink cannot see. */
    default boolean hidesRows(String target) {
        return false;
    }

    /** Returns the quick way into the target of a sample, if that takes the values of the source as they are. */
    default Optional<Load> load(SinkEvent sample) {
        return Optional.empty();
    }

    /** Takes rows in the text format of COPY. */
    interface Load {
        /**
         * Keeps the sink from writing, and only then asks for the lines. Adds those whose key the target lacks, and returns the indexes of the others.
         *
         * @return nothing if the target refuses a row, and then none is added
         */
        Optional<List<Integer>> add(Supplier<List<byte[]>> lines);
    }

    /**
     * Keeps the sink from writing, and only then asks for the repair and writes it. The supplier may call the other methods.
     *
     * @throws InvalidEventException if the destination refuses a row. No row of a keyless target is written then.
     */
    void repair(Supplier<Repair> repair);

    @Override
    void close();
}
