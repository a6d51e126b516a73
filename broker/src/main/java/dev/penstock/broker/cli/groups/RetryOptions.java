package dev.penstock.broker.cli.groups;

import dev.penstock.broker.cli.common.Session;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option and the output that {@code groups retry-now} and {@code webhooks retry-now} share. */
public final class RetryOptions {

    @Option(
            names = "--offset",
            paramLabel = "OFFSET",
            description = "Retry only the message with this offset. To list them: penstock groups messages.")
    private @Nullable Long offset;

    public OptionalLong offset() {
        return offset == null ? OptionalLong.empty() : OptionalLong.of(offset);
    }

    public void print(Session session, String group, long retried) {
        session.out().println(session.isJson() ? "{\"retried\":" + retried + "}" : "retried " + retried);
        if (retried == 0) {
            session.err()
                    .println("no message" + (offset == null ? "" : " with this offset")
                            + " waits after a failed delivery: see penstock groups messages " + group);
        }
    }
}
