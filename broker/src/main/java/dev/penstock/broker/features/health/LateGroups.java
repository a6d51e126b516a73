package dev.penstock.broker.features.health;

import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BlockedKey;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.UnsettledMessage;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

/** Finds the groups that have not got past an old event. Only a late group with delays costs reads of its own. Stateless. */
final class LateGroups {

    private record Place(GroupState group, long offset) {}

    private LateGroups() {}

    /** Ids of the groups with an unacknowledged event that was due before that time. Paused groups wait on purpose. */
    static Set<Integer> of(MachineView view, List<GroupState> groups, long beforeWallMillis) {
        Set<Integer> waiting = new HashSet<>();
        for (StreamState stream : view.streams()) {
            List<Place> places = groups.stream()
                    .filter(group -> group.streamId() == stream.id() && !group.paused())
                    .map(group -> new Place(group, Math.max(stream.earliest(), oldest(view, group))))
                    .filter(place -> place.offset
                            < Math.min(stream.end(), place.group.config().endOffset()))
                    .sorted(Comparator.comparingLong(Place::offset))
                    .toList();
            int old = countOld(
                    places,
                    offset -> view.batchTimesAt(stream.id(), offset)
                            .filter(batch -> batch.wallMillis() < beforeWallMillis)
                            .isPresent());
            places.subList(0, old).stream()
                    .map(Place::group)
                    .filter(group -> isDue(view, stream, group, beforeWallMillis))
                    .forEach(group -> waiting.add(group.id()));
        }
        return waiting;
    }

    /** Looks again at a group with an old event, without the time of its delay, and without messages that are hidden until later. */
    private static boolean isDue(MachineView view, StreamState stream, GroupState group, long beforeWallMillis) {
        long delayMillis = group.config().delayMillis();
        if (group.delayed() == 0 && delayMillis == 0) {
            return true;
        }
        int others = group.unsettledRows() > group.delayed() ? 1 : 0;
        long oldest = LongStream.concat(
                        view
                                .unsettled(
                                        group, 0, others, message -> message.state() != UnsettledMessage.State.DELAYED)
                                .stream()
                                .mapToLong(UnsettledMessage::offset),
                        view.blocked(group).stream().mapToLong(BlockedKey::offset))
                .reduce(group.readPosition(), Math::min);
        return oldest < stream.end()
                && view.batchTimesAt(stream.id(), Math.max(stream.earliest(), oldest))
                        .filter(batch -> batch.wallMillis() + delayMillis < beforeWallMillis)
                        .isPresent();
    }

    private static long oldest(MachineView view, GroupState group) {
        return group.unsettledRows() + group.blocked() > 0 ? view.lowWatermark(group) : group.readPosition();
    }

    /** A binary search that tries the first place first, because usually not even that is old. */
    private static int countOld(List<Place> places, LongPredicate isOld) {
        int low = 0;
        int high = places.size();
        while (low < high) {
            int probe = low == 0 ? 0 : (low + high) >>> 1;
            if (isOld.test(places.get(probe).offset)) {
                low = probe + 1;
            } else {
                high = probe;
            }
        }
        return low;
    }
}
