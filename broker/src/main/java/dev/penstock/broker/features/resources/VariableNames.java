package dev.penstock.broker.features.resources;

import java.util.HashSet;
import java.util.Locale;
import java.util.Set;

/** Makes the names of the environment variables for the secrets of one file. One thread. */
public final class VariableNames {

    private final Set<String> taken = new HashSet<>();

    /** Returns a name that no other secret has, although {@code a-b} and {@code a_b} give the same letters. */
    public String next(String words) {
        String base = words.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]+", "_");
        String name = base;
        for (int number = 2; !taken.add(name); number++) {
            name = base + "_" + number;
        }
        return name;
    }
}
