package dev.penstock.broker.cli.sources;

import dev.penstock.base.ports.Risk;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ConfirmOption;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.Session;
import dev.penstock.client.BackfillPreview;
import dev.penstock.client.PenstockException;
import dev.penstock.storage.model.TableArgument;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Says who gets existing rows, and asks a person at a terminal before everybody does. */
final class BackfillNotice {

    static final String EVERYBODY =
            "shared_backfill: everybody gets the rows: all consumers that select them, also later ones, and the readers of the stream.";

    private static final int MAX_NAMED_TABLES = 3;

    private BackfillNotice() {}

    /** Reads the option {@code --accept}, which has only one risk here. */
    static boolean isShared(List<String> accepted) {
        if (!accepted.stream().allMatch(Risk.SHARED_BACKFILL.word()::equals)) {
            throw new CommandFailed(ExitCode.USAGE, "expected shared_backfill for --accept", "");
        }
        return !accepted.isEmpty();
    }

    static String onlyFor(List<String> recipients, String source, String table) {
        return "only these get the rows: " + String.join(", ", recipients)
                + "; for another consumer, run `penstock backfill start " + TableArgument.of(table) + " --source "
                + source + " --group NAME`";
    }

    /** Fails if a person has seen the recipients and does not agree. */
    static void confirm(Session session, ConfirmOption consent, String source, String table) {
        if (consent.willAsk()) {
            preview(() -> session.client().sources().previewBackfill(source, table))
                    .flatMap(BackfillNotice::warning)
                    .ifPresent(consent::ask);
        }
    }

    /** Empty if the source is unknown, which the next request reports. */
    private static Optional<BackfillPreview> preview(Supplier<BackfillPreview> request) {
        try {
            return Optional.of(request.get());
        } catch (PenstockException e) {
            if (e.status() == 404) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static Optional<String> warning(BackfillPreview preview) {
        List<String> recipients = new ArrayList<>();
        name("webhook", preview.recipients().webhooks()).ifPresent(recipients::add);
        name("group", preview.recipients().groups()).ifPresent(recipients::add);
        if (recipients.isEmpty()) {
            return Optional.empty();
        }
        List<String> tables = preview.tables();
        return Optional.of("the existing rows of "
                + (tables.size() > MAX_NAMED_TABLES ? tables.size() + " tables" : String.join(", ", tables))
                + " will be delivered, as events with the action read, to "
                + String.join(" and to ", recipients) + ". To deliver them to one group only, use --group");
    }

    private static Optional<String> name(String kind, List<String> names) {
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("the " + kind + (names.size() == 1 ? " " : "s ") + String.join(", ", names));
    }
}
