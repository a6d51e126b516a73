package dev.penstock.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class FreePortsTest {
    @Test
    void shouldLeaveAPortFreeWhileOtherTestsStartProcesses() throws Exception {
        int port = FreePorts.one();
        FutureTask<Void> processes = new FutureTask<>(() -> {
            for (int i = 0; i < 100; i++) {
                new ProcessBuilder("true").start().waitFor();
            }
            return null;
        });

        new Thread(processes).start();

        do {
            assertThat(FreePorts.isFree(port)).isTrue();
        } while (!processes.isDone());
        processes.get();
    }

    @Test
    void shouldSeeAServer() throws Exception {
        try (ServerSocket server = new ServerSocket(FreePorts.one(), 1, InetAddress.getLoopbackAddress())) {
            assertThat(FreePorts.isFree(server.getLocalPort())).isFalse();
        }
    }
}
