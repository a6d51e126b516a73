package dev.penstock.client;

import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Start and filter of a loop over a stream. Immutable.
 *
 * @param from {@code earliest}, {@code latest}, or the offset of the last event that you have
 * @param tables such as {@code public.orders} or {@code audit.*}; empty = all
 * @param actions such as {@code insert}; empty = all
 * @param where filter expression such as {@code record.amount > 100}; empty = all
 * @param onRetry called for each temporary fault, such as a node that stops
 * @param transform what the reader gets of each event
 * @param accept the limitations to accept, such as {@code missing_old_values}
 */
public record FollowOptions(
        String from,
        List<String> tables,
        List<String> actions,
        String where,
        Consumer<PenstockException> onRetry,
        Transform transform,
        List<String> accept) {

    /** The positions that are no plain offsets: that before the first event, and those with the proof of a token. */
    private static final Pattern REPORTED = Pattern.compile("-0{14}1|(-0{14}1|[0-9]{16})_\\S+");

    public FollowOptions {
        tables = List.copyOf(tables);
        actions = List.copyOf(actions);
        accept = List.copyOf(accept);
    }

    /** Accepts no risk. */
    public FollowOptions(
            String from,
            List<String> tables,
            List<String> actions,
            String where,
            Consumer<PenstockException> onRetry,
            Transform transform) {
        this(from, tables, actions, where, onRetry, transform, List.of());
    }

    /** Begins with the event at this offset, or at {@code earliest} or {@code latest}. */
    public static FollowOptions at(String position) {
        // The position before offset 0 is -000000000000001. Unlike -1, it is refused if that event is gone.
        return from(
                position.equals("earliest") || position.equals("latest")
                        ? position
                        : String.format(Locale.ROOT, "%016d", number(position) - 1));
    }

    /** Begins after the offset of the last event that you have, or after a position from {@link EventStream#onPosition}. */
    public static FollowOptions after(String offset) {
        return from(REPORTED.matcher(offset.strip()).matches() ? offset.strip() : Long.toString(number(offset)));
    }

    private static long number(String offset) {
        if (!offset.strip().matches("[0-9]{1,18}")) {
            throw new IllegalArgumentException("expected the offset of an event, but got '" + offset + "'");
        }
        return Long.parseLong(offset.strip());
    }

    /** Like {@link #after} for an offset, and like {@link #at} for a word. */
    public static FollowOptions from(String position) {
        return new FollowOptions(position, List.of(), List.of(), "", failure -> {}, Transform.none());
    }

    public FollowOptions tables(String... patterns) {
        return new FollowOptions(from, List.of(patterns), actions, where, onRetry, transform, accept);
    }

    public FollowOptions actions(String... names) {
        return new FollowOptions(from, tables, List.of(names), where, onRetry, transform, accept);
    }

    public FollowOptions where(String expression) {
        return new FollowOptions(from, tables, actions, expression, onRetry, transform, accept);
    }

    public FollowOptions onRetry(Consumer<PenstockException> observer) {
        return new FollowOptions(from, tables, actions, where, observer, transform, accept);
    }

    public FollowOptions transform(Transform given) {
        return new FollowOptions(from, tables, actions, where, onRetry, given, accept);
    }

    public FollowOptions accepting(String... risks) {
        return new FollowOptions(from, tables, actions, where, onRetry, transform, List.of(risks));
    }
}
