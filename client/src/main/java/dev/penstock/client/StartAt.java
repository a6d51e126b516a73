package dev.penstock.client;

import java.time.Instant;
import java.util.Map;

/** Start or seek position of a group. */
public sealed interface StartAt {

    /** JSON of the HTTP API. */
    Object toJson();

    static StartAt earliest() {
        return new Word("earliest");
    }

    static StartAt latest() {
        return new Word("latest");
    }

    /** Begins with the event at this offset. */
    static StartAt at(String offset) {
        return offset(offset);
    }

    /** Begins with the event after this offset, which is that of the last event that you have. */
    static StartAt after(String offset) {
        return new Named("after", offset);
    }

    /** Another name for {@link #at}. */
    static StartAt offset(String offset) {
        return new Named("offset", offset);
    }

    static StartAt time(Instant time) {
        return new Named("time", time.toString());
    }

    /** @param lsn {@code X/Y} */
    static StartAt lsn(String lsn) {
        return new Named("lsn", lsn);
    }

    record Word(String word) implements StartAt {
        @Override
        public Object toJson() {
            return word;
        }
    }

    record Named(String what, String value) implements StartAt {
        @Override
        public Object toJson() {
            return Map.of(what, value);
        }
    }
}
