package dev.penstock.broker.cli.streams;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.ParentCommand;
import dev.penstock.client.Event;
import dev.penstock.client.GroupInfo;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.Transform;
import dev.penstock.client.Transforms;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Tests transforms before a group uses them. */
@Command(
        name = "transforms",
        description = "Tests a transform on stored events.",
        subcommands = TransformsCommand.Test.class)
public final class TransformsCommand extends ParentCommand {

    @Command(
            name = "test",
            description = "Shows stored events beside what a transform makes of them.",
            footer = {"", "Example: penstock transforms test --table public.users --exclude public.users=password_hash"
            })
    static final class Test extends ClientCommand implements Runnable {

        @Option(
                names = "--group",
                paramLabel = "NAME",
                description = "Take stream, filter and transform from this group. The other options change them.")
        private @Nullable String group;

        @Option(
                names = "--stream",
                paramLabel = "NAME",
                description = "Stream. Default: the stream of the default source.")
        private @Nullable String stream;

        @Mixin
        private final EventOptions events = new EventOptions();

        @Option(
                names = "--where",
                paramLabel = "EXPRESSION",
                description = "Only events for which this filter is true.")
        private @Nullable String where;

        @Mixin
        private final TransformOptions.Whole transform = new TransformOptions.Whole();

        @Option(names = "--offset", paramLabel = "OFFSET", description = "First event. Default: the newest events.")
        private @Nullable String offset;

        @Option(
                names = "--limit",
                paramLabel = "N",
                defaultValue = "5",
                description = "Number of events, 1 to 100. Default: ${DEFAULT-VALUE}.")
        private int limit = 5;

        @Override
        public void run() {
            GroupSpec filter = GroupSpec.named("transform");
            Transform present = Transform.none();
            if (group != null) {
                GroupInfo known = session.client().group(group);
                filter = filterOf(known);
                // The test has to show what the group gets, also if a name in its transform has become wrong.
                present = known.transform().allowingUnknown();
            }
            filter = events.narrow(stream == null ? filter : filter.on(stream));
            filter = where == null ? filter : filter.matching(where);
            Transforms.Tested tested =
                    session.client().transforms().test(transform.over(present), filter, offset, limit);
            session.warn(tested.warnings());
            if (session.isJson()) {
                session.out().println(tested);
            } else {
                print(tested.results());
            }
        }

        private static GroupSpec filterOf(GroupInfo group) {
            JsonNode filter = group.json().path("filter");
            return GroupSpec.named(group.name())
                    .on(group.stream())
                    .ofTables(texts(filter.path("tables")))
                    .ofActions(texts(filter.path("actions")))
                    .matching(filter.path("where").asText(""));
        }

        private static List<String> texts(JsonNode array) {
            return array.valueStream().map(JsonNode::asText).toList();
        }

        private void print(List<Transforms.Result> results) {
            for (Transforms.Result result : results) {
                Event input = result.input();
                String table = input.table().isEmpty() ? "-" : input.schema() + "." + input.table();
                session.out().println(input.offset() + "  " + input.action() + "  " + table);
                session.out().println("  input   " + input);
                session.out()
                        .println(
                                result.error().isEmpty()
                                        ? "  output  " + Event.text(result.output())
                                        : "  failed  " + result.error());
            }
            long failed = results.stream().filter(one -> !one.error().isEmpty()).count();
            session.err()
                    .println(
                            results.isEmpty()
                                    ? "found no event that the filter selects"
                                    : "transformed " + (results.size() - failed) + ", failed " + failed);
        }
    }
}
