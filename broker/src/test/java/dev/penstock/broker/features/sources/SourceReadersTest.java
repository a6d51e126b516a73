package dev.penstock.broker.features.sources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.base.ports.LocalLog;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.HistoryCommand;
import dev.penstock.storage.model.SlotClaim;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.Test;

class SourceReadersTest {
    private final LocalLog log = new LocalLog();

    @Test
    void shouldSendNothingThroughAPausedSourceWhoseSlotMayBeAnotherClusters() throws Exception {
        log.submit(List.of(
                        new Command.SourceIntent("shop", "shop", "slot", "publication"),
                        new Command.PauseSource("shop", true)))
                .join();
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            SourceConfig shop = new SourceConfig(
                    "shop",
                    "jdbc:postgresql://127.0.0.1:" + silent.getLocalPort() + "/shop",
                    "penstock",
                    () -> "",
                    "slot",
                    "publication",
                    List.of(),
                    "c1",
                    "n1",
                    SourceConfig.Limits.defaults(),
                    false,
                    SettingValues.NONE);
            SourceReaders readers = new SourceReaders(
                    log, log, new ClusterSources(List.of(shop), log, added -> shop), SlotGuard.NONE, any -> 1);
            readers.follow(1);
            try {
                assertThat(readers.emitter("shop")).isPresent();

                for (SlotClaim claim : List.of(SlotClaim.UNCHECKED, SlotClaim.CONTESTED)) {
                    log.submit(List.of(new HistoryCommand.ClaimSlot("shop", claim)))
                            .join();
                    assertThatThrownBy(() -> readers.emitter("shop"))
                            .hasMessageContaining("may belong to another cluster");
                }
            } finally {
                readers.take().get(0).close();
            }
        }
    }
}
