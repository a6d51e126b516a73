package dev.penstock.broker.cli.common;

import dev.penstock.client.EventSearch;
import dev.penstock.client.StartAt;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --until}, which means the same in every command. */
public final class UntilOption {

    @Option(
            names = "--until",
            paramLabel = "POSITION",
            description =
                    "End before the event with which --at would begin for this position. It cannot lie in the future.")
    private @Nullable String until;

    public boolean isGiven() {
        return until != null;
    }

    public Optional<StartAt> position(Session session) {
        return Optional.ofNullable(until).map(text -> StartPositionOption.parse(text, session));
    }

    /** Returns the offset of the end, which the cluster tells only when the stream has all earlier changes. */
    public Optional<StartAt> offset(EventSearch search, Session session) {
        return position(session).map(search::end).map(StartAt::at);
    }
}
