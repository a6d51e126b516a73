package dev.penstock.broker.features.destinations.types;

import dev.penstock.sinks.postgres.Source;
import dev.penstock.sinks.search.SearchHttp;
import java.net.InetAddress;
import java.util.concurrent.CompletableFuture;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/**
 * What a node provides to the types of sinks.
 *
 * @param addresses says whether a sink may connect to an address; webhooks have the same rule
 * @param confirmLeader completes once a majority has confirmed that this node leads in the given term, or else fails
 * @param searchHttp sends requests as those of webhooks are sent
 * @param sources returns the source of a stream, for one sink; it connects only when it is asked
 * @param postgresPassword takes a database's URL and its stored password, and returns that password or a fresh token of IAM; may block
 */
public record SinkPorts(
        Predicate<InetAddress> addresses,
        LongFunction<CompletableFuture<?>> confirmLeader,
        SearchHttp searchHttp,
        Function<String, Source> sources,
        BinaryOperator<String> postgresPassword) {}
