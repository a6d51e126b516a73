package dev.penstock.broker.engine.sinks.log;

/**
 * Says how a sink that follows the log treats its events.
 *
 * @param wholeTransactions whether it commits only where transactions of the source end
 * @param keepsEveryEvent false if an event replaces the earlier ones of its row
 * @param isCopy true if it sees to it itself that a row keeps the large values which an update lacks
 * @param readsLargeValues true if it writes only the columns that an update has, and reads the others itself for a row that it lacks
 * @param place a digest of the settings that say where it writes
 */
public record Writing(
        boolean wholeTransactions, boolean keepsEveryEvent, boolean isCopy, boolean readsLargeValues, long place) {}
