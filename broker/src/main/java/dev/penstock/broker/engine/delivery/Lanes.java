package dev.penstock.broker.engine.delivery;

import dev.penstock.storage.model.KeyOrder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Divides the messages of one grant of an ordered group into lanes. Messages with a key in common are in one lane, and so are the rows that a
 * changed key connects. A truncate needs no rule, because it is granted without other messages of its table. Stateless.
 */
final class Lanes {

    private Lanes() {}

    /** Returns the lane of each message, which is the index of the lane's first message. */
    static int[] of(List<KeyOrder> messages) {
        int[] lanes = new int[messages.size()];
        Map<Long, Integer> firstOfKey = new HashMap<>(2 * lanes.length);
        for (int i = 0; i < lanes.length; i++) {
            lanes[i] = i;
            for (long key : messages.get(i).keys()) {
                Integer earlier = firstOfKey.putIfAbsent(key, i);
                if (earlier != null) {
                    int one = first(lanes, earlier);
                    int other = first(lanes, i);
                    lanes[Math.max(one, other)] = Math.min(one, other);
                }
            }
        }
        for (int i = 0; i < lanes.length; i++) {
            lanes[i] = lanes[lanes[i]];
        }
        return lanes;
    }

    private static int first(int[] lanes, int message) {
        int first = message;
        while (lanes[first] != first) {
            first = lanes[first];
        }
        return first;
    }
}
