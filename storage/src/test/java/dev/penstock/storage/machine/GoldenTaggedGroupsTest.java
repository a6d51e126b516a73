package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.StartPosition;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Groups that are created with tags, in the log and in the state, byte for byte. */
class GoldenTaggedGroupsTest {

    private static final GoldenRun RUN = new GoldenRun(
            "tagged-groups-v1.txt",
            new KeyRange(new byte[] {0x0d}, new byte[] {0x0e}),
            List.of(
                    new Command.SourceIntent("main", "shop", "slot", "pub"),
                    new Command.SourceReady(1, "7", 1, new Lsn(5)),
                    group("plain"),
                    tagged("plain", Map.of("pulse", "taken")),
                    tagged("mailer", Map.of("pulse", "named stream", "ä", "日本")),
                    tagged("mailer", Map.of("pulse", "again")),
                    tagged("malformed", Map.of("", ""))));

    private static GroupCommand.CreateGroup group(String name) {
        return new GroupCommand.CreateGroup(name, 1, new StartPosition.Latest(), GroupConfig.defaults());
    }

    private static Command tagged(String name, Map<String, String> tags) {
        return new GroupCommand.CreateTaggedGroup(group(name), new TreeMap<>(tags));
    }

    @Test
    void shouldWriteCommandsAndRowsByteForByte() {
        RUN.checkWriting();
    }

    @Test
    void shouldTagOnlyTheGroupThatTheCommandCreates() {
        assertThat(RUN.checkReading())
                .filteredOn(line -> line.startsWith("ROW "))
                .singleElement()
                .asString()
                .startsWith("ROW 0d00000002");
    }
}
