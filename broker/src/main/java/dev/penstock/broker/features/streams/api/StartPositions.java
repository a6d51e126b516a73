package dev.penstock.broker.features.streams.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.JsonMembers;
import dev.penstock.broker.http.OffsetInput;
import dev.penstock.broker.http.Request;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.StartPosition;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Start positions and seek targets of groups: {@code "earliest"}, {@code "latest"}, {@code {"offset":"…"}}, {@code
 * {"time":"…"}} or {@code {"lsn":"…"}}. Stateless.
 */
public final class StartPositions {

    private StartPositions() {}

    public static StartPosition parse(JsonNode node, String name) {
        if (node instanceof ObjectNode object) {
            return named(new JsonMembers(object, name), name);
        } else if (node.isTextual() && node.textValue().equals("earliest")) {
            return new StartPosition.Earliest();
        } else if (node.isTextual() && node.textValue().equals("latest")) {
            return new StartPosition.Latest();
        }
        throw notUnderstood(name);
    }

    /** Reads the query parameters {@code offset}, {@code time} and {@code lsn}; empty if the request has none of them. */
    static Optional<StartPosition> of(Request request) {
        List<StartPosition> given = new ArrayList<>();
        request.query("offset").ifPresent(text -> given.add(new StartPosition.AtOffset(OffsetInput.parse(text))));
        request.query("time")
                .ifPresent(text -> given.add(new StartPosition.AtTime(micros(text, "time"), StartPosition.UNRESOLVED)));
        request.query("lsn")
                .ifPresent(text -> given.add(new StartPosition.AtLsn(lsn(text, "lsn"), StartPosition.UNRESOLVED)));
        if (given.size() > 1) {
            throw HttpFailure.invalid("expected only one of 'offset', 'time' and 'lsn'");
        }
        return given.stream().findFirst();
    }

    private static StartPosition named(JsonMembers members, String name) {
        OptionalLong offset = members.offset("offset");
        Optional<String> time = members.text("time");
        Optional<String> lsn = members.text("lsn");
        members.end();
        int given = (offset.isPresent() ? 1 : 0) + (time.isPresent() ? 1 : 0) + (lsn.isPresent() ? 1 : 0);
        if (given != 1) {
            throw notUnderstood(name);
        }
        if (offset.isPresent()) {
            return new StartPosition.AtOffset(offset.getAsLong());
        }
        if (time.isPresent()) {
            return new StartPosition.AtTime(micros(time.get(), name + ".time"), StartPosition.UNRESOLVED);
        }
        return new StartPosition.AtLsn(lsn(lsn.orElse(""), name + ".lsn"), StartPosition.UNRESOLVED);
    }

    private static long micros(String text, String name) {
        try {
            return ChronoUnit.MICROS.between(
                    Instant.EPOCH, OffsetDateTime.parse(text).toInstant());
        } catch (DateTimeException | ArithmeticException e) {
            throw HttpFailure.invalid("expected a time with its zone, such as 2026-11-21T10:00:00Z, for '" + name
                    + "', but got '" + HttpFailure.shown(text) + "'");
        }
    }

    private static Lsn lsn(String text, String name) {
        try {
            return Lsn.parse(text);
        } catch (IllegalArgumentException e) {
            throw HttpFailure.invalid(
                    "expected an LSN such as 0/16B3748 for '" + name + "', but got '" + HttpFailure.shown(text) + "'");
        }
    }

    private static HttpFailure notUnderstood(String name) {
        return HttpFailure.invalid(
                "expected \"earliest\", \"latest\", {\"offset\":\"…\"}, {\"time\":\"…\"} or {\"lsn\":\"X/Y\"}"
                        + " for '" + name + "'");
    }
}
