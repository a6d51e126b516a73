package dev.penstock.storage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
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
    void shouldListInOrderFromAnyKeyOn() throws IOException {
        for (String name : List.of("data/a_3", "data/a_10", "data/b_1", "data/a_20", "data/a_4")) {
            target().write(name, new byte[1]);
        }

        assertThat(target().list("data/a_", "data/a_2", 2))
                .containsExactly(
                        new BackupTarget.Listed("data/a_20", 1, false), new BackupTarget.Listed("data/a_3", 1, false));
        assertThat(target().list("data/", "data/a_~", 9))
                .map(BackupTarget.Listed::name)
                .containsExactly("data/b_1");
        assertThat(target().list("data/a_", "data/a_4", 9)).isEmpty();
    }

    @Test
    void shouldTakeMissingFilesForNoFailure() throws IOException {
        target().delete("data/a");

        assertThat(target().read("data/a")).isEmpty();
        assertThat(target().list("data/")).isEmpty();
    }
}
