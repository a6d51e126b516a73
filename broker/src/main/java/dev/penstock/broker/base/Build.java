package dev.penstock.broker.base;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Properties;

/**
 * Identifies a program. The commit tells apart two builds that have the same version.
 *
 * @param commit the first eight digits of the commit's id, or {@code unknown} if the program was not built in a git checkout
 */
public record Build(String version, String commit) {

    /** This program, from the manifest of its jar and the file that Maven writes beside this class. */
    public static Build current() {
        Properties build = new Properties();
        try (InputStream in = Build.class.getResourceAsStream("build.properties")) {
            if (in != null) {
                build.load(in);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Build(
                Objects.requireNonNullElse(Build.class.getPackage().getImplementationVersion(), "unpackaged"),
                build.getProperty("commit", "unknown"));
    }
}
