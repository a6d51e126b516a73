package dev.penstock.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts single values of columns to Java's types, without rounding. Stateless. */
final class Scalars {

    /** @param read throws if the value is not what is expected */
    private record Conversion(String expected, Function<JsonNode, Object> read) {}

    private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");
    private static final String TIMESTAMPTZ = "a timestamptz of the years 1 to 9999 (a timestamp needs LocalDateTime)";
    private static final String TIMESTAMP = "a timestamp of the years 1 to 9999 (a timestamptz needs Instant)";
    private static final String UNROUNDED = "a number whose digits it can hold (BigDecimal holds all)";

    /** Postgres leaves out the minutes of an offset if they are zero. */
    private static final DateTimeFormatter TIMETZ = new DateTimeFormatterBuilder()
            .append(DateTimeFormatter.ISO_LOCAL_TIME)
            .appendOffset("+HH:mm:ss", "Z")
            .toFormatter(Locale.ROOT);

    private static final Map<Class<?>, Conversion> BY_TYPE = Map.ofEntries(
            entry(String.class, "a single value (a document needs a record or a Map)", Scalars::text),
            entry(Boolean.class, "a boolean", value -> checked(value.isBoolean(), value.booleanValue())),
            entry(
                    Byte.class,
                    "a whole number of 8 bits",
                    value -> decimal(value).byteValueExact()),
            entry(
                    Short.class,
                    "a whole number of 16 bits",
                    value -> decimal(value).shortValueExact()),
            entry(
                    Integer.class,
                    "a whole number of 32 bits",
                    value -> decimal(value).intValueExact()),
            entry(
                    Long.class,
                    "a whole number of 64 bits",
                    value -> decimal(value).longValueExact()),
            entry(BigInteger.class, "a whole number", value -> decimal(value).toBigIntegerExact()),
            entry(BigDecimal.class, "a finite number", Scalars::decimal),
            entry(Double.class, UNROUNDED, value -> unrounded(value, Double.valueOf(text(value)))),
            entry(Float.class, UNROUNDED, value -> unrounded(value, Float.valueOf(text(value)))),
            entry(
                    UUID.class,
                    "a uuid",
                    value -> UUID.fromString(checked(text(value).length() == 36, text(value)))),
            entry(byte[].class, "a bytea", Scalars::bytes),
            entry(
                    Instant.class,
                    TIMESTAMPTZ,
                    value -> OffsetDateTime.parse(text(value)).toInstant()),
            entry(OffsetDateTime.class, TIMESTAMPTZ, value -> OffsetDateTime.parse(text(value))),
            entry(ZonedDateTime.class, TIMESTAMPTZ, value -> ZonedDateTime.parse(text(value))),
            entry(LocalDateTime.class, TIMESTAMP, value -> LocalDateTime.parse(text(value))),
            entry(LocalDate.class, "a date of the years 1 to 9999", value -> LocalDate.parse(text(value))),
            entry(LocalTime.class, "a time before 24:00", value -> LocalTime.parse(text(value))),
            entry(
                    OffsetTime.class,
                    "a timetz before 24:00",
                    value -> OffsetTime.parse(checked(!text(value).startsWith("24"), text(value)), TIMETZ)));

    private Scalars() {}

    /** Returns the reader of a type that takes a value of Postgres, which throws only {@link Misfit}. Jackson reads all other types. */
    static Optional<Function<JsonNode, @Nullable Object>> reader(Class<?> type) {
        if (type == Object.class) {
            return Optional.of(PlainValues::of);
        }
        Conversion conversion = BY_TYPE.get(MethodType.methodType(type).wrap().returnType());
        if (conversion != null) {
            return Optional.of(value -> convert(value, type, conversion));
        }
        // Jackson reads the elements of such arrays itself, and would round them.
        Conversion element = type.isArray() && type.componentType().isPrimitive()
                ? BY_TYPE.get(MethodType.methodType(type.componentType()).wrap().returnType())
                : null;
        return element == null
                ? Optional.empty()
                : Optional.of(value ->
                        array(value, type.componentType(), one -> convert(one, type.componentType(), element)));
    }

    /** Returns the value of a member that Jackson ignores. */
    static @Nullable Object unset(Class<?> type) {
        return type.isPrimitive() ? Array.get(Array.newInstance(type, 1), 0) : null;
    }

    /** Finds the constant for a label that Jackson does not know, such as {@code ON_HOLD} for {@code on hold}. */
    static Optional<Object> constant(Class<?> type, String label) {
        String usual = label.toUpperCase(Locale.ROOT).replace(' ', '_').replace('-', '_');
        Object[] constants = type.isEnum() ? type.getEnumConstants() : new Object[0];
        return Stream.of(label, usual)
                .flatMap(name -> Arrays.stream(constants)
                        .filter(one -> ((Enum<?>) one).name().equals(name)))
                .findFirst();
    }

    private static @Nullable Object convert(JsonNode value, Class<?> type, Conversion conversion) {
        if (value.isNull() && type.isPrimitive()) {
            throw Misfit.unfit("is NULL, which the type " + type + " cannot hold; use its wrapper or Optional");
        }
        try {
            return value.isNull() ? null : conversion.read().apply(value);
        } catch (IllegalArgumentException | ArithmeticException | DateTimeException quotesTheValue) {
            throw Misfit.unfit("does not fit " + type.getSimpleName() + ", which takes " + conversion.expected());
        }
    }

    private static @Nullable Object array(JsonNode value, Class<?> of, Function<JsonNode, @Nullable Object> element) {
        if (value.isNull()) {
            return null;
        }
        if (!value.isArray()) {
            throw Misfit.unfit("is no array");
        }
        Object array = Array.newInstance(of, value.size());
        for (int i = 0; i < value.size(); i++) {
            try {
                Array.set(array, i, element.apply(value.path(i)));
            } catch (Misfit misfit) {
                throw misfit.below("[" + i + "]");
            }
        }
        return array;
    }

    private static Map.Entry<Class<?>, Conversion> entry(
            Class<?> type, String expected, Function<JsonNode, Object> read) {
        return Map.entry(type, new Conversion(expected, read));
    }

    private static String text(JsonNode value) {
        return checked(value.isValueNode(), value.asText());
    }

    private static BigDecimal decimal(JsonNode value) {
        return value.isNumber()
                ? value.decimalValue()
                : new BigDecimal(checked(NumericText.isNumeric(text(value)), text(value)));
    }

    /** A binary number fits if it differs by less than one unit of the last digit that was written. */
    private static Number unrounded(JsonNode value, Number binary) {
        if (NOT_FINITE.contains(value.asText())) {
            return binary;
        }
        BigDecimal written = decimal(value).stripTrailingZeros();
        BigDecimal error =
                new BigDecimal(binary.doubleValue()).subtract(written).abs();
        return checked(error.compareTo(written.ulp()) < 0, binary);
    }

    private static byte[] bytes(JsonNode value) {
        String hex = checked(text(value).startsWith("\\x"), text(value));
        return HexFormat.of().parseHex(hex, 2, hex.length());
    }

    private static <T> T checked(boolean fits, T value) {
        if (!fits) {
            throw new IllegalArgumentException();
        }
        return value;
    }
}
