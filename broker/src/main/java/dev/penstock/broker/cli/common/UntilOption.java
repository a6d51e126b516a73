package dev.penstock.broker.cli.common;

import dev.penstock.client.EventSearch;
import dev.penstock.client.StartAt;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;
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

    public Optional<StartAt> position(Session session, Supplier<String> stream) {
        return position(session, StartPositionOption.clockOf(session, stream));
    }

    public Optional<StartAt> position(Session session, InstantSource clock) {
        return Optional.ofNullable(until).map(text -> StartPositionOption.parse(text, session.err(), clock));
    }

    /** Returns the offset of the end, which the cluster tells only when the stream has all earlier changes. */
    public Optional<StartAt> offset(EventSearch search, Session session, Supplier<String> stream) {
        return position(session, stream).map(search::end).map(StartAt::at);
    }
}
