package dev.penstock.broker.protocols.pulse;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.penstock.broker.http.Json;
import dev.penstock.storage.json.JsonSlice;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.Set;

/**
 * Writes the values of events in Prisma's JSON protocol, so that the client has what {@code findMany} returns. A value
 * that does not have the type of its field is written as a string: the client would fail on it, after each restart again.
 * Pure.
 */
final class PrismaValues {

    private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");
    private static final int LAST_YEAR = 9999;

    private PrismaValues() {}

    /** @param json as the event has it */
    static void write(JsonGenerator out, ModelColumn column, JsonSlice json) throws IOException {
        boolean isDocument = column.field().type().equals("Json") && !column.isList();
        if (json.isNull() && column.isList()) {
            out.writeRawValue("[]");
        } else if (json.isArray() && !isDocument && (column.isList() || !column.isKnown())) {
            out.writeStartArray();
            for (Iterator<JsonSlice> elements = json.elements().iterator(); elements.hasNext(); ) {
                scalar(out, column, elements.next());
            }
            out.writeEndArray();
        } else {
            scalar(out, column, json);
        }
    }

    private static void scalar(JsonGenerator out, ModelColumn column, JsonSlice json) throws IOException {
        if (json.isNull()) {
            out.writeNull();
        } else if (column.field().type().equals("Json")) {
            tagged(out, "Json", json.written());
        } else {
            String text = json.text();
            try {
                typed(out, column, text);
            } catch (IllegalArgumentException | ArithmeticException notOfTheType) {
                out.writeString(text);
            }
        }
    }

    /** Throws before it has written anything. */
    private static void typed(JsonGenerator out, ModelColumn column, String text) throws IOException {
        String type = column.field().type();
        switch (type) {
            case "Int", "Float" -> out.writeRawValue(number(text));
            case "BigInt" -> tagged(out, type, Long.toString(Long.parseLong(text)));
            case "Decimal" ->
                tagged(
                        out,
                        type,
                        NOT_FINITE.contains(text)
                                ? text
                                : PostgresText.number(text, column.moneyScale()).toString());
            case "DateTime" -> tagged(out, type, time(text));
            case "Bytes" -> tagged(out, type, base64(text));
            case "Boolean" -> out.writeRawValue(text.equals("true") || text.equals("false") ? text : Json.text(text));
            default -> out.writeString(column.nameOf(text));
        }
    }

    /** JSON has no infinity, but JavaScript reads a number that is too large as one. Nothing is read as NaN. */
    private static String number(String text) {
        return switch (text) {
            case "Infinity" -> "1e999";
            case "-Infinity" -> "-1e999";
            case "-0" -> text;
            default -> new BigDecimal(text).toString();
        };
    }

    /** Prisma ignores the offset of a time of day. Of infinity and of years beyond 1 to 9999 it makes an invalid date. */
    private static String time(String text) {
        if (text.endsWith("infinity")) {
            return text;
        }
        OffsetDateTime time = PostgresText.time(text);
        if (time.getYear() < 1 || time.getYear() > LAST_YEAR) {
            return text;
        }
        boolean isTimeOfDay = text.indexOf(':') == 2;
        return DateTimeFormatter.ISO_INSTANT.format(isTimeOfDay ? time.withOffsetSameLocal(ZoneOffset.UTC) : time);
    }

    private static String base64(String text) {
        if (!text.startsWith("\\x")) {
            throw new IllegalArgumentException("expected bytea");
        }
        return Base64.getEncoder().encodeToString(HexFormat.of().parseHex(text, 2, text.length()));
    }

    private static void tagged(JsonGenerator out, String type, String value) throws IOException {
        out.writeStartObject();
        out.writeStringField("$type", type);
        out.writeStringField("value", value);
        out.writeEndObject();
    }
}
