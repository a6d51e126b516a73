package dev.penstock.broker.features.sources.warnings;

import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Risk;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Something that a reader will not get as its settings suggest.
 *
 * @param hazard present if a new reader is refused for it
 * @param cases tell it from the warnings that the reader had before a change: one text for each of its tables
 */
public record Warning(String text, Optional<Hazard> hazard, Set<String> cases) {

    public Warning(String text) {
        this(text, Optional.empty(), Set.of());
    }

    public static Warning of(Risk risk, String cause) {
        return of(risk, cause, "", "");
    }

    static Warning of(Risk risk, String cause, String sql, String alternative) {
        return of(new Hazard(risk, cause, sql, alternative, List.of()), Set.of(cause));
    }

    static Warning of(Hazard hazard, Set<String> cases) {
        return new Warning(hazard.text(), Optional.of(hazard), cases);
    }

    /** Returns the same warning with a text before its cause. */
    Warning after(String start) {
        return hazard.map(one -> of(one.risk(), start + one.cause(), one.sql(), one.alternative()))
                .orElseGet(() -> new Warning(start + text));
    }

    /** Returns the warning as one that follows from stored tables. Nothing ends it until the source is read again. */
    public Warning asLastSeen() {
        return hazard.map(one -> of(
                        new Hazard(
                                one.risk(),
                                one.cause()
                                        + ". That follows from the tables as the source has last seen them, because Postgres cannot be asked now",
                                one.sql(),
                                one.advice(),
                                List.of()),
                        cases))
                .orElse(this);
    }

    /** Returns the hazards that are not accepted, and that a reader did not run before. */
    public static List<Hazard> refused(List<Warning> warnings, Set<Risk> accepted, List<Warning> before) {
        Set<String> known = before.stream().flatMap(one -> one.cases.stream()).collect(Collectors.toSet());
        return warnings.stream()
                .filter(one -> !known.containsAll(one.cases))
                .flatMap(one -> one.hazard.stream())
                .filter(hazard -> !accepted.contains(hazard.risk()))
                .toList();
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
