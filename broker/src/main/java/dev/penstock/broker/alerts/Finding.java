package dev.penstock.broker.alerts;

/**
 * A condition that holds now. It becomes an {@link Alert} when it has held for the delay of its code.
 *
 * @param beganWallMillis when the condition began, if the reports say so; else 0
 */
public record Finding(AlertCode code, Subject subject, String summary, String fix, long beganWallMillis) {

    Finding(AlertCode code, Subject subject, String summary, String fix) {
        this(code, subject, summary, fix, 0);
    }

    Finding since(long wallMillis) {
        return new Finding(code, subject, summary, fix, wallMillis);
    }
}
