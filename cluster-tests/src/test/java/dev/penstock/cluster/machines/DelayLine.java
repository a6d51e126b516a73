package dev.penstock.cluster.machines;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * Delays the frames of one link in both directions, also those of open connections. The link leaves its bridge for one of
 * its own, and a process passes frames between the two. Confined to one thread.
 */
final class DelayLine {
    private final String link;
    private final String bridge;
    private final Process relay;

    private DelayLine(String link, String bridge, Process relay) {
        this.link = link;
        this.bridge = bridge;
        this.relay = relay;
    }

    static DelayLine insert(String link, String bridge, Duration delay) throws IOException, InterruptedException {
        String near = link + "-near";
        String far = link + "-far";
        String seconds = Double.toString(delay.toMillis() / 1000.0);
        Process relay = new ProcessBuilder("perl", "-e", script(), seconds, near, far)
                .redirectErrorStream(true)
                .start();
        String said = relay.inputReader(StandardCharsets.UTF_8).readLine();
        if (!"ready".equals(said)) {
            throw new IOException("the process that delays frames did not start: " + said);
        }
        Shell.run("ip", "link", "add", "name", ownBridge(link), "up", "type", "bridge");
        Shell.run("ip", "link", "set", "dev", near, "master", ownBridge(link), "up");
        Shell.run("ip", "link", "set", "dev", far, "master", bridge, "up");
        Shell.run("ip", "link", "set", "dev", link, "master", ownBridge(link));
        return new DelayLine(link, bridge, relay);
    }

    private static String ownBridge(String link) {
        return link + "-bridge";
    }

    private static String script() throws IOException {
        try (InputStream in = DelayLine.class.getResourceAsStream("delay.pl")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** The frames that still wait are lost. */
    void remove() throws IOException, InterruptedException {
        Shell.run("ip", "link", "set", "dev", link, "master", bridge);
        relay.destroy();
        relay.waitFor();
        Shell.run("ip", "link", "del", "dev", ownBridge(link));
    }
}
