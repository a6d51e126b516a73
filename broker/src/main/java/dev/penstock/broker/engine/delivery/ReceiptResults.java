package dev.penstock.broker.engine.delivery;

import java.util.List;

/** One result per receipt, in order. A receipt that is not authentic is INVALID. */
public record ReceiptResults(long logIndex, List<ItemOutcome> results) {}
