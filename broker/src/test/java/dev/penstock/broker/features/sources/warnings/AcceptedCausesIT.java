package dev.penstock.broker.features.sources.warnings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.client.PenstockClient;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Accepting one cause accepts no other, and the command that a refusal gives can be pasted. */
@Tag("slow")
@OnSharedCluster
class AcceptedCausesIT {

    private static final String PAID = "record.status == 'paid'";

    private static TestCluster cluster;
    private static PenstockClient client;
    private static CliEnvironment cli;
    private static Path home;

    @BeforeAll
    static void start(TestCluster shared, @TempDir Path directory) {
        cluster = shared;
        client = cluster.client();
        home = directory;
        cli = new CliEnvironment(
                Map.of(
                        "PENSTOCK_URL",
                        cluster.urls().get(cluster.follower()).toString(),
                        "PENSTOCK_TOKEN",
                        cluster.token()),
                home,
                Optional::empty,
                () -> {});
    }

    private static void table(String name, String columns) throws SQLException {
        cluster.postgres()
                .execute(
                        "create table " + name + " (id int primary key, " + columns + ")",
                        "alter table " + name + " owner to " + TestCluster.ROLE,
                        "alter publication penstock add table " + name);
    }

    /** Takes a command as a shell does, with double quotes only. */
    private static CliRun run(String command) {
        return CliRun.of(
                cli,
                Pattern.compile("\"([^\"]*)\"|\\S+")
                        .matcher(command)
                        .results()
                        .map(word -> Objects.requireNonNullElse(word.group(1), word.group()))
                        .toArray(String[]::new));
    }

    private static String done(String command) {
        CliRun run = run(command);
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out() + run.err();
    }

    private static String refused(String command) {
        CliRun run = run(command);
        assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(2);
        return run.err();
    }

    private static String command(String text) {
        return Pattern.compile("`penstock ([^`]+)`")
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private static String alert(String group) {
        return client.alerts().list().stream()
                .filter(alert -> alert.code().equals("risk_not_accepted")
                        && alert.subject().equals(group))
                .map(alert -> alert.summary() + " " + alert.fix())
                .collect(Collectors.joining());
    }

    private static String awaitAlert(String group) {
        return await().atMost(TestCluster.TIMEOUT).until(() -> alert(group), text -> !text.isEmpty());
    }

    private static String apply(String group) throws IOException {
        return "apply -f "
                + Files.writeString(Files.createTempFile(home, "resources", ".yaml"), "groups: [" + group + "]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            a | groups create a --table public.a --where "record.status == 'paid'"                 | --action insert,update
            b | groups create b --table public.b --where "record.status == 'paid'" --backfill      | --action insert,update,read
            c | streams token main --table public.c --where "record.status == 'paid'"              | --action insert,update
            d | groups create d --table public.d --action insert --where "record.stauts == 'paid'" | --where "record.status == 'paid'"
            e | groups create e --table public.E                                                   | --table public.e
            f | groups create f --table public.f --where has(changes.status)                       | --table public.f main
            """)
    void shouldBeginWithACommandThatWorks(String table, String first, String end) throws Exception {
        table(table, "status text");
        done("groups create of_" + table + " --table public." + table);

        String advised = command(refused(first).lines().findFirst().orElseThrow());

        assertThat(advised).endsWith(end);
        done(advised);
    }

    @Test
    void shouldRefuseANewCauseAtAChange() throws Exception {
        table("sales", "status text");
        done("groups create paid --table public.sales --accept missing_old_values --where \"" + PAID + "\"");
        String update = "groups update paid --yes --where \"" + PAID;

        assertThat(refused(update + " and has(changes.status)\"")).doesNotContain("--accept");
        refused(update + " and has(changes.status)\" --accept missing_old_values");
        done(update + " and record.id > 1\"");
        assertThat(refused(update + " or has(changes.status)\"")).contains("--accept missing_old_values");
        done(update + " or has(changes.status)\" --accept missing_old_values");
    }

    @Test
    void shouldRaiseTheAlertOnlyForTheCauseThatAMigrationBrings() throws Exception {
        table("one", "status text");
        table("two", "status text");
        cluster.postgres().execute("alter table two replica identity full");
        String rest = " --accept missing_old_values --where \"" + PAID + "\"";
        done("groups create of_one --table public.one" + rest);
        done("groups create of_both --table public.one --table public.two" + rest);

        cluster.postgres().execute("alter table one rename to uno", "alter table two replica identity default");

        String alert = awaitAlert("of_both");
        assertThat(alert("of_one")).isEmpty();
        done("groups update of_both --yes --where \"record.status == 'sent'\"");
        assertThat(alert("of_both")).isEqualTo(alert);
        done(command(alert.substring(alert.indexOf("To accept"))));
        await().atMost(TestCluster.TIMEOUT).until(() -> alert("of_both").isEmpty());
    }

    @Test
    void shouldTakeARelativeTimeWhileTheSourceIsPaused() {
        client.sources().pause("main");
        try {
            await().atMost(TestCluster.TIMEOUT)
                    .until(() -> done("events --time -1h").contains("by the clock of the node"));
        } finally {
            client.sources().resume("main");
            // This waits until the source is read again.
            cluster.leader();
        }
    }

    @Test
    void shouldLetAFileWaitForItsMigrationAndNeverHideAMissingLabel() throws Exception {
        cluster.postgres().execute("create type stage as enum ('open')");
        table("deals", "stage stage");
        String group = "{name: won, %s filter: {tables: [public.deals], actions: [insert], where: \"%s\"}}";
        String accept = "accept: [missed_events, unknown_names],";
        String won = "record.stage == 'won'";

        assertThat(refused("groups create won --table public.deals --action insert --accept missed_events --where \""
                        + won + "\""))
                .doesNotContain("--accept");
        assertThat(refused(apply(group.formatted("", won)))).contains("add unknown_names to its 'accept' in the file");
        done(apply(group.formatted(accept, won)));
        assertThat(awaitAlert("won")).doesNotContain("--accept");
        cluster.postgres().execute("alter type stage add value 'won'");
        await().atMost(TestCluster.TIMEOUT).until(() -> alert("won").isEmpty());

        cluster.postgres().execute("alter type stage rename value 'won' to 'closed'");
        awaitAlert("won");

        String later = apply(group.formatted(accept, "record.stage == 'closed' and record.big"));
        assertThat(refused(later)).contains("once with --accept unknown_names");
        done(later + " --accept unknown_names");
        done(later.replace("apply", "plan --detailed-exitcode"));
    }

    @Test
    void shouldNotLetTheWordInAFileCoverANewCause() throws Exception {
        table("early", "status text");
        table("late", "status text");
        String group = "{name: filed, accept: [missing_old_values], filter: {tables: [%s], where: \"" + PAID + "\"}}";
        done(apply(group.formatted("public.early")));
        String both = apply(group.formatted("public.early, public.late"));

        assertThat(refused(both)).contains("once with --accept missing_old_values");
        done(both + " --accept missing_old_values");

        done(both.replace("apply", "plan --detailed-exitcode"));
        assertThat(alert("filed")).isEmpty();
    }

    @Test
    void shouldNotRefuseWhatHarmsNobody() throws Exception {
        table("cards", "status text");

        assertThat(done("groups create carts --table public.carts")).contains("did you mean public.cards?");
        done("groups create newest --table public.cards --mode rows");
    }
}
