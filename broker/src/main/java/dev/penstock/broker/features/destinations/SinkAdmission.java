package dev.penstock.broker.features.destinations;

import dev.penstock.base.ports.Acceptance;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.expressions.settings.AcceptedRisks;
import dev.penstock.sinks.types.spi.SinkConfig;
import dev.penstock.sinks.types.spi.SinkType;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.GroupConfig;
import java.util.List;
import java.util.Optional;

/** Refuses a sink whose destination would end with wrong or missing data. Pure; its methods throw {@link Refused}. */
final class SinkAdmission {

    private SinkAdmission() {}

    /** @param before the sink's present settings, whose hazards it keeps */
    static void checkSettings(SinkType type, SinkConfig wanted, Optional<SinkConfig> before, Acceptance acceptance) {
        acceptance.require(type.hazards(wanted), before.map(type::hazards).orElse(List.of()));
    }

    static Refused stillInspecting() {
        return new Refused(
                ErrorCode.OVERLOADED,
                "the sink is not created yet, because its destination is still being inspected; try again");
    }

    /** A timeout decides nothing. Any other failure of the test passes, because the running sink waits at it and raises an alert. */
    static void checkDestination(SinkTester.Tested tested, GroupConfig group) {
        Failure failure = tested.outcome().failure();
        if (failure.isTimeout()) {
            throw new Refused(
                    ErrorCode.OVERLOADED,
                    Failure.of("the sink is not created, because its destination could not be inspected in time")
                            .citing(failure)
                            .then("; try again, or raise its timeout"));
        }
        if (failure.code() == Failure.Code.DROPS_MESSAGES) {
            throw new Refused(ErrorCode.INVALID_REQUEST, failure);
        }
        Acceptance.ofCreation(AcceptedRisks.of(group)).require(tested.hazards(), List.of());
    }
}
