package dev.penstock.broker.features.sources.warnings;

import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Risk;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Something that a reader will not get as its settings suggest.
 *
 * @param hazard present if a new reader is refused for it
 */
public record Warning(String text, Optional<Hazard> hazard) {

    public Warning(String text) {
        this(text, Optional.empty());
    }

    public static Warning of(Hazard hazard) {
        return new Warning(hazard.text(), Optional.of(hazard));
    }

    /** Returns the hazard of a table or a column that events do not have. The alert {@code names_unpublished} reports it. */
    public static Hazard unknownName(String table, String column, String cause, String sql, String alternative) {
        return new Hazard(Risk.UNKNOWN_NAMES, cause, sql, alternative, List.of())
                .about("name", table, column)
                .with(Hazard.Acceptable.UNTIL_MIGRATION);
    }

    /** Does the same for a name that the database has. */
    static Hazard unpublishedName(String table, String column, String cause, String sql, String alternative) {
        return unknownName(table, column, cause, sql, alternative).withTraits(Set.of(Hazard.Trait.NAME_EXISTS));
    }

    /** Returns the warning with another hazard, if it has one. */
    public Warning map(UnaryOperator<Hazard> change) {
        return hazard.map(change).map(Warning::of).orElse(this);
    }

    /** Returns the same warning with a text before its cause. */
    Warning after(String start) {
        return hazard.isPresent() ? map(one -> one.withCause(start + one.cause())) : new Warning(start + text);
    }

    /** Returns the warning as one that follows from stored tables. Nothing ends it until the source is read again. */
    public Warning asLastSeen() {
        return map(
                one -> one.withoutStep()
                        .withCause(
                                one.cause() + (one.cause().endsWith("?") ? "" : ".")
                                        + " That follows from the tables as the source has last seen them, because Postgres cannot be asked now"));
    }

    public static List<Hazard> hazards(List<Warning> warnings) {
        return warnings.stream().flatMap(warning -> warning.hazard.stream()).toList();
    }

    public static List<String> texts(List<Warning> warnings) {
        return warnings.stream().map(Warning::text).toList();
    }

    /** Returns the tables whose REPLICA IDENTITY FULL would end some of the warnings. */
    public static List<String> tables(List<Warning> warnings) {
        return warnings.stream()
                .flatMap(warning -> warning.hazard.stream())
                .flatMap(hazard -> hazard.needsFullIdentity().stream())
                .distinct()
                .sorted()
                .toList();
    }
}
