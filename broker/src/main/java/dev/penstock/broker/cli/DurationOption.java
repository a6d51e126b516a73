package dev.penstock.broker.cli;

import dev.penstock.broker.DurationText;
import java.time.Duration;
import picocli.CommandLine.TypeConversionException;

/** Parses durations on the command line. */
final class DurationOption {

    private DurationOption() {}

    static Duration parse(String text) {
        try {
            return DurationText.parse(text);
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException("expected a duration such as 30s, 5m or PT1H, but got '" + text + "'");
        }
    }
}
