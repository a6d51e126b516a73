package dev.penstock.sinks.types.postgres.source;

import dev.penstock.replicator.postgres.rows.SourceTableReader;
import dev.penstock.sinks.BatchMemory;
import dev.penstock.sinks.types.postgres.connection.NotWritten;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the sink asks the database that its events come from. Columns have the names that they have in the events, so after
 * a transform. Only the sink's thread calls it, and a call may block.
 */
public interface Source {

    /** The limit of a row in Postgres' text, which is twice that of an event. */
    int MAX_ROW_BYTES = 32 << 20;

    /** Tells the source's database from all others. A copy of its server has the system identifier, but not the slot. */
    record Identity(String systemId, String slot, String publication) {}

    /**
     * @param type as SQL writes it, without domains
     * @param substitute a built-in type that holds the same values, for a destination that lacks the type
     */
    record Column(String name, String type, String substitute) {}

    /**
     * @param columns those that events have
     * @param identityIndex the columns of the replica identity if that is another index than the primary key
     * @param hidesKey whether the transform excludes or masks a column of these keys
     */
    record Table(List<Column> columns, List<String> primaryKey, List<String> identityIndex, boolean hidesKey) {

        public static Table of(TableVersion version) {
            boolean hasOtherIndex = version.replicaIdentity() == TableVersion.ReplicaIdentity.INDEX
                    && !Set.copyOf(version.identityColumns()).equals(Set.copyOf(version.key()));
            return new Table(
                    version.columns().stream()
                            .map(column -> new Column(
                                    column.name(),
                                    column.type().sql(),
                                    column.type().substitute()))
                            .toList(),
                    version.key(),
                    hasOtherIndex ? version.identityColumns() : List.of(),
                    false);
        }
    }

    /** Does not connect. It is empty if the stream has no source, or the source has not connected yet. */
    Optional<Identity> identity();

    /** Is empty if the source has no such table. */
    Optional<Table> table(TableName name) throws NotWritten;

    /**
     * Returns some present values of a row as Postgres' text in UTF-8, or nothing if there is no such row.
     *
     * @param memory is asked for twice the size of large values before they are read
     */
    Optional<Map<String, byte @Nullable []>> values(
            TableName table, Map<String, @Nullable String> key, List<String> columns, BatchMemory memory)
            throws NotWritten;

    /** Waits until an untransformed source shows what a transaction has committed. */
    default void awaitVisible(int xid) throws NotWritten {}

    /** Returns the source with its own names and all its columns. */
    default Source untransformed() {
        return this;
    }

    /** Returns the present names of a table and its columns. Only an {@linkplain #untransformed untransformed} source knows them. */
    default Optional<SourceTableReader.Names> names(int oid) throws NotWritten {
        return Optional.empty();
    }

    /**
     * Returns how many of these keys a table has, if an untransformed source can tell.
     *
     * @param types the type of each column of the key, in the order of the values
     */
    default OptionalLong count(TableName table, Map<String, String> types, List<List<String>> keys) throws NotWritten {
        return OptionalLong.empty();
    }

    /** Returns whether two rows of a table can have the same primary key for a moment, and its events tell them apart. */
    default boolean hasDeferrableKey(TableVersion version) throws NotWritten {
        return false;
    }

    /** Returns the definitions of a table's {@linkplain SourceTableReader#CONSTRAINTS constraints}, if the source is untransformed. */
    default List<String> constraints(TableName table) throws NotWritten {
        return List.of();
    }

    /** Returns the generated columns of a table that its events lack, if the source is untransformed. */
    default List<String> unsentGenerated(TableName table) throws NotWritten {
        return List.of();
    }

    /** Closes the connection, if there is one. A later call opens another. */
    void disconnect();
}
