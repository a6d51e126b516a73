package dev.penstock.broker.features.streams.api;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.engine.events.Offsets;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.OffsetInput;
import dev.penstock.broker.http.Request;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codec;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.RecordReader;
import dev.penstock.broker.http.bind.RecordWriter;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.bind.Schemas;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.StartPosition;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Start positions and seek targets of groups: {@code "earliest"}, {@code "latest"}, {@code {"offset":"…"}}, {@code
 * {"time":"…"}} or {@code {"lsn":"…"}}. Stateless.
 */
public final class StartPositions implements Codec<StartPosition> {

    @Doc("A position in a stream, which exactly one of the members gives.")
    record Position(
            @Safe @As(Codecs.Offset.class) Optional<Long> offset,

            @Safe @Doc("Stands for the first event that was committed at this time or later.")
            Optional<Instant> time,

            @Safe @Doc("Stands for the first event with this commit LSN or a later one, in the current epoch.")
            Optional<Lsn> lsn) {

        List<StartPosition> given() {
            List<StartPosition> given = new ArrayList<>();
            offset.ifPresent(at -> given.add(new StartPosition.AtOffset(at)));
            time.ifPresent(at -> given.add(new StartPosition.AtTime(micros(at), StartPosition.UNRESOLVED)));
            lsn.ifPresent(at -> given.add(new StartPosition.AtLsn(at, StartPosition.UNRESOLVED)));
            return given;
        }
    }

    @Override
    public ObjectNode schema(Schemas schemas) {
        return schemas.named(
                "Start",
                () -> Schemas.anyOf(List.of(Schemas.words(List.of("earliest", "latest")), schemas.of(Position.class))));
    }

    @Override
    public StartPosition read(JsonNode json, String name) {
        return parse(json, name);
    }

    @Override
    public void write(StartPosition start, JsonGenerator out) throws IOException {
        Object json = start instanceof StartPosition.Earliest ? "earliest" : "latest";
        if (start instanceof StartPosition.AtOffset at) {
            json = Map.of("offset", Offsets.format(at.offset()));
        } else if (start instanceof StartPosition.AtTime at) {
            json = Map.of("time", Instant.EPOCH.plus(at.micros(), ChronoUnit.MICROS));
        } else if (start instanceof StartPosition.AtLsn at) {
            json = Map.of("lsn", at.lsn());
        }
        RecordWriter.write(out, json);
    }

    public static StartPosition parse(JsonNode node, String name) {
        if (node.isObject()) {
            List<StartPosition> given =
                    RecordReader.read(Position.class, node, name).given();
            if (given.size() == 1) {
                return given.get(0);
            }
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

    private static long micros(Instant time) {
        try {
            return ChronoUnit.MICROS.between(Instant.EPOCH, time);
        } catch (ArithmeticException e) {
            throw HttpFailure.invalid(
                    "expected a time such as 2026-11-21T10:00:00Z for 'time', but got '" + time + "'");
        }
    }
}
