package dev.penstock.broker.features.streams.api;

import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.OffsetInput;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.storage.model.StartPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The unwrapped parameters that say where a reader begins. They mean the same in every route. */
record StartMembers(
        @Doc(
                "Begins with the event at this offset. `earliest` is the oldest event, and `latest` the end of the stream.")
        Optional<String> at,

        @Doc("Begins with the event after this offset, which is that of the last event that you have.")
        Optional<String> after) {

    /** @param others the positions that other parameters give, of which there may be none beside these */
    Optional<StartPosition> or(List<StartPosition> others) {
        List<StartPosition> given = new ArrayList<>(others);
        at.map(StartMembers::position).ifPresent(given::add);
        after.map(StreamPositions::parse).ifPresent(given::add);
        if (given.size() > 1) {
            throw HttpFailure.invalid("expected only one of 'at', 'after', 'offset', 'time' and 'lsn'");
        }
        return given.stream().findFirst();
    }

    private static StartPosition position(String at) {
        return switch (at) {
            case "earliest" -> new StartPosition.Earliest();
            case "latest" -> new StartPosition.Latest();
            default -> new StartPosition.AtOffset(OffsetInput.parse(at));
        };
    }
}
