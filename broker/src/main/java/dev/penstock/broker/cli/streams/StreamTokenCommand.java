package dev.penstock.broker.cli.streams;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.OldValuesOption;
import dev.penstock.broker.cli.common.SettingOptions;
import dev.penstock.broker.cli.common.StartPositionOption;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.StreamTokens;
import dev.penstock.client.Transform;
import dev.penstock.expressions.settings.AcceptedRisks;
import dev.penstock.expressions.settings.GroupSettings;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Command {@code streams token}. */
@Command(
        name = "token",
        description =
                "Prints a token with which a browser can follow a stream for a limited time. It begins at its creation, unless --at or --after grants earlier events.",
        footer = {"", "Example: penstock streams token main --table public.users --include public.users=id,name"})
final class StreamTokenCommand extends ClientCommand implements Runnable {

    @Parameters(paramLabel = "STREAM", arity = "0..1", description = "Name of the stream. Default: the only stream.")
    private String stream = "";

    @Option(
            names = "--expires-in",
            paramLabel = "DURATION",
            defaultValue = "10m",
            description = "Lifetime of the token, at most a day. Default: ${DEFAULT-VALUE}.")
    private Duration life = Duration.ofMinutes(10);

    @Mixin
    private final EventOptions events = new EventOptions();

    @Option(names = "--where", paramLabel = "EXPRESSION", description = "Only events for which this filter is true.")
    private @Nullable String where;

    @Mixin
    private final TransformOptions.Whole transform = new TransformOptions.Whole();

    @Mixin
    private final SettingOptions settings =
            SettingOptions.withoutDefaults(List.of(GroupSettings.HIDE_UNMATCHED, AcceptedRisks.SETTING));

    @Mixin
    private final StartPositionOption start = new StartPositionOption();

    @Mixin
    private final OldValuesOption oldValues = new OldValuesOption();

    @Override
    public void run() {
        GroupSpec selected = events.narrow(GroupSpec.named("token").with(settings.update()));
        String source = stream.isEmpty() ? TailCommand.onlyOne(session.client().streams(), "STREAM") : stream;
        GroupSpec filter = start.given()
                .map(typed -> selected.from(StartPositionOption.parse(typed, session, () -> source)))
                .orElse(selected);
        Transform shape = transform.over(Transform.none());
        StreamTokens.Issued issued = oldValues.send(
                session,
                () -> source,
                () -> session.client()
                        .streamTokens()
                        .create(source, where == null ? filter : filter.matching(where), shape, life));
        session.warn(issued.warnings());
        String json = JsonNodeFactory.instance
                .objectNode()
                .put("token", issued.token())
                .put("expires_at", issued.expiresAt().toString())
                .toString();
        session.out().println(session.isJson() ? json : issued.token());
    }
}
