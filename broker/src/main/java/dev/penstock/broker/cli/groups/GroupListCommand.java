package dev.penstock.broker.cli.groups;

import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.client.GroupPage;
import dev.penstock.client.PenstockClient;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Command {@code groups ls}. */
@Command(
        name = "ls",
        aliases = "list",
        description = "Lists all groups, or with one of the options a page of them.",
        footer = {"", "Example: penstock groups ls --sort backlog --limit 5"})
final class GroupListCommand extends ClientCommand implements Runnable {

    private static final int DEFAULT_LIMIT = 50;

    /** Names of the HTTP API. */
    private enum Sort {
        name,
        backlog
    }

    @Option(names = "--search", paramLabel = "TEXT", description = "Only groups with this in their name, in any case.")
    private @Nullable String search;

    @Option(names = "--stream", paramLabel = "STREAM", description = "Only groups of this stream.")
    private @Nullable String stream;

    @Option(names = "--delivery", paramLabel = "pull|webhook|sink|pulse", description = "Only groups of this kind.")
    private @Nullable String delivery;

    @Option(names = "--sort", paramLabel = "name|backlog", description = "Order of the groups. Default: name.")
    private @Nullable Sort sort;

    @Option(names = "--limit", paramLabel = "N", description = "Size of the page, up to 200. Default: 50.")
    private @Nullable Integer limit;

    @Option(names = "--skip", paramLabel = "N", description = "Number of groups before the page.")
    private @Nullable Integer skip;

    @Override
    public void run() {
        PenstockClient client = session.client();
        boolean all = Stream.of(search, stream, delivery, sort, limit, skip).allMatch(Objects::isNull);
        GroupPage.Query query = new GroupPage.Query(
                search,
                stream,
                delivery,
                sort == Sort.backlog,
                skip == null ? 0 : skip,
                limit == null ? DEFAULT_LIMIT : limit);
        if (session.isJson()) {
            session.out().println(client.json(all ? "/v1/groups" : query.path()));
        } else if (all) {
            GroupsCommand.print(session.out(), client.groups());
        } else {
            GroupPage page = client.groups(query);
            GroupsCommand.print(session.out(), page.groups());
            if (page.next() != null) {
                session.err().println(page.total() + " groups match; --skip " + page.next() + " shows the next page");
            }
        }
    }
}
