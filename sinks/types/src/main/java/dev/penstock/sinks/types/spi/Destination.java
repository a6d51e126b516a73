package dev.penstock.sinks.types.spi;

import dev.penstock.sinks.Sink;
import dev.penstock.sinks.types.settings.SinkLimits;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Where a sink writes, and how.
 *
 * @param address is shown to users, so it has no secrets
 * @param sinks makes a sink that is not open yet
 * @param copies makes a reader of what the sink has written, if that can be compared with the source
 * @param credentials gets those credentials that the node lends to the sink, and throws with the reason if there are none. It may block,
 *     and does not contact the destination.
 * @param archive present if the sink writes files instead of batches
 */
public record Destination(
        String address,
        SinkLimits limits,
        Supplier<Sink> sinks,
        Optional<Supplier<Copy>> copies,
        Optional<Bookmarks> bookmarks,
        Runnable credentials,
        Optional<ArchiveFiles> archive) {

    public Destination(String address, SinkLimits limits, Supplier<Sink> sinks) {
        this(address, limits, sinks, Optional.empty(), Optional.empty(), () -> {}, Optional.empty());
    }

    public Destination withCopy(Supplier<Copy> copy) {
        return new Destination(address, limits, sinks, Optional.of(copy), bookmarks, credentials, archive);
    }

    public Destination with(Bookmarks stored) {
        return new Destination(address, limits, sinks, copies, Optional.of(stored), credentials, archive);
    }

    public Destination borrowing(Runnable lent) {
        return new Destination(address, limits, sinks, copies, bookmarks, lent, archive);
    }

    public Destination with(ArchiveFiles files) {
        return new Destination(address, limits, sinks, copies, bookmarks, credentials, Optional.of(files));
    }
}
