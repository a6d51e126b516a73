package dev.penstock.broker.http.route;

import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Risk;
import dev.penstock.broker.http.bind.Doc;
import java.util.List;

/** A {@link Hazard} in a response. */
public record RefusedRisk(
        @Doc("The name with which `accept` allows it.") Risk risk,
        String cause,

        @Doc("The statements that cure it. It is empty if none are known to be safe.")
        String sql,

        @Doc("What works without them. It may be empty.") String alternative,

        @Doc(
                "The tables for which `setFullIdentity` cures it. There are none if that is not safe, and `alternative` then says why.")
        List<String> needsFullIdentity) {

    public static RefusedRisk of(Hazard hazard) {
        return new RefusedRisk(
                hazard.risk(), hazard.cause(), hazard.sql(), hazard.alternative(), hazard.needsFullIdentity());
    }

    public Hazard hazard() {
        return new Hazard(risk, cause, sql, alternative, needsFullIdentity);
    }
}
