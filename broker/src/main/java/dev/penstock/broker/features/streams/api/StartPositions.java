package dev.penstock.broker.features.streams.api;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.text.Offsets;
import dev.penstock.base.text.TimeText;
import dev.penstock.broker.http.HttpFailure;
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
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Start positions and seek targets of groups: {@code "earliest"}, {@code "latest"}, or one member of
 * {@link Position}. Stateless.
 */
public final class StartPositions implements Codec<StartPosition> {

    /** A position in a stream, which exactly one of the members gives. */
    record Position(
            @Safe @As(Codecs.Offset.class) Optional<Long> at,
            @Safe @As(Codecs.Offset.class) Optional<Long> after,
            @Safe @As(Codecs.Offset.class) Optional<Long> offset,

            @Safe @Doc("Stands for the first event that was committed at this time or later.")
            Optional<Instant> time,

            @Safe
            @Doc(
                    "Stands for the first event with this commit LSN or a later one, in the newest epoch that had begun there.")
            Optional<Lsn> lsn) {

        List<StartPosition> given() {
            List<StartPosition> given = new ArrayList<>();
            at.map(StartPosition.AtOffset::new).ifPresent(given::add);
            after.map(StreamPositions::after).ifPresent(given::add);
            offset.map(StartPosition.AtOffset::new).ifPresent(given::add);
            time.ifPresent(from -> given.add(new StartPosition.AtTime(micros(from), StartPosition.UNRESOLVED)));
            lsn.ifPresent(from -> given.add(new StartPosition.AtLsn(from, StartPosition.UNRESOLVED)));
            return given;
        }
    }

    /** Each member of {@link Position} is an alternative of its own. A response has the forms of a request. */
    @Override
    public ObjectNode schema(Schemas schemas) {
        ObjectNode members = schemas.object(Position.class).withObjectProperty("properties");
        for (String name : List.of("at", "after", "offset")) {
            members.set(name, schemas.safe(schemas.textOr("integer", "StartOffset", "An offset, padded or not.")));
        }
        List<ObjectNode> forms = new ArrayList<>(List.of(Schemas.words(List.of("earliest", "latest"))));
        members.forEachEntry((name, member) -> forms.add(schemas.named(schemaName(name), () -> {
            ObjectNode form = Schemas.type("object").put("additionalProperties", false);
            form.putObject("properties").set(name, member);
            form.putArray("required").add(name);
            return form;
        })));
        return schemas.named("Start", () -> Schemas.anyOf(forms));
    }

    private static String schemaName(String member) {
        return (List.of("at", "after").contains(member) ? "Start" : "StartAt")
                + Character.toUpperCase(member.charAt(0))
                + member.substring(1);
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

    @Override
    public StartPosition read(JsonNode node, String name) {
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

    /** Reads a position from the parameter of a query. */
    public static StartPosition parse(String text, String name) {
        try {
            if (text.equals("earliest") || text.equals("latest")) {
                return text.equals("latest") ? new StartPosition.Latest() : new StartPosition.Earliest();
            }
            if (text.indexOf('-') > 0) {
                Instant time = TimeText.withZone(text).orElseThrow(IllegalArgumentException::new);
                return at(time);
            }
            return text.contains("/")
                    ? new StartPosition.AtLsn(Lsn.parse(text), StartPosition.UNRESOLVED)
                    : new StartPosition.AtOffset(Offsets.parse(text));
        } catch (DateTimeException | IllegalArgumentException e) {
            throw HttpFailure.invalid(
                    "expected an offset such as 0000000000004711, a time with its zone, an LSN, earliest or latest for '"
                            + name + "', but got '" + HttpFailure.shown(text) + "'");
        }
    }

    static StartPosition at(Instant time) {
        return new StartPosition.AtTime(micros(time), StartPosition.UNRESOLVED);
    }

    private static HttpFailure notUnderstood(String name) {
        return HttpFailure.invalid(
                "expected \"earliest\", \"latest\", {\"at\":\"…\"}, {\"after\":\"…\"}, {\"time\":\"…\"} or {\"lsn\":\"X/Y\"}"
                        + " for '" + name + "'");
    }

    private static long micros(Instant time) {
        try {
            return Math.addExact(Math.multiplyExact(time.getEpochSecond(), 1_000_000), time.getNano() / 1_000);
        } catch (ArithmeticException e) {
            throw HttpFailure.invalid(
                    "expected a time such as 2026-11-21T10:00:00Z for 'time', but got '" + time + "'");
        }
    }
}
