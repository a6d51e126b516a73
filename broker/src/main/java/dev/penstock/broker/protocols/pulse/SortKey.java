package dev.penstock.broker.protocols.pulse;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Collation;
import io.netty.util.NetUtil;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;

/**
 * A value of a column or of a filter, which compares as it does in Postgres.
 *
 * @param rank -1 for negative infinity, 1 for infinity, 2 for NaN, and 0 for all other values
 */
record SortKey(int rank, BigDecimal number, String text) implements Comparable<SortKey> {

    /** Beyond the range of a double, and small enough to be rounded quickly. */
    private static final int MAX_SCALE = 1_000;

    /** More than a numeric of Postgres has. The time to parse a number grows with the square of its length. */
    private static final int MAX_DIGITS = 150_000;

    @Override
    public int compareTo(SortKey other) {
        int order = rank == other.rank ? number.compareTo(other.number) : Integer.compare(rank, other.rank);
        return order == 0 ? byCodePoint(text, other.text) : order;
    }

    static int byCodePoint(String one, String other) {
        for (int i = 0; i < one.length() && i < other.length(); i++) {
            if (one.charAt(i) != other.charAt(i)) {
                return Integer.compare(one.codePointAt(i), other.codePointAt(i));
            }
        }
        return Integer.compare(one.length(), other.length());
    }

    /** Throws {@link IllegalArgumentException} if the value does not have the column's type. */
    static SortKey stored(ModelColumn column, JsonSlice json) {
        String text = json.text();
        return switch (column.field().type()) {
            case "Int", "BigInt", "Float", "Decimal" -> number(column, text);
            case "DateTime" ->
                text.endsWith("infinity")
                        ? ranked(text.startsWith("-") ? -1 : 1)
                        : time(PostgresText.time(text), column);
            default -> text(column, text);
        };
    }

    /** The value that Postgres gets for one in a filter. Refuses the stream if it does not have the column's type. */
    static SortKey literal(ModelColumn column, JsonNode sent) {
        JsonNode value = sent.has("$type") ? sent.path("value") : sent;
        String type = column.field().type();
        try {
            if (!value.isValueNode() || value.isNull() || value.isBoolean() != type.equals("Boolean")) {
                throw new IllegalArgumentException("expected another kind of value");
            }
            String text = value.asText();
            return switch (type) {
                case "Int", "BigInt", "Float", "Decimal" -> numberLiteral(column, text);
                case "DateTime" -> timeLiteral(column, PostgresText.time(text).withOffsetSameInstant(ZoneOffset.UTC));
                case "Bytes" ->
                    of("\\x" + HexFormat.of().formatHex(Base64.getDecoder().decode(text)));
                default -> text(column, column.field().isEnum() ? column.labelOf(text) : text);
            };
        } catch (IllegalArgumentException notOfTheType) {
            throw HttpFailure.invalid("expected a value of type " + HttpFailure.shown(type)
                    + (column.isKnown() ? " (" + column.nativeType() + ")" : "") + " for " + column.shown()
                    + ", but got " + HttpFailure.shown(sent.toString()));
        }
    }

    private static SortKey numberLiteral(ModelColumn column, String text) {
        if (text.length() > MAX_DIGITS) {
            throw new IllegalArgumentException("expected fewer digits");
        }
        BigDecimal number = new BigDecimal(text);
        if (Math.abs((long) number.scale()) > MAX_SCALE) {
            throw new IllegalArgumentException("expected a smaller exponent");
        }
        if (column.nativeType().equals("money")) {
            return of(number.setScale(column.moneyScale(), RoundingMode.HALF_UP));
        }
        return column.field().type().equals("Int") ? of(number.setScale(0, RoundingMode.DOWN)) : number(column, text);
    }

    private static SortKey number(ModelColumn column, String text) {
        return switch (text) {
            case "-Infinity" -> ranked(-1);
            case "Infinity" -> ranked(1);
            case "NaN" -> ranked(2);
            default ->
                switch (column.nativeType()) {
                    case "float4" -> of(new BigDecimal(Float.parseFloat(text)));
                    case "float8" -> of(new BigDecimal(Double.parseDouble(text)));
                    default -> of(PostgresText.number(text, column.moneyScale()));
                };
        };
    }

    private static SortKey timeLiteral(ModelColumn column, OffsetDateTime utc) {
        return time(
                switch (column.nativeType()) {
                    case "date" -> utc.truncatedTo(ChronoUnit.DAYS);
                    case "time", "timetz" -> utc.withDayOfYear(1).withYear(1970);
                    default -> utc;
                },
                column);
    }

    /** Two values of timetz with the same instant are ordered by their offsets, from east to west. */
    private static SortKey time(OffsetDateTime time, ModelColumn column) {
        int offset = column.nativeType().equals("timetz") ? time.getOffset().getTotalSeconds() : 0;
        return of(BigDecimal.valueOf(time.toEpochSecond())
                .add(BigDecimal.valueOf(time.getNano(), 9))
                .subtract(BigDecimal.valueOf(offset, 15)));
    }

    private static SortKey text(ModelColumn column, String text) {
        return of(
                switch (column.nativeType()) {
                    case "bpchar" -> withoutPadding(text);
                    case "citext" -> lowerCase(text, column.collation() == Collation.C);
                    case "uuid" -> uuid(text);
                    case "inet", "cidr" -> address(text);
                    default -> text;
                });
    }

    /** The text of a value after a cast to text, which Prisma's patterns are matched against. */
    static String cast(ModelColumn column, String text) {
        return switch (column.nativeType()) {
            case "bpchar" -> withoutPadding(text);
            case "inet" -> withPrefixLength(text);
            default -> text;
        };
    }

    private static String withoutPadding(String text) {
        int end = text.length();
        while (end > 0 && text.charAt(end - 1) == ' ') {
            end--;
        }
        return text.substring(0, end);
    }

    private static String lowerCase(String text, boolean onlyAscii) {
        StringBuilder lower = new StringBuilder(text.length());
        text.codePoints()
                .forEach(point ->
                        lower.appendCodePoint(onlyAscii && point > 'z' ? point : Character.toLowerCase(point)));
        return lower.toString();
    }

    private static String uuid(String text) {
        String digits = text.replaceAll("[-{}]", "").toLowerCase(Locale.ROOT);
        if (HexFormat.of().parseHex(digits).length != 16) {
            throw new IllegalArgumentException("expected a UUID");
        }
        return digits;
    }

    private static String withPrefixLength(String address) {
        return address.contains("/") ? address : address + (address.contains(":") ? "/128" : "/32");
    }

    private static String address(String text) {
        String whole = withPrefixLength(text);
        int slash = whole.indexOf('/');
        byte[] bytes = NetUtil.createByteArrayFromIpAddressString(whole.substring(0, slash));
        if (bytes == null) {
            throw new IllegalArgumentException("expected an IP address");
        }
        return HexFormat.of().formatHex(bytes) + "/" + Integer.parseInt(whole.substring(slash + 1));
    }

    private static SortKey ranked(int rank) {
        return new SortKey(rank, BigDecimal.ZERO, "");
    }

    private static SortKey of(BigDecimal number) {
        return new SortKey(0, number, "");
    }

    private static SortKey of(String text) {
        return new SortKey(0, BigDecimal.ZERO, text);
    }
}
