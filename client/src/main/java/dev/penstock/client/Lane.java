package dev.penstock.client;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Messages that one handler takes one after the other: the changes of a row in an ordered group, and else a single message.
 *
 * @param isAwaited true if later changes may be waiting for their acknowledgements
 */
record Lane(List<Message> messages, boolean isAwaited) {

    /** @param batch the number of messages that were asked for */
    static List<Lane> of(Received received, boolean ordered, int batch) {
        List<Message> all = received.messages();
        if (!ordered) {
            return all.stream()
                    .map(message -> new Lane(List.of(message), false))
                    .toList();
        }
        Map<Integer, List<Message>> lanes = new LinkedHashMap<>();
        for (int i = 0; i < all.size(); i++) {
            // A response has no lanes if it begins with a dead letter of an unordered group. Any message may then
            // depend on any other.
            lanes.computeIfAbsent(
                            received.lanes().isEmpty() ? 0 : received.lanes().get(i), first -> new ArrayList<>(1))
                    .add(all.get(i));
        }
        return lanes.values().stream()
                .map(lane -> new Lane(lane, lane.size() > 1 || all.size() < batch))
                .toList();
    }
}
