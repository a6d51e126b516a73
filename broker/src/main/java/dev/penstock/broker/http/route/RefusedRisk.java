package dev.penstock.broker.http.route;

import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Risk;
import dev.penstock.broker.http.bind.Doc;
import java.util.List;
import java.util.Optional;

/** A {@link Hazard} in a response. */
public record RefusedRisk(
        @Doc("The name with which `accept` allows it.") Risk risk,
        String cause,

        @Doc("The statements that cure it. It is empty if none are known to be safe.")
        String sql,

        @Doc("What works without them. It may be empty.") String alternative,

        @Doc(
                "The tables for which `setFullIdentity` cures it. There are none if that is not safe, and `alternative` then says why.")
        List<String> needsFullIdentity,

        @Doc("The change that does what was most likely meant, if there is one besides `sql` and `alternative`.")
        Optional<String> fix,

        @Doc(
                "Whether `accept` allows it. With `until_migration` a name is missing, and an alert stays until it is there.")
        Optional<Hazard.Acceptable> acceptable) {

    public static RefusedRisk of(Hazard hazard) {
        return new RefusedRisk(
                hazard.risk(),
                hazard.cause(),
                hazard.sql(),
                hazard.alternative(),
                hazard.needsFullIdentity(),
                Optional.of(hazard.fix().sentence()).filter(text -> !text.isEmpty()),
                Optional.of(hazard.acceptable()));
    }

    /** @param options those of the {@link Hazard.Fix} */
    public Hazard hazard(String options) {
        return new Hazard(risk, cause, sql, alternative, needsFullIdentity)
                .fixedBy(new Hazard.Fix(fix.orElse(""), options))
                .with(acceptable.orElse(Hazard.Acceptable.YES));
    }
}
