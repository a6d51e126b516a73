package dev.penstock.broker.cli.streams;

import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.Quantities;
import dev.penstock.broker.cli.common.Session;
import dev.penstock.client.EventSearch;
import dev.penstock.client.PenstockClient;
import dev.penstock.storage.model.Numbering;
import picocli.CommandLine.Option;

/** The options that {@code events} and {@code history} share, and the progress of their search. One use. */
public final class SearchOptions {

    /** Each request takes about half a second. */
    private static final int REQUESTS_BETWEEN_REPORTS = 4;

    @Option(names = "--stream", paramLabel = "NAME", description = "Name of the stream. Default: the only stream.")
    private String stream = "";

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "100",
            description = "Maximum number of events. Default: ${DEFAULT-VALUE}.")
    private int limit = 100;

    private int requests;

    public int limit() {
        if (limit < 1) {
            throw new CommandFailed(ExitCode.USAGE, "expected --limit 1 or more, but got " + limit, "");
        }
        return limit;
    }

    public EventSearch search(Session session) {
        PenstockClient client = session.client();
        return client.search(stream(client));
    }

    String stream(PenstockClient client) {
        return stream.isEmpty() ? TailCommand.onlyOne(client.streams(), "--stream") : stream;
    }

    /** Shows now and then how far a long search has come. */
    public void report(Session session, EventSearch.Scan scan, boolean newestFirst) {
        if (++requests % REQUESTS_BETWEEN_REPORTS == 0 && !scan.complete()) {
            long left = newestFirst
                    ? Long.parseLong(scan.from()) - Long.parseLong(scan.earliest())
                    : Long.parseLong(scan.end()) - Long.parseLong(scan.to());
            // After a restore the offsets can jump, and their difference is no count.
            boolean isCount = Long.parseLong(scan.end()) < Numbering.LOWEST_JUMP;
            String at = newestFirst ? scan.from() : scan.to();
            session.err()
                    .println("searching: " + (isCount ? Quantities.count(left, "event") + " left" : "at offset " + at));
        }
    }
}
