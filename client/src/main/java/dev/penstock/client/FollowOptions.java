package dev.penstock.client;

import java.util.List;
import java.util.function.Consumer;

/**
 * Start and filter of a loop over a stream. Immutable.
 *
 * @param from {@code earliest}, {@code latest}, or the offset of the last event that you have
 * @param tables such as {@code public.orders} or {@code audit.*}; empty = all
 * @param actions such as {@code insert}; empty = all
 * @param where filter expression such as {@code record.amount > 100}; empty = all
 * @param onRetry called for each temporary fault, such as a node that stops
 * @param transform what the reader gets of each event
 */
public record FollowOptions(
        String from,
        List<String> tables,
        List<String> actions,
        String where,
        Consumer<PenstockException> onRetry,
        Transform transform) {

    public FollowOptions {
        tables = List.copyOf(tables);
        actions = List.copyOf(actions);
    }

    public FollowOptions(
            String from, List<String> tables, List<String> actions, String where, Consumer<PenstockException> onRetry) {
        this(from, tables, actions, where, onRetry, Transform.none());
    }

    public static FollowOptions from(String position) {
        return new FollowOptions(position, List.of(), List.of(), "", failure -> {});
    }

    public FollowOptions tables(String... patterns) {
        return new FollowOptions(from, List.of(patterns), actions, where, onRetry, transform);
    }

    public FollowOptions actions(String... names) {
        return new FollowOptions(from, tables, List.of(names), where, onRetry, transform);
    }

    public FollowOptions where(String expression) {
        return new FollowOptions(from, tables, actions, expression, onRetry, transform);
    }

    public FollowOptions onRetry(Consumer<PenstockException> observer) {
        return new FollowOptions(from, tables, actions, where, observer, transform);
    }

    public FollowOptions transform(Transform given) {
        return new FollowOptions(from, tables, actions, where, onRetry, given);
    }
}
