package dev.penstock.expressions;

import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Risk;
import dev.penstock.base.text.DidYouMean;
import dev.penstock.base.text.Excerpt;
import dev.penstock.expressions.ComparedColumn.Use;
import dev.penstock.storage.model.Collation;
import dev.penstock.storage.model.ColumnType;
import dev.penstock.storage.model.DatabaseLocale;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says why a filter would not decide a comparison as Postgres does, and what to write instead. It allows only what is known to agree. Pure. */
public final class Misfits {

    private static final int MAX_LABELS = 10;

    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private static final int SECONDS_OF_A_DAY = 86_400;

    /** A column of the table whose events the filter compares. */
    public record Column(ColumnType type, Collation collation) {}

    /**
     * @param hazard its cause is the end of a sentence that begins with the column and its type
     * @param kind a word for the cause, which is stored when that is accepted
     * @param literal the literal that cannot match, as the filter may have it; else empty
     * @param meant the literal that was probably meant in its place
     */
    public record Misfit(Hazard hazard, String kind, String literal, Optional<String> meant) {}

    /** The kind of a comparison with a label that its enum lacks. */
    public static final String NO_LABEL = "label";

    private final ComparedColumn compared;
    private final Function<RowMember, Optional<Column>> columns;
    private final DatabaseLocale locale;
    private final ColumnType declared;
    private final ComparedType type;
    private final Collation collation;

    private Misfits(
            ComparedColumn compared,
            Column column,
            Function<RowMember, Optional<Column>> columns,
            DatabaseLocale locale) {
        this.compared = compared;
        this.columns = columns;
        this.locale = locale;
        this.declared = ComparedType.typeOf(compared.member, column.type());
        this.type = ComparedType.of(declared);
        this.collation = column.collation();
    }

    /** @param columns is empty for a column whose type is not known */
    public static Optional<Misfit> of(
            ComparedColumn compared, Function<RowMember, Optional<Column>> columns, DatabaseLocale locale) {
        return columns.apply(compared.member())
                .map(column -> new Misfits(compared, column, columns, locale))
                .flatMap(Misfits::first);
    }

    /** A cast says how the values are read, but not in which zone. */
    private Optional<Misfit> first() {
        boolean isCast = compared.own.isCastToTime() || compared.other.isCastToTime();
        Optional<Misfit> wrong = isCast || type == ComparedType.UNTYPED
                ? Optional.empty()
                : ofType().or(this::ofOtherColumns)
                        .or(this::ofText)
                        .or(() -> compared.other.literal().flatMap(this::ofLiteral));
        return wrong.or(this::ofZone);
    }

    private Optional<Misfit> ofType() {
        boolean isWholeArray = declared.array()
                && !compared.own.ofElements()
                && compared.member.path().stream().noneMatch(MemberTree.Step.Index.class::isInstance);
        if (isWholeArray) {
            return never(
                    "which is no single value",
                    "Test for an element with "
                            + compared.other.literal().map(Misfits::written).orElse("VALUE") + " in " + name(),
                    "");
        }
        if (is(Use.ORDER) && (type == ComparedType.ENUM || type == ComparedType.OTHER)) {
            return type == ComparedType.ENUM
                    ? differs("order", "whose labels would be ordered as text", "List the labels with in")
                    : differs("order", "whose values would be ordered as text", asText());
        }
        if (type == ComparedType.OTHER) {
            return differs("equality", "which Postgres does not compare by its text", asText());
        }
        return is(Use.PATTERN) && !type.isText() && type != ComparedType.UUID
                ? differs("pattern", "which is no text", asText())
                : Optional.empty();
    }

    private Optional<Misfit> ofOtherColumns() {
        return Stream.concat(compared.own.members(), is(Use.PATTERN) ? Stream.empty() : compared.other.members())
                .filter(member -> {
                    ComparedType other = typeOf(member);
                    return other != type
                            && other != ComparedType.UNTYPED
                            && !(other.isPointInTime() && type.isPointInTime());
                })
                .findFirst()
                .flatMap(member -> differs(
                        "conversion of " + RowMember.of(member).text(),
                        "and Postgres would convert it or "
                                + RowMember.of(member).text() + ", which has another type",
                        "Say how both columns are read with string(), double() or timestamp()"));
    }

    private Optional<Misfit> ofText() {
        if (!type.isText() || type == ComparedType.ENUM) {
            return Optional.empty();
        }
        if (collation == Collation.NONDETERMINISTIC) {
            return differs(
                    "nondeterministic",
                    "and a nondeterministic collation, by which different texts can be equal",
                    asText() + ", or lower(" + name() + ") to ignore its case");
        }
        ValueType kind = compared.other.expression().kind();
        if (kind != ValueType.TEXT && kind != ValueType.ANY) {
            return Optional.empty();
        }
        Optional<String> text =
                compared.other.literal().filter(Value.Text.class::isInstance).map(Conversion::text);
        boolean isOfColumns = compared.other.members().findAny().isPresent();
        if (is(Use.ORDER) && (isOfColumns || text.filter(Misfits::readsAsValue).isPresent())) {
            return differs(
                    "order of values",
                    "which Postgres orders as text, also if it reads as a number or a time",
                    "Say how it is read with string(" + name() + "), double(" + name() + ") or timestamp(" + name()
                            + ")");
        }
        if (is(Use.ORDER) && collation == Collation.LANGUAGE) {
            return differs(
                    "language",
                    "and the collation of a language, whose order a filter does not have",
                    "To order by code point, write string(" + name() + ")");
        }
        boolean foldsOnlyAscii =
                type == ComparedType.CASELESS && (collation == Collation.C || locale.collation() == Collation.C);
        return foldsOnlyAscii
                        && (isOfColumns
                                || text.filter(Misfits::hasCaseBeyondAscii).isPresent())
                ? differs(
                        "case",
                        "and the collation C, in which only the letters of ASCII have a case",
                        asText() + ", or lower(" + name() + ") to ignore the case of all letters")
                : Optional.empty();
    }

    private static boolean readsAsValue(String text) {
        return Numeral.isWrittenByPostgres(text)
                || Moments.parse(text.strip()) != null
                || Moments.timeOfDay(text) != null;
    }

    private static boolean hasCaseBeyondAscii(String text) {
        return text.codePoints().anyMatch(c -> c > 0x7f && Character.toLowerCase(c) != Character.toUpperCase(c));
    }

    private Optional<Misfit> ofLiteral(Value literal) {
        String text = String.valueOf(Conversion.text(literal));
        if (is(Use.PATTERN)) {
            return Optional.empty();
        }
        return switch (type) {
            case ENUM -> ofLabel(literal, text);
            case NUMBER -> ofNumber(literal, text);
            case REAL -> ofNumber(literal, text).or(() -> ofReal(literal, text));
            case BOOLEAN -> unless(Conversion.bool(literal) != null, "true or false", literal);
            case DATE, TIMESTAMP, TIMESTAMPTZ -> ofMoment(literal, text.strip());
            case TIME -> unless(Moments.timeOfDay(text) != null, "a time such as '09:30'", literal);
            case UUID ->
                unless(
                        UUID.matcher(text).matches()
                                && (is(Use.EQUALITY) || text.equals(text.toLowerCase(Locale.ROOT))),
                        "a uuid with its hyphens" + (is(Use.ORDER) ? " and in lower case" : ""),
                        literal);
            case TEXT, PADDED, CASELESS, UNTYPED, OTHER -> Optional.empty();
        };
    }

    private Optional<Misfit> ofLabel(Value literal, String text) {
        List<String> labels = declared.labels();
        if (labels.isEmpty() || labels.contains(text)) {
            return Optional.empty();
        }
        Optional<String> meant =
                DidYouMean.nearest(text, labels, label -> label).map(label -> "'" + label + "'");
        Hazard hazard = Hazard.of(
                        Risk.UNKNOWN_NAMES,
                        "which has no label " + written(literal)
                                + meant.map(label -> "; did you mean " + label + "?")
                                        .orElse(""),
                        "")
                .fixedBy(Hazard.Fix.of(meant.map(label -> "Write " + label)
                        .orElse("Compare " + name() + " with a label of its type: " + listed(labels))))
                .with(Hazard.Acceptable.UNTIL_MIGRATION);
        return Optional.of(new Misfit(hazard, NO_LABEL, written(literal), meant));
    }

    private static String listed(List<String> labels) {
        return labels.stream().limit(MAX_LABELS).collect(Collectors.joining("', '", "'", "'"))
                + (labels.size() > MAX_LABELS ? " and " + (labels.size() - MAX_LABELS) + " more" : "");
    }

    /** A numeric is a string in the event, and its zeros after the point make it another text than the literal. */
    private Optional<Misfit> ofNumber(Value literal, String text) {
        if (!(literal instanceof Value.Text) || Conversion.number(literal) == null) {
            return unless(literal instanceof Value.Numeric, "a number such as 1000.5", literal);
        }
        return isSpecial(text)
                        || (Numeral.isWrittenByPostgres(text)
                                && !(is(Use.EQUALITY) && declared.name().equals("numeric")))
                ? Optional.empty()
                : never(
                        "and would be compared with " + written(literal) + " as text",
                        "Write the number without quotes",
                        written(literal));
    }

    private static boolean isSpecial(String number) {
        return Set.of("NaN", "Infinity", "-Infinity").contains(number);
    }

    /** Postgres reads a text as a real, and a number as a double precision. An event has the shortest digits that mean its real. */
    private Optional<Misfit> ofReal(Value literal, String text) {
        if (isSpecial(text)) {
            return Optional.empty();
        }
        float real = Float.parseFloat(text);
        if (!Float.isFinite(real)) {
            return unless(false, "a number in its range", literal);
        }
        BigDecimal shortest = new BigDecimal(Float.toString(real));
        Numeral digits = Numeral.parse(shortest.toString());
        Numeral number = Conversion.number(literal);
        boolean agrees = digits != null
                && number != null
                && digits.compareTo(number) == 0
                && (literal instanceof Value.Text || new BigDecimal(real).compareTo(shortest) == 0);
        return agrees
                ? Optional.empty()
                : never(
                        "which cannot have the exact value " + written(literal),
                        "Write '" + shortest.stripTrailingZeros().toPlainString()
                                + "' with its quotes, which Postgres reads as a real too",
                        written(literal));
    }

    private Optional<Misfit> ofMoment(Value literal, String text) {
        Instant moment = Conversion.time(literal);
        if (moment == null || type == ComparedType.TIMESTAMPTZ || !Moments.isFinite(moment)) {
            return unless(moment != null, "a time such as '2026-11-21 10:00'", literal);
        }
        if (type == ComparedType.DATE) {
            return unless(
                    !Moments.hasOffset(text)
                            && moment.getEpochSecond() % SECONDS_OF_A_DAY == 0
                            && moment.getNano() == 0,
                    "a day such as '2026-11-21'",
                    literal);
        }
        return Moments.hasOffset(text)
                ? differs(
                        "offset",
                        "for which Postgres ignores the offset of " + written(literal),
                        "If the column has times in UTC, write '" + LocalDateTime.ofInstant(moment, ZoneOffset.UTC)
                                + "'")
                : Optional.empty();
    }

    /** A filter reads a time without a zone in UTC, and Postgres in the zone of the database. */
    private Optional<Misfit> ofZone() {
        if (!type.isPointInTime()) {
            return Optional.empty();
        }
        String because = " in UTC, although the database's time zone is " + locale.timeZone();
        if (type == ComparedType.TIMESTAMPTZ) {
            return compared.other
                    .literal()
                    .filter(Value.Text.class::isInstance)
                    .flatMap(literal -> LocalTimes.inZone(String.valueOf(Conversion.text(literal)), locale.timeZone())
                            .flatMap(right -> misfit(
                                    Risk.TIME_ZONE,
                                    "local literal",
                                    "and the filter would read " + written(literal) + because,
                                    "Write " + right)));
        }
        boolean meetsZone = compared.other.expression().equals(new Expression.Metadata(MetadataMember.COMMIT_TIMESTAMP))
                || Stream.concat(compared.own.members(), compared.other.members())
                        .anyMatch(member -> typeOf(member) == ComparedType.TIMESTAMPTZ);
        return meetsZone && !LocalTimes.isUtc(locale.timeZone())
                ? misfit(
                        Risk.TIME_ZONE,
                        "local column",
                        "and is compared with a time that has a zone, for which the filter would read it" + because,
                        "Give " + name() + " the type timestamptz, unless it has times in UTC")
                : Optional.empty();
    }

    private ComparedType typeOf(Expression.Member member) {
        return columns.apply(RowMember.of(member))
                .map(column -> ComparedType.of(ComparedType.typeOf(member, column.type())))
                .orElse(ComparedType.UNTYPED);
    }

    private boolean is(Use use) {
        return compared.use == use;
    }

    private String name() {
        return compared.member().text()
                + compared.member.path().stream()
                        .skip(1)
                        .map(step -> switch (step) {
                            case MemberTree.Step.Name(String name) -> "." + name;
                            case MemberTree.Step.Index(int index) -> "[" + index + "]";
                        })
                        .collect(Collectors.joining());
    }

    private String asText() {
        return compared.own.ofElements()
                ? "To search the text in the event, write toJson(" + name() + ").contains(…)"
                : "To compare the text in the event, write string(" + name() + ")";
    }

    private Optional<Misfit> unless(boolean fits, String expected, Value literal) {
        return fits
                ? Optional.empty()
                : never(
                        "so expected " + expected + " to compare it with, but got " + written(literal),
                        "Compare " + name() + " with " + expected,
                        written(literal));
    }

    /** Returns a comparison that Postgres would decide otherwise for some values. */
    private static Optional<Misfit> differs(String kind, String text, String fix) {
        return misfit(Risk.MISSED_EVENTS, kind, text, fix);
    }

    private static Optional<Misfit> misfit(Risk risk, String kind, String text, String fix) {
        return Optional.of(
                new Misfit(Hazard.of(risk, text, "").fixedBy(Hazard.Fix.of(fix)), kind, "", Optional.empty()));
    }

    /** Returns a comparison with something that is no value of the column. */
    private static Optional<Misfit> never(String text, String fix, String literal) {
        Hazard hazard = Hazard.of(Risk.MISSED_EVENTS, text, "")
                .fixedBy(Hazard.Fix.of(fix))
                .with(Hazard.Acceptable.NO);
        return Optional.of(new Misfit(hazard, "literal", literal, Optional.empty()));
    }

    private static String written(Value literal) {
        String text = Excerpt.of(String.valueOf(Conversion.text(literal)));
        return literal instanceof Value.Text ? "'" + text + "'" : text;
    }
}
