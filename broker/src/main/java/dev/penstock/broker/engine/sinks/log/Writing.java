package dev.penstock.broker.engine.sinks.log;

/**
 * Says how a sink that follows the log treats its events.
 *
 * @param wholeTransactions whether it commits only where transactions of the source end
 * @param keepsEveryEvent false if an event replaces the earlier ones of its row
 */
public record Writing(boolean wholeTransactions, boolean keepsEveryEvent) {}
