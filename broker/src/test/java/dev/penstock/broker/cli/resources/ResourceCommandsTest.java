package dev.penstock.broker.cli.resources;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.penstock.base.net.EventLoops;
import dev.penstock.base.tls.CertificateAuthority;
import dev.penstock.base.tls.CertificateAuthority.Issued;
import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.node.ApplyAtStart;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.broker.http.route.OwnRequests;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupParts;
import dev.penstock.storage.model.QueueConfig;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.TaggedFields;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class ResourceCommandsTest {

    private static final String SECRET = "the-first-secret-of-the-key";
    private static final String KEY = "keys: [{id: app, scopes: [%s], secret: {env: APP}}]";

    @TempDir
    Path home;

    private ResourceNode cluster;

    @BeforeEach
    void start() throws IOException {
        cluster = new ResourceNode(home);
        cluster.environment.put("APP", SECRET);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void shouldPlanWithoutWritingAndApplyOnlyOnce() throws IOException {
        String file = "groups: [{name: g, visibility_timeout: 2m}]";
        CliRun plan = cluster.with(file, "plan", "--detailed-exitcode");
        assertThat(plan.exitCode()).isEqualTo(7);
        assertThat(plan.out()).contains("+ create group g", "visibility_timeout: 120s");
        assertThat(cluster.node.groups.service.list()).isEmpty();

        cluster.apply(file);
        long index = cluster.node.stored.appliedIndex();

        assertThat(cluster.apply(file)).isEqualToIgnoringNewLines("No changes.");
        assertThat(cluster.node.stored.appliedIndex()).isEqualTo(index);
        assertThat(cluster.node.groups.state("g").config().visibilityMillis()).isEqualTo(120_000);
    }

    @Test
    void shouldLoseAPositionOnlyWhenTold() throws IOException {
        cluster.apply("groups: [{name: g, max_deliveries: 3}]");
        cluster.node.groups.insert(5);
        String unordered = "groups: [{name: other}, {name: g, ordering: none}]";

        assertThat(cluster.apply("groups: [{name: g}]")).contains("max_deliveries: 3 -> 0");
        assertThat(cluster.with(unordered, "apply", "--prune").exitCode()).isEqualTo(4);
        assertThat(cluster.status(
                        "POST",
                        "/v1/resources/apply",
                        TestNode.ADMIN,
                        "{\"resources\":{\"queues\":[{\"name\":\"g\"}]}}"))
                .isEqualTo(409);
        assertThat(cluster.with("groups: [{name: g, ordering: none, start: {offset: 99}}]", "apply", "--allow-replace")
                        .exitCode())
                .isEqualTo(2);
        assertThat(cluster.node.groups.service.list()).hasSize(1);
        assertThat(cluster.node.groups.unsettled("g")).isEqualTo(5);

        assertThat(cluster.apply(unordered, "--allow-replace")).contains("! replace group g", "loses its position");
        assertThat(cluster.node.groups.unsettled("g")).isZero();
    }

    @Test
    void shouldOrderWhatIsNewAndKeepWhatHasNoOrder() throws IOException {
        String file = """
                groups: [{name: g%1$s}]
                webhooks: [{name: hook, filter: {tables: ['*.*']}, url: 'https://example.com/'%1$s}]
                queues: [{name: jobs}]
                """;
        cluster.apply(file.formatted(", ordering: none"));

        assertThat(cluster.apply(file.formatted(""))).isEqualToIgnoringNewLines("No changes.");
        cluster.apply("groups: [{name: g, max_deliveries: 3}, {name: new}]");
        assertThat(List.of("g", "hook", "jobs", "new"))
                .map(name -> cluster.node.groups.state(name).config().ordering().name())
                .containsExactly("NONE", "NONE", "NONE", "KEY");

        cluster.apply("groups: [{name: g, key_columns: {public.orders: [id]}}]", "--allow-replace");
        assertThat(cluster.node.groups.state("g").config().ordering()).hasToString("KEY");
    }

    @Test
    void shouldLetGroupsHoldTheirEventsBeforeItLimitsTheStream() throws IOException {
        String out =
                cluster.apply("streams: [{name: main, retention: {time: 1s}}]\ngroups: [{name: g, retention: hold}]");

        assertThat(out).containsSubsequence("create group g", "update stream main", "limits are deleted");
    }

    @Test
    void shouldDeleteOnlyWithPruneAndNeverForAnEmptyFile() throws IOException {
        cluster.apply("groups: [{name: g}]");

        assertThat(cluster.apply("groups: []")).contains("group g is not in the file");
        assertThat(cluster.with("", "apply", "--prune").exitCode()).isEqualTo(2);
        assertThat(cluster.node.groups.service.list()).hasSize(1);

        cluster.apply("groups: []", "--prune");
        assertThat(cluster.node.groups.service.list()).isEmpty();
    }

    @Test
    void shouldReportAllMistakesWithTheirLinesAndApplyNothing() throws IOException {
        CliRun run = cluster.with("""
                groups:
                  - name: fine
                  - name: g
                    visibilty_timeout: 5s
                    stream: mian
                    filter:
                      tabels: [public.items]
                      actions: [insret]
                  - name: masked
                    transform: {mask: {audit.log: [lien]}}
                webhooks:
                  - name: fine
                    secret: hunter2
                sinks:
                  - {name: k, type: kafka, filter: {tables: ['*.*']}, brokers: ['127.0.0.1:1'], user: me}
                sources:
                  - {name: crm, url: 'postgresql://me:hunter2@127.0.0.1/crm'}
                keys:
                  - {id: a, scopes: [read], secret: {env: UNSET}}
                  - {id: b, scopes: [read], secret: {env: UNSET, optional: true}}
                qeues: []
                """, "apply");

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err())
                .doesNotContain("hunter2")
                .contains(
                        "has 13 problems",
                        ":4: groups[1].visibilty_timeout: unknown key; did you mean visibility_timeout?",
                        ":5: groups[1].stream:",
                        "did you mean main?",
                        ":7: groups[1].filter.tabels: unknown key; did you mean tables?",
                        ":8: groups[1].filter.actions:",
                        ":10: groups[2].transform:",
                        ":12: webhooks[0].name:",
                        ":12: webhooks[0].url: required",
                        ":13: webhooks[0].secret:",
                        ":15: sinks[0]: expected all of",
                        ":17: sources[0].password:",
                        ":19: keys[0].secret: the environment variable UNSET",
                        ":20: keys[1].secret: this secret must be supplied",
                        ":21: qeues:");
        assertThat(cluster.node.groups.service.list()).isEmpty();
    }

    @Test
    void shouldTakeTheSuppliedSecretOfAKeyAndShowItNowhere() throws IOException {
        String shown = cluster.apply(KEY.formatted("monitor"));
        assertThat(cluster.status("GET", "/v1/groups", "Bearer app." + SECRET, ""))
                .isEqualTo(403);

        cluster.environment.put("APP", SECRET + "-2");
        shown += cluster.apply(KEY.formatted("consume"), "--json")
                + cluster.run("export").out();

        assertThat(shown).doesNotContain(SECRET).contains("KEY_APP_SECRET");
        assertThat(cluster.status("GET", "/v1/groups", "Bearer app." + SECRET + "-2", ""))
                .isEqualTo(200);
        assertThat(cluster.status("GET", "/v1/groups", "Bearer app." + SECRET, ""))
                .isEqualTo(200);
    }

    @Test
    void shouldNotEndTheOverlapOfAKey() throws IOException {
        cluster.apply(KEY.formatted("monitor"));
        cluster.environment.put("APP", SECRET + "-2");
        cluster.apply(KEY.formatted("monitor"));

        cluster.apply(KEY.formatted("consume"));
        cluster.environment.put("APP", SECRET + "-3");

        assertThat(cluster.with(KEY.formatted("consume"), "plan").err()).contains("--previous");
        assertThat(cluster.status("GET", "/v1/groups", "Bearer app." + SECRET, ""))
                .isEqualTo(200);
    }

    @Test
    void shouldNotEndTheOverlapOfAWebhook() throws IOException {
        String file =
                "webhooks: [{name: h, filter: {tables: ['*.*']}, url: 'http://127.0.0.1:1/', secret: {env: HOOK}}]";
        for (String digit : List.of("1", "2", "1")) {
            cluster.environment.put("HOOK", "whsec_" + digit.repeat(32));
            cluster.apply(file);
        }
        cluster.environment.put("HOOK", "whsec_" + "3".repeat(32));

        assertThat(cluster.with(file, "plan").err()).containsIgnoringWhitespaces("was rotated already");
    }

    @Test
    void shouldNotBringBackTheSecretOfAKeyThatWasRotatedAway() throws IOException {
        String file = KEY.formatted("monitor");
        cluster.apply(file);

        for (String overlap : List.of("1h", "0")) {
            assertThat(cluster.run("keys", "rotate", "app", "--overlap", overlap, "--yes")
                            .exitCode())
                    .isZero();

            assertThat(cluster.with(file, "apply").err()).as(overlap).containsIgnoringWhitespaces("was rotated away");
        }

        assertThat(cluster.status("GET", "/v1/groups", "Bearer app." + SECRET, ""))
                .isEqualTo(401);
        cluster.assertUnchangedBy("keys: [{id: app, scopes: [monitor]}]");
    }

    @Test
    void shouldLetAFileReturnToItsFormerSecretOfAKeyOnlyDuringTheOverlap() throws IOException {
        for (String suffix : List.of("", "-2", "")) {
            cluster.environment.put("APP", SECRET + suffix);
            cluster.apply(KEY.formatted("monitor"));
        }
        assertThat(cluster.run("keys", "revoke", "app", "--previous", "--yes").exitCode())
                .isZero();

        cluster.environment.put("APP", SECRET + "-2");

        assertThat(cluster.with(KEY.formatted("monitor"), "apply").err())
                .containsIgnoringWhitespaces("was rotated away");
    }

    @Test
    void shouldNotBringBackASigningSecretThatWasRotatedAway() throws IOException {
        String file =
                "webhooks: [{name: h, url: 'http://127.0.0.1:1/hook', filter: {tables: [audit.log]}, secret: {env: HOOK}}]";
        cluster.environment.put("HOOK", "whsec_" + "1".repeat(32));
        cluster.apply(file);

        String rotation = "{\"secret\":\"whsec_" + "2".repeat(32) + "\"}";
        assertThat(cluster.status("PATCH", "/v1/sinks/h", TestNode.ADMIN, rotation))
                .isEqualTo(200);

        assertThat(cluster.with(file, "apply").err()).containsIgnoringWhitespaces("was rotated away");

        assertThat(cluster.with(file.replace("name: h", "name: h, ordering: none"), "apply", "--allow-replace")
                        .err())
                .containsIgnoringWhitespaces("was rotated away");
        assertThat(cluster.run("sinks", "update", "h", "--secret-env", "HOOK").exitCode())
                .isZero();
        cluster.assertUnchangedBy(file);
    }

    @Test
    void shouldLetAFileUndoOnlyItsOwnChangeOfAHeaderOrAPassword() throws IOException {
        String file = """
                webhooks: [{name: h, url: 'http://127.0.0.1:1/', filter: {tables: [audit.log]}, headers: {authorization: {env: APP}}}]
                sinks: [{name: s, type: meilisearch, mirror: true, filter: {tables: [audit.log]}, endpoint: 'http://127.0.0.1:1', api_key: {env: APP}}]
                """;
        for (String suffix : List.of("", "-2", "-3", "")) {
            cluster.environment.put("APP", SECRET + suffix);
            cluster.apply(file);
        }

        assertThat(cluster.status("PATCH", "/v1/sinks/h", TestNode.ADMIN, "{\"headers\":{\"authorization\":\"new\"}}"))
                .isEqualTo(200);
        assertThat(cluster.status("PATCH", "/v1/sinks/s", TestNode.ADMIN, "{\"api_key\":\"new\"}"))
                .isEqualTo(200);

        assertThat(cluster.with(file, "apply").err())
                .contains("'headers.authorization'", "'api_key'")
                .doesNotContain(SECRET);
        cluster.environment.put("APP", "new");
        cluster.assertUnchangedBy(file);
    }

    @Test
    void shouldExportAnOlderConsumerWithABodySoThatItsCopyGetsAllActions() throws IOException {
        TaggedFields body = TaggedFields.NONE.with(
                GroupConfig.TRANSFORM_TAG, "{\"body\":\"record\"}".getBytes(StandardCharsets.UTF_8));
        GroupConfig older = new GroupConfig.Builder().build().withSettings(body);
        cluster.groups
                .log
                .submit(List.of(new GroupCommand.CreateGroupWithParts(
                        new GroupCommand.CreateGroup("older", 1, new StartPosition.Latest(), older),
                        new TreeMap<>(),
                        GroupParts.NONE)))
                .join();

        String exported = cluster.run("export").out();

        cluster.assertUnchangedBy(exported);
        cluster.groups.service.delete("older").join();
        cluster.apply(exported);
        assertThat(cluster.groups.service.state("older").orElseThrow().config().filter())
                .isEqualTo(older.filter());
        cluster.assertUnchangedBy(exported);
    }

    @Test
    void shouldEndALiveStreamWhoseKeyLosesTheScope() throws IOException {
        cluster.apply(KEY.formatted("read"));
        try (RawClient client = cluster.node.connect()) {
            assertThat(client.call("GET", "/v1/streams/main?offset=now&live=ndjson", "Bearer app." + SECRET, "")
                            .status())
                    .isEqualTo(200);

            cluster.apply(KEY.formatted("monitor"));

            assertThat(client.rest()).isBlank();
        }
    }

    @Test
    void shouldNotPruneTheKeyOfTheRequest() throws IOException {
        cluster.apply(KEY.formatted("admin"));
        cluster.environment.put("PENSTOCK_TOKEN", "app." + SECRET);

        assertThat(cluster.with("keys: []", "apply", "--prune").err()).contains("would revoke the key 'app'");
    }

    @Test
    void shouldHideAUrlFromAReference() throws IOException {
        Files.writeString(home.resolve("url"), "http://127.0.0.1:1/hunter2\r\n");

        assertThat(cluster.apply("webhooks: [{name: h, filter: {tables: ['*.*']}, url: {file: url}}]"))
                .contains("url: (hidden)")
                .doesNotContain("hunter2");
    }

    @Test
    void shouldNeitherExportNorPlanThePathOrTheQueryOfAUrl() throws IOException {
        String file = """
                webhooks:
                  - {name: path, filter: {tables: ['*.*']}, url: 'http://127.0.0.1:1/T0/hunter2'}
                  - {name: query, filter: {tables: ['*.*']}, url: 'http://127.0.0.1:1?code=hunter2'}
                  - {name: plain, filter: {tables: ['*.*']}, url: 'http://127.0.0.1:2/'}
                sinks: [{name: index, filter: {tables: ['*.*']}, type: meilisearch, mirror: true, endpoint: 'http://127.0.0.1:1/hunter2'}]
                """;

        assertThat(cluster.apply(file)).doesNotContain("hunter2");
        String exported = cluster.run("export").out();

        assertThat(exported)
                .contains("WEBHOOK_PATH_URL", "WEBHOOK_QUERY_URL", "SINK_INDEX_ENDPOINT", "http://127.0.0.1:2/")
                .doesNotContain("hunter2");
        cluster.assertUnchangedBy(exported);
        cluster.assertUnchangedBy(file);
        assertThat(cluster.with(file.replace("hunter2", "hunter3").replace(":2/", ":2/hunter4"), "plan", "--json")
                        .out())
                .contains("update")
                .doesNotContain("hunter");
        assertThat(cluster.with(exported.replace("name: path", "name: new"), "plan")
                        .err())
                .contains("url", "must be supplied");
    }

    @Test
    void shouldExportWhatOtherRoutesHaveCreated() throws IOException {
        try (RawClient client = cluster.node.connect()) {
            client.call("POST", "/v1/groups", TestNode.ADMIN, """
                    {"name":"007","start":{"offset":0},"filter":{"tables":["b.b","a.a","b.b"]}}""");
            client.call("POST", "/v1/keys", TestNode.ADMIN, "{\"id\":\"null\",\"scopes\":[\"send\",\"read:*\"]}");
            client.sqs("CreateQueue", TestNode.ADMIN, """
                    {"QueueName":"jobs.fifo","Attributes":{"DelaySeconds":"7","DeduplicationScope":"messageGroup"},"tags":{"<<":"","~":"1"}}""");
        }

        String exported = cluster.run("export").out();

        assertThat(exported).contains("\"007\"", "\"null\"", "delay: 7s", "DeduplicationScope: messageGroup");
        cluster.assertUnchangedBy(exported);
    }

    @Test
    void shouldRefuseAKeyOfKmsUnlessTheQueueHasIt() throws IOException {
        String queue = "queues: [{name: jobs, delay: 3s, attributes: {KmsMasterKeyId: k}}]";
        assertThat(cluster.with(queue, "apply").err()).contains("cannot encrypt a queue");
        cluster.apply("queues: [{name: jobs}]");
        GroupParts key = GroupParts.ofAttributes(Map.of("KmsMasterKeyId", "k"));
        cluster.groups
                .service
                .update("jobs", new GroupChange.Builder().build(), stored -> key)
                .join();

        cluster.apply(queue);

        cluster.assertUnchangedBy(queue);
    }

    @Test
    void shouldReadFlagsInAnyCaseAndLeaveTextsAsTheyAre() throws IOException {
        cluster.apply("groups: [{name: True, backfill: FALSE, transform: {format: row, allow_unknown: True}}]");

        assertThat(cluster.run("export").out()).contains("name: \"True\"", "allow_unknown: true");
    }

    @Test
    void shouldTakeTheRuleForTheContextAsAFlagOrAList() throws IOException {
        cluster.apply("groups: [{name: a, transform: {context: False}}, {name: b, transform: {context: [job]}}]");

        String exported = cluster.run("export").out();

        assertThat(exported).contains("context: false", "- job");
        cluster.assertUnchangedBy(exported);
    }

    @Test
    void shouldReadAFileAsWindowsSavesIt() throws IOException {
        String file =
                "groups:\n  - name: g\n    filter:\n      where: |\n        record.a == 'Zo\u00eb'\n        or record.b == 1\n";
        cluster.apply(file);

        for (String charset : List.of("UTF-8", "UTF-16LE", "UTF-16BE")) {
            Files.writeString(cluster.file, "\ufeff" + file.replace("\n", "\r\n"), Charset.forName(charset));
            assertThat(cluster.run("plan", "-f", cluster.file.toString()).out())
                    .isEqualToIgnoringNewLines("No changes.");
        }
    }

    @Test
    void shouldReadAClientCertificateWithAnyLineEnds() throws IOException {
        Issued issued = CertificateAuthority.create("own", Instant.now()).issue("orders", Instant.now());
        String pem = issued.key() + issued.certificate();
        Path pemFile = Files.writeString(home.resolve("my client.pem"), pem);
        String file =
                "webhooks: [{name: h, filter: {tables: ['*.*']}, url: 'https://127.0.0.1:1/', client_certificate: {file: my client.pem}}]";

        assertThat(cluster.apply(file)).contains("client_certificate: (hidden)");

        cluster.assertUnchangedBy(cluster.run("export").out());
        Files.writeString(pemFile, pem.replace("\n", "\r\n"));
        cluster.assertUnchangedBy(file);
        cluster.apply("webhooks: [{name: h, filter: {tables: ['*.*']}, url: 'https://127.0.0.1:1/'}]");
        assertThat(cluster.run("export").out()).doesNotContain("client_certificate");
    }

    @Test
    void shouldReportAnInvalidNameOfASourceOnce() throws IOException {
        assertThat(cluster.with("sources: [{name: my shop, url: 'postgresql://me@127.0.0.1/shop'}]", "plan")
                        .err())
                .contains("has 1 problem;", "sources[0].name:");
    }

    @Test
    @Tag("slow")
    void shouldPlanAsManyGroupsAsAClusterMayHave() throws IOException {
        String file = IntStream.range(0, 10_000)
                .mapToObj(i -> "  - {name: g%d, tags: {a: %2$s, b: %2$s}}\n".formatted(i, "x".repeat(150)))
                .collect(Collectors.joining("", "groups:\n", ""));

        CliRun plan = cluster.with(file, "plan");

        assertThat(plan.out().lines()).as(plan.err()).last().isEqualTo("10000 changes planned.");
    }

    @Test
    void shouldNameTheLimitsOfAFile() throws IOException {
        assertThat(cluster.with("#".repeat((8 << 20) + 1), "plan").err()).contains("at most 8388608 bytes");
        assertThat(cluster.with("groups:\n" + "- 1\n".repeat(250_000), "plan").err())
                .contains("more than 250000 values");
        assertThat(cluster.with("groups:\n" + "- 1\n".repeat(20_001), "plan").err())
                .contains("has 1 problem;", "at most 20000 resources");
    }

    @Test
    void shouldGiveOnlyANewQueueNoRetention() throws IOException {
        cluster.apply("queues: [{name: old, message_retention: 4d}, {name: short, message_retention: 1d}]");

        cluster.apply("queues: [{name: old}, {name: short}, {name: new}]");

        assertThat(Stream.of("old", "short", "new"))
                .extracting(name -> cluster.node
                        .groups
                        .state(name)
                        .config()
                        .queue()
                        .orElseThrow()
                        .retentionMillis())
                .containsExactly(TimeUnit.DAYS.toMillis(4), QueueConfig.NO_RETENTION, QueueConfig.NO_RETENTION);
    }

    /** The next attempt may succeed without saying, for example, that a backfill was not started. */
    @Test
    void shouldLogWhyTheFirstAttemptAtAStartFailed() throws IOException {
        cluster.apply("queues: [{name: taken}]");
        ResourceFile file = ResourceFile.read(Files.writeString(cluster.file, "groups: [{name: taken}]"), Map.of());
        Logger logger = (Logger) LoggerFactory.getLogger(ApplyAtStart.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        try (EventLoops loops = new EventLoops(1)) {
            new ApplyAtStart(file, new OwnRequests(cluster.node.router, loops)::post)
                    .run(
                            () -> 0,
                            nanos -> cluster.node.groups.service.delete("taken").join());
        } finally {
            logger.detachAppender(log);
        }

        assertThat(log.list).anyMatch(entry -> entry.getFormattedMessage().endsWith("'allow_replace': taken"));
    }

    @Test
    void shouldRefuseAliasesThatExpandWithoutBounds() throws IOException {
        String file = "a0: &a0 [" + "x".repeat(10_000) + "]\n"
                + IntStream.range(0, 12)
                        .mapToObj(i -> "a%d: &a%d [%s]\n".formatted(i + 1, i + 1, ("*a" + i + " ,").repeat(9)))
                        .collect(Collectors.joining());

        assertThat(cluster.with(file, "plan").err()).contains("its aliases expand to more than");
    }

    @Test
    void shouldRepeatAtAStartUntilTheFileFitsOrTheTimeIsOver() throws IOException {
        cluster.apply("queues: [{name: g}]");
        ResourceFile file = ResourceFile.read(Files.writeString(cluster.file, "groups: [{name: g}]"), Map.of());
        AtomicLong now = new AtomicLong();
        try (EventLoops loops = new EventLoops(1)) {
            ApplyAtStart start = new ApplyAtStart(file, new OwnRequests(cluster.node.router, loops)::post);

            assertThat(start.run(now::get, nanos -> now.addAndGet(TimeUnit.MINUTES.toNanos(6))))
                    .isFalse();
            assertThat(cluster.node.groups.state("g").config().queue()).isPresent();

            assertThat(start.run(
                            now::get,
                            nanos -> cluster.node.groups.service.delete("g").join()))
                    .isTrue();
            assertThat(cluster.node.groups.state("g").config().queue()).isEmpty();
        }
    }

    @Test
    void shouldAcceptTheExampleOfTheManual() throws IOException {
        String example =
                Files.readString(Path.of("../docs/production/resources.md")).split("```(yaml)?\n", -1)[2];
        Pattern.compile("env: (\\w+)")
                .matcher(example)
                .results()
                .forEach(found -> cluster.environment.put(found.group(1), "whsec_" + "A".repeat(32)));

        CliRun plan = cluster.with(example, "plan");

        assertThat(plan.out()).as(plan.err()).contains("7 changes planned.");
    }

    @Test
    void shouldReplaceVariablesInsideTextsAndShowNoValue() throws IOException {
        String file = """
                keys: [{id: app, scopes: [monitor], secret: '${APP}'}]
                groups:
                  - name: g
                    tags: {a: '$${APP}'}
                    filter: {where: "record.region == '${REGION:-eu}'"}
                    transform: {exclude: {'${SCHEMA:-shop}.users': [password]}}
                webhooks:
                  - name: w
                    url: http://127.0.0.1:${PORT:-%d}/
                    filter: {tables: ['*.*']}
                    path: '"/" + lower("$${PLAIN}")'
                    headers:
                      authorization: Bearer ${TOKEN}
                """.formatted(cluster.node.uri().getPort());
        assertThat(cluster.with(file, "apply").err()).contains("TOKEN");
        cluster.environment.putAll(Map.of("TOKEN", "s3$1${APP}", "WHOLE", "Bearer s3$1${APP}"));

        assertThat(cluster.apply(file)).doesNotContain("s3$", SECRET);

        CliRun same = cluster.with(file.replace("Bearer ${TOKEN}", "{env: WHOLE}"), "plan");
        assertThat(same.out()).contains("No changes.");
        String exported = cluster.run("export").out();
        assertThat(exported).contains("$${APP}", "eu", "shop.users").doesNotContain("REGION", "SCHEMA");
        assertThat(cluster.apply(exported)).contains("No changes.");
    }
}
