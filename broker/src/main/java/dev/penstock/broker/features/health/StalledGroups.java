package dev.penstock.broker.features.health;

import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StreamState;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;

/** Finds the groups that have not got past an old event. It reads a few batches, however many groups there are. Stateless. */
final class StalledGroups {

    private record Place(int groupId, long offset) {}

    private StalledGroups() {}

    /** Ids of the groups whose oldest unacknowledged event was stored before that time. Paused groups wait on purpose. */
    static Set<Integer> of(MachineView view, List<GroupState> groups, long beforeWallMillis) {
        Set<Integer> waiting = new HashSet<>();
        for (StreamState stream : view.streams()) {
            List<Place> places = groups.stream()
                    .filter(group -> group.streamId() == stream.id() && !group.paused())
                    .map(group -> new Place(group.id(), Math.max(stream.earliest(), oldest(view, group))))
                    .filter(place -> place.offset < stream.end())
                    .sorted(Comparator.comparingLong(Place::offset))
                    .toList();
            int old = countOld(
                    places,
                    offset -> view.batchTimesAt(stream.id(), offset)
                            .filter(batch -> batch.wallMillis() < beforeWallMillis)
                            .isPresent());
            places.subList(0, old).forEach(place -> waiting.add(place.groupId));
        }
        return waiting;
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
