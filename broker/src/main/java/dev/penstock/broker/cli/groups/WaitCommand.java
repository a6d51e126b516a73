package dev.penstock.broker.cli.groups;

import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.Waited;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Command {@code wait}. */
@Command(
        name = "wait",
        description = {
            "Waits until a group or sink has handled all earlier commits.",
            "The exit code is 6 if the time is over, and 4 if one of the events is a dead letter or lies beyond the group's end."
        },
        footer = {"", "Example: penstock wait --group search --timeout 10s"})
public final class WaitCommand extends ClientCommand implements Runnable {

    @Option(
            names = "--group",
            required = true,
            paramLabel = "NAME",
            description = "Name of a group, a webhook or a sink. Can be repeated.")
    private List<String> groups = new ArrayList<>();

    @Option(names = "--timeout", paramLabel = "DURATION", description = "Longest time to wait. Default: 1m.")
    private Duration timeout = Duration.ofMinutes(1);

    @Option(
            names = "--lsn",
            paramLabel = "LSN",
            description = "For a source on a standby: pg_current_wal_lsn() of the primary after your commit.")
    private @Nullable String lsn;

    @Override
    public void run() {
        PenstockClient client = session.client();
        long beganNanos = System.nanoTime();
        for (String group : groups) {
            Duration left = timeout.minusNanos(System.nanoTime() - beganNanos);
            Waited waited = client.waitFor(group, left.isNegative() ? Duration.ZERO : left, lsn);
            session.warn(waited.warnings());
            session.out()
                    .println(
                            session.isJson()
                                    ? waited.toJson()
                                    : group + " has finished all events before offset " + waited.offset());
        }
    }
}
