package dev.penstock.testkit;

import static org.awaitility.Awaitility.await;

import dev.penstock.client.ClientOptions;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.PenstockException;
import dev.penstock.client.Sources;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A cluster as a test sees it, wherever its nodes run: their addresses, an administrator's key, and one source on a Postgres that belongs to
 * the test. Nodes are numbered from 0. Thread-safe.
 */
public abstract class TestCluster {
    /** The name of the default source, and of its stream. */
    public static final String STREAM = "main";

    /** The role with which the nodes read their source. */
    public static final String ROLE = "penstock_sender";

    public static final String PASSWORD = "not-in-any-answer";
    public static final String PUBLICATION = "penstock";

    /** A line of the configuration with which a busy machine causes no election. A killed leader is still replaced at once. */
    public static final String LONG_TIMEOUTS =
            "timeouts: { election_min: 3s, election_max: 6s, step_down_wait: 6s, leader_wait: 30s }";

    /**
     * The waits of {@link #LONG_TIMEOUTS} as variables, for a node whose configuration the test does not write. With the defaults even a
     * single node steps down when its JVM has paused for 2 seconds, and a request that takes 5 seconds ends with {@code OUTCOME_UNKNOWN}.
     */
    public static final Map<String, String> LONG_WAITS =
            Map.of("PENSTOCK_TIMEOUTS__STEP_DOWN_WAIT", "6s", "PENSTOCK_TIMEOUTS__LEADER_WAIT", "30s");

    public static final String LOCAL_WEBHOOKS = "webhooks: { allowed_networks: [127.0.0.1] }";

    /** Only a failure takes this long. */
    public static final Duration TIMEOUT = Duration.ofMinutes(3);

    private static final Pattern LEADER = Pattern.compile("\"leader\":\"n(\\d)\"");

    private final HttpClient http = HttpClient.newHttpClient();
    private final Map<List<URI>, PenstockClient> clients = new ConcurrentHashMap<>();

    public abstract List<URI> urls();

    /** Returns the id and the secret of the key, with a dot between them. */
    public abstract String token();

    public abstract TestPostgres postgres();

    /** Returns the name of the test's source, and of its stream. */
    public final String stream() {
        return STREAM;
    }

    /** Returns a group on that stream. */
    public final GroupSpec group(String name) {
        return GroupSpec.named(name).on(STREAM);
    }

    public final String keyId() {
        return token().substring(0, token().indexOf('.'));
    }

    public final String secret() {
        return token().substring(token().indexOf('.') + 1);
    }

    /** Returns the URL with which the nodes read their source. */
    public final String sourceUrl() {
        return postgres().url(ROLE, TestPostgres.DATABASE);
    }

    public final URI uri(int node, String path) {
        return URI.create(urls().get(node) + path);
    }

    /** Returns a client of all nodes, which outlasts an election. */
    public final PenstockClient client() {
        return clientOf(urls());
    }

    public final PenstockClient client(int node) {
        return clientOf(List.of(urls().get(node)));
    }

    private PenstockClient clientOf(List<URI> nodes) {
        return clients.computeIfAbsent(
                nodes,
                urls -> new PenstockClient(
                        urls, token(), ClientOptions.defaults().withRetryFor(TIMEOUT)));
    }

    public final String get(int node, String path) throws IOException, InterruptedException {
        return send(node, "GET", path, "").body();
    }

    public final HttpResponse<String> send(int node, String method, String path, String body)
            throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(uri(node, path))
                .header("Authorization", "Bearer " + token())
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .timeout(TIMEOUT)
                .build();
        return http.send(request, HttpResponse.BodyHandlers.ofString());
    }

    /** Asks a node to make another one the leader, and returns the response with which the transfer has ended. */
    public final HttpResponse<String> transferLeader(int asked, int to) {
        return endOfChange(() -> send(asked, "POST", "/v1/cluster/transfer-leader", "{\"to\":\"n" + (to + 1) + "\"}"));
    }

    /** A change of members that takes long gets a 202, after which the same request waits for the same change. */
    public static HttpResponse<String> endOfChange(Callable<HttpResponse<String>> request) {
        return await("the end of a change of members")
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .until(request, response -> response.statusCode() != 202);
    }

    /** Waits until a node leads and reads a source. */
    public final int leader() {
        return await("a leader that reads its source")
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .until(() -> leaderWhoseReportHas("\"state\":\"streaming\""), OptionalInt::isPresent)
                .orElseThrow();
    }

    /** Waits until each node knows a leader. */
    final void awaitElection() {
        for (int node = 0; node < urls().size(); node++) {
            int asked = node;
            await("a leader")
                    .atMost(TIMEOUT)
                    .until(() -> LEADER.matcher(getIfUp(asked, "/v1/cluster")).find());
        }
    }

    /** Waits until each node says that it is ready. */
    public final void awaitReady() {
        for (int node = 0; node < urls().size(); node++) {
            int asked = node;
            await("the readiness of n" + (node + 1))
                    .atMost(TIMEOUT)
                    .pollDelay(Duration.ZERO)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> send(asked, "GET", "/health/ready", "").statusCode() == 200);
        }
    }

    /** Waits until a node says that it leads, whether or not it reads a source. */
    public final int electedLeader() {
        return await("a leader")
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .until(() -> leaderWhoseReportHas(""), OptionalInt::isPresent)
                .orElseThrow();
    }

    public final int follower() {
        return (leader() + 1) % urls().size();
    }

    /** Only a node's own word counts, because the others go on naming a leader that has just ended. */
    private OptionalInt leaderWhoseReportHas(String text) throws InterruptedException {
        for (int node = 0; node < urls().size(); node++) {
            String report = getIfUp(node, "/v1/cluster");
            Matcher leader = LEADER.matcher(report);
            if (report.contains(text) && leader.find() && Integer.parseInt(leader.group(1)) == node + 1) {
                return OptionalInt.of(node);
            }
        }
        return OptionalInt.empty();
    }

    private String getIfUp(int node, String path) throws InterruptedException {
        try {
            return get(node, path);
        } catch (IOException down) {
            return "";
        }
    }

    /** Returns the offset after the last event of the stream, at the node that has most. */
    public long logEnd() throws InterruptedException {
        return await("the end of " + stream())
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .until(this::knownEnd, OptionalLong::isPresent)
                .orElseThrow();
    }

    private OptionalLong knownEnd() throws InterruptedException {
        StringBuilder copies = new StringBuilder();
        for (int node = 0; node < urls().size(); node++) {
            copies.append(getIfUp(node, "/v1/streams/" + stream()));
        }
        return Pattern.compile("\"latest\":\"(\\d+)\"")
                .matcher(copies)
                .results()
                .mapToLong(end -> Long.parseLong(end.group(1)))
                .max();
    }

    public final void awaitLogEnd(long offset) {
        await("the end of " + stream())
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .until(this::logEnd, end -> end >= offset);
    }

    /** Adds the source, and waits until it captures changes. */
    public final void addSource() {
        client().sources()
                .add(new Sources.NewSource(
                        stream(), sourceUrl(), PASSWORD, null, stream(), PUBLICATION, List.of(), "number"));
        await("the source " + stream())
                .atMost(TIMEOUT)
                .until(
                        () -> client().sources().show(stream()),
                        source -> source.phase().equals("ready"));
    }

    /** Deletes a source with its stream and all that reads it. */
    public final void deleteSource(String name) {
        PenstockClient client = client();
        client.groups().stream()
                .filter(group -> group.stream().equals(name))
                .forEach(group -> client.deleteGroup(group.name()));
        client.documents().list().stream()
                .filter(documents -> documents.stream().equals(name))
                .forEach(documents -> client.documents().delete(documents.name()));
        client.timers().list().stream()
                .filter(timer -> timer.stream().equals(name))
                .forEach(timer -> client.timers().delete(timer.name()));
        if (client.sources().list().stream().anyMatch(source -> source.name().equals(name))) {
            removeSource(name);
        }
        // The request is refused while the groups are still being deleted.
        await("the deletion of the stream " + name)
                .atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(PenstockException.class)
                .until(() -> {
                    if (client.streams().stream().noneMatch(left -> left.name().equals(name))) {
                        return true;
                    }
                    client.deleteStream(name);
                    return false;
                });
    }

    /** A source that was removed stays in the list for as long as its stream exists. */
    private void removeSource(String name) {
        try {
            client().sources().remove(name, false);
        } catch (PenstockException e) {
            if (e.status() != 404) {
                throw e;
            }
        }
    }
}
