package dev.penstock.broker.sim;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import org.junit.jupiter.api.Test;

class ReportedErrorsTest {

    @Test
    void shouldTakeErrorsOnlyWhateverTheLevelOfTheLogger() {
        ReportedErrors errors = new ReportedErrors();
        LoggerContext logging = new LoggerContext();
        logging.addTurboFilter(errors);
        Logger log = logging.getLogger("dev.penstock.test");
        log.setLevel(Level.OFF);

        log.info("streaming");
        assertThat(errors.first()).isEmpty();

        log.error("round {} failed", 3, new IllegalStateException("no plan"));
        assertThat(errors.first()).hasValue("round 3 failed: no plan");
    }
}
