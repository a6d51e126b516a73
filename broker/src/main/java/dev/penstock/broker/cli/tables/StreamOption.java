package dev.penstock.broker.cli.tables;

import dev.penstock.broker.cli.common.Session;
import dev.penstock.broker.cli.streams.TailCommand;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.TableVersions;
import picocli.CommandLine.Option;

/** The option that names the stream whose tables a command shows. */
final class StreamOption {

    @Option(names = "--stream", paramLabel = "NAME", description = "Name of the stream. Default: the only stream.")
    private String stream = "";

    boolean isGiven() {
        return !stream.isEmpty();
    }

    TableVersions tables(Session session) {
        PenstockClient client = session.client();
        return client.tables(isGiven() ? stream : TailCommand.onlyOne(client.streams(), "--stream"));
    }
}
