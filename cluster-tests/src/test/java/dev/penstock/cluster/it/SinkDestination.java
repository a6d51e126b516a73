package dev.penstock.cluster.it;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** A real server that sinks write to in the {@link SinkScenario}. Its constructor starts it, and closing stops it. */
interface SinkDestination extends AutoCloseable {

    record Sink(String name, String type, Map<String, Object> settings) {}

    /** Returns the sinks to create. Each gets the events of both tables. */
    List<Sink> sinks();

    /** Ends the server, and starts it again with the same port and data. */
    void restart() throws Exception;

    /** Returns the rows that the destination has of a table, as objects with the members of an event's record. */
    List<JsonNode> rows(String table) throws Exception;

    /** Returns whether the server keeps the last of a double's 17 digits. If not, doubles are compared as floats. */
    default boolean keepsDoubles() {
        return true;
    }

    /**
     * Makes further checks at the end.
     *
     * @param events the number of events in the log
     */
    default void verify(TestPostgres source, long events) throws Exception {}

    @Override
    void close() throws IOException;
}
