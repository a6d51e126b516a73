package dev.penstock.broker.sim;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Which messages to queues repeat an earlier one, from the words of the contract: five minutes of log time from the first one
 * on. What was sent before a purge does not count. While there is no queue, only a message of the same group and name does.
 */
final class Repetitions {

    private static final long WINDOW_MILLIS = 300_000;

    private record First(long untilMillis, long offset, String sentTo) {}

    private final Map<String, First> firsts = new HashMap<>();
    private final Set<Long> repeating = new HashSet<>();

    /**
     * A message to a queue is appended.
     *
     * @param start of the queue, if there is one
     * @return whether it repeats another one
     */
    boolean appended(SeenEvent event, long offset, OptionalLong start, long clockMillis) {
        First first = firsts.get(event.repetition());
        String sentTo = event.key() + " " + event.orderedOnly();
        if (first != null
                && clockMillis < first.untilMillis
                && (start.isPresent() ? first.offset >= start.getAsLong() : first.sentTo.equals(sentTo))) {
            repeating.add(offset);
            return true;
        }
        firsts.put(event.repetition(), new First(clockMillis + WINDOW_MILLIS, offset, sentTo));
        return false;
    }

    boolean isRepetition(long offset) {
        return repeating.contains(offset);
    }
}
