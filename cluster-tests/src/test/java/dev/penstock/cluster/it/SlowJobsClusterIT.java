package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.client.GroupSpec;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Unmodified consumers of SQS with their own defaults read a default group, and each of their jobs outlasts its visibility timeout. */
@Tag("slow")
@OnSharedCluster(value = SampleTables.class, perTest = true)
class SlowJobsClusterIT {

    /** The name in the manual. */
    private static final String GROUP = "my-service";

    private static final Duration LEASE = Duration.ofSeconds(2);
    private static final String JOB_SECONDS = "3";
    private static final Pattern JOB = Pattern.compile("job (\\w+)");

    private static final String SQS_CONSUMER = """
            import {setTimeout} from 'node:timers/promises';
            import {SQS} from '@aws-sdk/client-sqs';
            import {Consumer} from 'sqs-consumer';

            const [QueueName, seconds] = process.argv.slice(1);
            const {QueueUrl} = await new SQS().getQueueUrl({QueueName});
            const consumer = Consumer.create({
                queueUrl: QueueUrl,
                handleMessage: async (message) => {
                    await setTimeout(seconds * 1000);
                    console.log(message.Body);
                    return message;
                },
            });
            consumer.on('error', (error) => {
                throw error;
            });
            consumer.start();
            """;

    private final InProcessCluster cluster;

    SlowJobsClusterIT(InProcessCluster cluster) {
        this.cluster = cluster;
    }

    @BeforeEach
    void createGroup() throws Exception {
        cluster.addSource();
        cluster.client()
                .createGroup(GroupSpec.named(GROUP)
                        .on(cluster.stream())
                        .ofTables(List.of("public.orders"))
                        .visibleAfter(LEASE));
    }

    @Test
    void shouldDoEachJobOnceWithTheManualsLoopForBoto3(@TempDir Path directory) throws Exception {
        Assumptions.assumeTrue(
                Application.start(directory, Map.of(), "sh", "-c", "python3 -c 'import boto3'")
                                .process()
                                .waitFor()
                        == 0,
                "Python needs boto3 (apt-get install python3-boto3)");
        String loop = FirstConsumerClusterIT.code("python");
        assertThat(loop).contains("  # your work");
        String program = "import time\n" + loop.replace("  # your work", "; time.sleep(" + JOB_SECONDS + ")");

        assertThat(jobsOf(directory, "python3", "-c", program))
                .containsExactlyInAnyOrder("first", "other", "second")
                .containsSubsequence("first", "second");
    }

    @Test
    void shouldDoEachJobOnceWithSqsConsumer() throws Exception {
        NpmProject.missing().ifPresent(reason -> Assumptions.abort(reason));
        NpmProject.SQS_CLIENTS.install();

        assertThat(jobsOf(
                        NpmProject.SQS_CLIENTS.directory(),
                        "node",
                        "--input-type=module",
                        "-e",
                        SQS_CONSUMER,
                        GROUP,
                        JOB_SECONDS))
                .containsExactlyInAnyOrder("first", "other", "second")
                .containsSubsequence("first", "second");
    }

    /** Spring polls while its jobs run, so it receives its own messages again, as from AWS. Each of its deletes has an old handle. */
    @Test
    void shouldEndEachJobInOrderWithSpringCloudAws(@TempDir Path directory) throws Exception {
        List<String> jobs = jobsOf(
                directory,
                Application.JAVA,
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                SlowSpringJobs.class.getName(),
                GROUP,
                JOB_SECONDS);

        assertThat(jobs).containsOnly("first", "other", "second");
        assertThat(jobs.lastIndexOf("first")).isLessThan(jobs.indexOf("second"));
    }

    /** Runs the program until the group has nothing left, and returns what it has printed. The first and the second job are of one row. */
    private List<String> jobsOf(Path directory, String... command) throws Exception {
        long end = cluster.logEnd() + 3;
        cluster.postgres()
                .execute(
                        "insert into orders (status, note) values ('changes', 'job first'), ('stays', 'job other')",
                        "update orders set note = 'job second' where status = 'changes'");
        cluster.awaitLogEnd(end);
        Map<String, String> variables = Application.variables(cluster, "consume");
        variables.put("AWS_REGION", "us-east-1");
        variables.put("AWS_DEFAULT_REGION", "us-east-1");
        try (Application program = Application.start(directory, variables, command)) {
            program.runUntil(() -> Long.parseLong(cluster.client().group(GROUP).floor()) >= end);
            // The old values of an update follow its record.
            return program.printed()
                    .lines()
                    .flatMap(line -> JOB.matcher(line).results().limit(1))
                    .map(job -> job.group(1))
                    .toList();
        }
    }
}
