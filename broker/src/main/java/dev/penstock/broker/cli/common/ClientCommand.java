package dev.penstock.broker.cli.common;

import dev.penstock.client.SourceInfo;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Command that connects to a cluster. {@code Runnable}, or {@code Callable} if it has its own exit codes. */
@Command(mixinStandardHelpOptions = true)
public abstract class ClientCommand {

    @Mixin
    protected final Session session = new Session();

    /** Command for one group. */
    public abstract static class OfGroup extends ClientCommand {

        @Parameters(index = "0", paramLabel = "GROUP", description = "Name of the group.")
        protected String group = "";
    }

    /** Command for one stream. */
    public abstract static class OfStream extends ClientCommand {

        @Parameters(index = "0", paramLabel = "STREAM", description = "Name of the stream.")
        protected String stream = "";
    }

    /** Command for one source. */
    public abstract static class OfSource extends ClientCommand {

        @Parameters(index = "0", paramLabel = "SOURCE", description = "Name of the source.")
        protected String source = "";
    }

    /** Command for one source, which may be left out if there is no other. */
    public abstract static class OfDefaultSource extends ClientCommand {

        @Parameters(
                index = "0",
                arity = "0..1",
                paramLabel = "SOURCE",
                description = "Name of the source. Default: the only source.")
        private String source = "";

        protected final String source() {
            if (source.contains("://")) {
                // As a name it would get into paths and messages, with its password.
                throw new CommandFailed(ExitCode.USAGE, "expected the name of a source first, but got a URL", "");
            }
            return orOnlySource(source, "SOURCE");
        }
    }

    /** @param named the value of the argument; empty if it was left out */
    protected final String orOnlySource(String named, String argument) {
        if (!named.isEmpty()) {
            return named;
        }
        List<String> names =
                session.client().sources().list().stream().map(SourceInfo::name).toList();
        if (names.size() != 1) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    names.isEmpty()
                            ? "there is no source yet"
                            : "expected " + argument + ", because there are several sources",
                    names.isEmpty()
                            ? "penstock status shows why; name it with " + argument + " if it is known"
                            : "name one of " + String.join(", ", names) + " with " + argument);
        }
        return names.get(0);
    }
}
