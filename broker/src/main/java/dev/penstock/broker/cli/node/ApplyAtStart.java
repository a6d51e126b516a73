package dev.penstock.broker.cli.node;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.pacing.ExponentialBackoff;
import dev.penstock.base.ports.DaemonThreads;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.resources.ResourceFile;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.Response;
import dev.penstock.storage.model.PlainTexts;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies a resource file for a node that has just started. A failure does not stop the node, because all nodes have the
 * same file, and a database that is down would then stop the whole cluster.
 *
 * @param post sends a body to a path of the node's own API
 */
public record ApplyAtStart(ResourceFile file, BiFunction<String, byte[], Response> post) {

    private static final Logger LOG = LoggerFactory.getLogger(ApplyAtStart.class);

    /** The other nodes and the databases may start later. After this time, a change would surprise the operator. */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private static final ExponentialBackoff BACKOFF = ExponentialBackoff.doubling(250, 10_000);

    void inBackground() {
        new DaemonThreads("penstock-apply")
                .newThread(() -> run(System::nanoTime, LockSupport::parkNanos))
                .start();
    }

    /** Returns whether the file was applied. */
    public boolean run(LongSupplier nanoTime, LongConsumer pause) {
        long startNanos = nanoTime.getAsLong();
        String logged = "";
        for (int attempts = 1; ; attempts++) {
            try {
                apply();
                return true;
            } catch (CommandFailed failure) {
                String why = String.valueOf(failure.getMessage());
                if (nanoTime.getAsLong() - startNanos > TIMEOUT.toNanos()) {
                    LOG.error(
                            "The resource file was not applied; run 'penstock apply' when this is fixed: {}",
                            PlainTexts.upToQuote(why));
                    return false;
                }
                if (!why.equals(logged)) {
                    LOG.warn("The resource file is not applied yet: {}", PlainTexts.upToQuote(why));
                    logged = why;
                }
                pause.accept(TimeUnit.MILLISECONDS.toNanos(BACKOFF.delayMillis(attempts)));
            }
        }
    }

    private void apply() {
        file.requireValid(call("/v1/resources/plan"));
        ObjectNode applied = call("/v1/resources/apply");
        applied.path("warnings").forEach(warning -> LOG.warn("{}", file.locate(warning)));
        int count = applied.path("changes").size();
        LOG.info("The resource file is applied, with {} {}", count, count == 1 ? "change" : "changes");
    }

    private ObjectNode call(String path) {
        Response response = post.apply(path, Json.bytes(out -> out.writeObject(Map.of("resources", file.document()))));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        response.body().forEach(bytes::writeBytes);
        ObjectNode body = Json.trustedObject(bytes.toByteArray());
        if (response.status() != 200) {
            throw new CommandFailed(ExitCode.FAILURE, body.path("detail").asText(), "");
        }
        return body;
    }
}
