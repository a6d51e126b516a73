package dev.penstock.storage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** What every target does. */
public abstract class TargetContract {

    /** Empty at the start of each test. */
    protected abstract BackupTarget target();

    @Test
    void shouldWriteListReadAndDelete() throws IOException {
        byte[] large = new byte[5 << 20];
        new Random(1).nextBytes(large);

        target().write("data/a", new byte[3]);
        target().write("data/a", large);
        target().write("data/b", new byte[0]);
        target().write("data/c", new byte[1]);
        target().write("locks/d", new byte[1]);
        target().delete("data/c");

        assertThat(target().list("data/")).isEqualTo(Map.of("data/a", (long) large.length, "data/b", 0L));
        assertThat(target().read("data/a").orElseThrow()).isEqualTo(large);
    }

    @Test
    void shouldTakeMissingFilesForNoFailure() throws IOException {
        target().delete("data/a");

        assertThat(target().read("data/a")).isEmpty();
        assertThat(target().list("data/")).isEmpty();
    }
}
