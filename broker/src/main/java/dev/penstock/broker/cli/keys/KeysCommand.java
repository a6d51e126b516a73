package dev.penstock.broker.cli.keys;

import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.ConfirmOption;
import dev.penstock.broker.cli.common.ParentCommand;
import dev.penstock.broker.cli.common.Quantities;
import dev.penstock.broker.cli.common.Session;
import dev.penstock.broker.cli.common.TextTable;
import dev.penstock.broker.http.Durations;
import dev.penstock.client.IssuedKey;
import dev.penstock.client.KeyInfo;
import dev.penstock.client.PenstockClient;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Manages keys of the HTTP API. */
@Command(
        name = "keys",
        description = {
            "Creates, lists, rotates and revokes API keys.",
            "A key is used as bearer token or as AWS credentials."
        },
        subcommands = {
            KeysCommand.Ls.class,
            KeysCommand.Me.class,
            KeysCommand.Create.class,
            KeysCommand.Rotate.class,
            KeysCommand.Revoke.class
        })
public final class KeysCommand extends ParentCommand {

    private static void issue(Session session, ClientEnvironment environment, Supplier<IssuedKey> request) {
        if (environment.isWanted()) {
            environment.write(session, request);
        } else {
            show(session, request.get());
        }
    }

    private static void show(Session session, IssuedKey key) {
        if (session.isJson()) {
            session.out().println(key.toJson());
        } else {
            session.out().println("id      " + key.id());
            session.out().println("secret  " + key.secret());
            session.out().println("token   " + key.token());
            session.out().println("scopes  " + String.join(" ", key.scopes()));
        }
        session.err().println("The secret is shown only this time. Store it in a safe place.");
    }

    @Command(name = "ls", aliases = "list", description = "Lists all API keys, including revoked ones.")
    static final class Ls extends ClientCommand implements Runnable {

        @Override
        public void run() {
            PenstockClient client = session.client();
            if (session.isJson()) {
                session.out().println(client.json("/v1/keys"));
                return;
            }
            TextTable table = new TextTable("key", "state", "origin", "created", "scopes").below("old secret for");
            for (KeyInfo key : client.keys()) {
                table.row(
                        key.id(),
                        key.state(),
                        key.origin(),
                        key.createdAt().replaceFirst("T.*", ""),
                        String.join(" ", key.scopes()),
                        remaining(key.previousValidFor()));
            }
            table.print(session.out());
        }

        private static String remaining(String duration) {
            return duration.isEmpty()
                    ? ""
                    : Quantities.age(Durations.parseMillis(duration, "previous_valid_for") / 1_000.0);
        }
    }

    @Command(name = "me", description = "Shows the id and the scopes of the API key that this command uses.")
    static final class Me extends ClientCommand implements Runnable {

        @Override
        public void run() {
            KeyInfo key = session.client().me();
            if (session.isJson()) {
                session.out().println(key);
            } else {
                session.out().println("id      " + key.id());
                session.out().println("scopes  " + String.join(" ", key.scopes()));
            }
        }
    }

    @Command(
            name = "create",
            description = "Creates an API key, and shows its secret once.",
            footer = {"", "Example: penstock keys create orders-app --scope 'consume:orders-*' --scope read:main"})
    static final class Create extends ClientCommand implements Runnable {

        @Parameters(
                paramLabel = "ID",
                arity = "0..1",
                description = "Id of the key: letters, digits, hyphens, underscores. Default: a random id.")
        private @Nullable String id;

        @Option(
                names = "--scope",
                paramLabel = "SCOPE",
                split = ",",
                required = true,
                description =
                        "admin, monitor, view, consume:GROUP, read:STREAM or send:QUEUE. * in a name stands for any characters."
                                + " May be repeated.")
        private List<String> scopes = List.of();

        @Mixin
        private final ClientEnvironment environment = new ClientEnvironment();

        @Override
        public void run() {
            issue(session, environment, () -> session.client().createKey(id, scopes));
        }
    }

    @Command(
            name = "rotate",
            description =
                    "Creates a new secret for an API key, and shows it once. The old secret stays valid for --overlap.",
            footer = {"", "Example: penstock keys rotate orders-app --overlap 1h"})
    static final class Rotate extends ClientCommand implements Runnable {

        @Parameters(paramLabel = "ID", description = "Of the key.")
        private String id = "";

        @Option(
                names = "--overlap",
                paramLabel = "DURATION",
                defaultValue = "12h",
                description =
                        "Time for which the old secret stays valid; 0 ends it at once. Default: ${DEFAULT-VALUE}.")
        private Duration overlap = Duration.ofHours(12);

        @Mixin
        private final ClientEnvironment environment = new ClientEnvironment();

        @Mixin
        private final ConfirmOption consent = new ConfirmOption();

        @Override
        public void run() {
            if (overlap.isZero()) {
                consent.ask(
                        "the secret of key '" + id + "' would be revoked at once, and programs that use it refused");
            }
            issue(session, environment, () -> session.client().rotateKey(id, overlap));
            if (overlap.isZero()) {
                session.err().println("the old secret of " + id + " is revoked");
            }
        }
    }

    @Command(name = "revoke", description = "Revokes an API key on all nodes. This cannot be undone.")
    static final class Revoke extends ClientCommand implements Runnable {

        @Parameters(paramLabel = "ID", description = "Of the key.")
        private String id = "";

        @Option(names = "--previous", description = "Revoke only the old secret after a rotation.")
        private boolean previous;

        @Mixin
        private final ConfirmOption consent = new ConfirmOption();

        @Override
        public void run() {
            consent.ask((previous ? "the old secret of key '" : "key '") + id
                    + "' would be revoked, and programs that use it refused");
            session.client().revokeKey(id, previous);
            session.err().println(previous ? "the old secret of " + id + " is revoked" : id + " is revoked");
        }
    }
}
