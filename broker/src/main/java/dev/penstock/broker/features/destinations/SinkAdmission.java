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

    /** A creation must be answered before its client gives up. A test of many tables looks at the first ones. */
    static final long INSPECTION_MILLIS = 8_000;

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

    /** Any other failure of the test passes, because the running sink waits at it and raises an alert. */
    static void checkDestination(SinkTester.Tested tested, GroupConfig group) {
        if (tested.outcome().failure().code() == Failure.Code.DROPS_MESSAGES) {
            throw new Refused(ErrorCode.INVALID_REQUEST, tested.outcome().failure());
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
