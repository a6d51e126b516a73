package dev.penstock.broker.features.streams.api;

import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.storage.model.StartPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The unwrapped parameters that say where a reader begins. They mean the same in every route. */
record StartMembers(
        @Doc(
                "Begins with the event at this offset, LSN, or time with its zone. `earliest` is the oldest event, and `latest` the end of the stream.")
        Optional<String> at,

        @Doc("Begins with the event after this offset, which is that of the last event that you have.")
        Optional<String> after) {

    /** @param others the positions that other parameters give, of which there may be none beside these */
    Optional<StartPosition> or(List<StartPosition> others) {
        List<StartPosition> given = new ArrayList<>(others);
        at.map(text -> StartPositions.parse(text, "at")).ifPresent(given::add);
        after.map(StreamPositions::parse).ifPresent(given::add);
        if (given.size() > 1) {
            throw HttpFailure.invalid("expected only one of 'at', 'after', 'offset', 'time' and 'lsn'");
        }
        return given.stream().findFirst();
    }
}
