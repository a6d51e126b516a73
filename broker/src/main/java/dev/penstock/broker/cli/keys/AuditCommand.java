package dev.penstock.broker.cli.keys;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.Quantities;
import dev.penstock.broker.cli.common.StartPositionOption;
import dev.penstock.broker.cli.common.TextTable;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists administrative changes and denied requests. */
@Command(
        name = "audit",
        description = {
            "Lists administrative changes and denied requests, newest first.",
            "Each node keeps its own entries. The list has those of all nodes that answer."
        },
        footer = {"", "Example: penstock audit --denied --key orders-app"})
public final class AuditCommand extends ClientCommand implements Runnable {

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "100",
            description = "Maximum number of entries, up to 1000. Default: ${DEFAULT-VALUE}.")
    private int limit = 100;

    @Option(names = "--key", paramLabel = "ID", description = "Only entries of this API key.")
    private String key = "";

    @Option(names = "--administrative", description = "Only changes by API keys with the scope admin, without tokens.")
    private boolean administrative;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Only entries from this time on, such as 2026-11-21T10:00:00Z or -2h.")
    private String since = "";

    @Option(names = "--until", paramLabel = "TIME", description = "Only entries before this time.")
    private String until = "";

    @Option(
            names = "--cursor",
            paramLabel = "CURSOR",
            description = "Continue with the entries that are older than those of an earlier list.")
    private String cursor = "";

    @ArgGroup
    private Outcome outcome = new Outcome();

    private static final class Outcome {
        @Option(names = "--allowed", description = "Only changes.")
        private boolean allowed;

        @Option(names = "--denied", description = "Only denied requests.")
        private boolean denied;
    }

    @Override
    public void run() {
        String response = session.client()
                .json("/v1/audit?limit=" + limit
                        + (key.isEmpty() ? "" : "&key=" + URLEncoder.encode(key, StandardCharsets.UTF_8))
                        + (administrative ? "&administrative=true" : "") + time("since", since) + time("until", until)
                        + (cursor.isEmpty() ? "" : "&cursor=" + URLEncoder.encode(cursor, StandardCharsets.UTF_8))
                        + (outcome.denied ? "&outcome=denied" : outcome.allowed ? "&outcome=allowed" : ""));
        if (session.isJson()) {
            session.out().println(response);
            return;
        }
        JsonNode found = parsed(response);
        TextTable table = new TextTable("time", "key", "status", "operation")
                .below("object", "denied for", "address", "node", "request", "set");
        for (JsonNode entry : found.path("entries")) {
            Stream<String> cells = Stream.of(
                            "key", "status", "operation", "object", "reason", "address", "node", "request_id")
                    .map(member -> cell(entry, member));
            table.row(Stream.of(Stream.of(Quantities.time(entry.path("at").asText())), cells, Stream.of(changes(entry)))
                    .flatMap(part -> part)
                    .toArray());
        }
        table.print(session.out());
        if (found.hasNonNull("next")) {
            session.err()
                    .println("for older entries, repeat this with --cursor "
                            + found.path("next").asText());
        }
        List<String> silent = new ArrayList<>();
        found.path("unanswered").forEach(node -> silent.add(node.asText()));
        if (!silent.isEmpty()) {
            session.err().println("without the entries of " + String.join(", ", silent) + ", which did not answer");
        }
    }

    private static String cell(JsonNode entry, String member) {
        boolean isRevoked = member.equals("reason") && entry.path("key_revoked").asBoolean();
        return entry.path(member).asText() + (isRevoked ? " (revoked)" : "");
    }

    private static String changes(JsonNode entry) {
        return entry.path("changes").properties().stream()
                .map(member -> member.getKey() + " = " + member.getValue().asText())
                .collect(Collectors.joining(", "));
    }

    private String time(String name, String text) {
        return text.isEmpty()
                ? ""
                : "&" + name + "="
                        + StartPositionOption.time(text, "a time (2026-11-21T10:00:00Z or -2h)", session.err());
    }

    private static JsonNode parsed(String json) {
        try {
            return new ObjectMapper().readTree(json);
        } catch (JsonProcessingException e) {
            throw new CommandFailed(ExitCode.FAILURE, "the node's answer is not JSON", "");
        }
    }
}
