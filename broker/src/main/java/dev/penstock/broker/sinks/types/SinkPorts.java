package dev.penstock.broker.sinks.types;

import java.net.InetAddress;
import java.util.function.Predicate;

/**
 * What a node provides to the types of sinks.
 *
 * @param addresses says whether a sink may connect to an address; webhooks have the same rule
 */
public record SinkPorts(Predicate<InetAddress> addresses) {}
