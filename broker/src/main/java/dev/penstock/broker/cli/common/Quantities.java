package dev.penstock.broker.cli.common;

import java.util.Locale;

/** Formats sizes and times for people. */
public final class Quantities {

    private static final String[] UNITS = {"B", "KiB", "MiB", "GiB", "TiB"};

    private Quantities() {}

    /** {@code 512 B}, {@code 1.5 MiB}. */
    public static String bytes(long bytes) {
        double amount = bytes;
        int unit = 0;
        while (amount >= 1024 && unit < UNITS.length - 1) {
            amount /= 1024;
            unit++;
        }
        return unit == 0 ? bytes + " B" : String.format(Locale.ROOT, "%.1f %s", amount, UNITS[unit]);
    }

    /** Lag of a source; unknown unless it is being read, because the last known value may be 0. */
    public static String lag(String state, long bytes) {
        return state.equals("streaming") ? bytes(bytes) : "unknown";
    }

    /** {@code 1 event}, {@code 12 events}. */
    public static String count(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    /** A time of the HTTP API without the fraction of its second. */
    public static String time(String time) {
        return time.replaceFirst("\\.[0-9]+Z$", "Z");
    }

    /** {@code 0.4 s}, {@code 12 s}, {@code 3 m}, {@code 5 h}, {@code 2 d}. */
    public static String age(double seconds) {
        if (seconds < 10) {
            return String.format(Locale.ROOT, "%.1f s", seconds);
        }
        if (seconds < 120) {
            return Math.round(seconds) + " s";
        }
        if (seconds < 7_200) {
            return Math.round(seconds / 60) + " m";
        }
        return seconds < 172_800 ? Math.round(seconds / 3_600) + " h" : Math.round(seconds / 86_400) + " d";
    }
}
