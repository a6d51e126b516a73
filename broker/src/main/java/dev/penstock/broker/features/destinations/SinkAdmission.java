package dev.penstock.broker.features.destinations;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.ports.Risk;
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

    /** @param before the sink's present settings, whose risks it keeps running */
    static void checkSettings(SinkType type, SinkConfig wanted, Optional<SinkConfig> before) {
        List<Risk> present = before.stream()
                .flatMap(config -> unaccepted(type.hazards(config), config.group()).stream())
                .map(Hazard::risk)
                .toList();
        refuse(unaccepted(type.hazards(wanted), wanted.group()).stream()
                .filter(hazard -> !present.contains(hazard.risk()))
                .toList());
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
        refuse(unaccepted(tested.hazards(), group));
    }

    private static List<Hazard> unaccepted(List<Hazard> hazards, GroupConfig group) {
        return hazards.stream()
                .filter(hazard -> !AcceptedRisks.of(group).contains(hazard.risk()))
                .toList();
    }

    private static void refuse(List<Hazard> hazards) {
        if (!hazards.isEmpty()) {
            throw Refused.of(hazards);
        }
    }
}
