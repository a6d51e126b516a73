package dev.penstock.client;

import static dev.penstock.client.Requests.await;
import static dev.penstock.client.Requests.derived;
import static dev.penstock.client.Requests.encoded;
import static dev.penstock.client.Requests.groupPath;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Client of a cluster. Thread-safe: create one and keep it. Give it the URLs of all nodes: if a node is unreachable or
 * has no leader, the client sends the request to another one. Requests about groups go to the leader, which is faster.
 *
 * <p>Each method throws {@link PenstockException} if the request was refused, or if there was no response: then it may
 * have been applied. Asynchronous methods complete exceptionally with it; cancelling their future ends the request.
 */
public final class PenstockClient {

    private final Transport transport;
    private final Requests requests;
    private final StreamRequests streams;

    /** @param token {@code <key id>.<secret>} */
    public PenstockClient(URI url, String token) {
        this(List.of(url), token, ClientOptions.defaults());
    }

    public PenstockClient(List<URI> urls, String token, ClientOptions options) {
        this.transport = new Transport(urls, token, options);
        this.requests = new Requests(transport);
        this.streams = new StreamRequests(requests);
    }

    /** Client with the URLs in PENSTOCK_URL and the key in PENSTOCK_TOKEN. If PENSTOCK_CA_FILE is set, it trusts the certificates in that file. */
    public static PenstockClient fromEnvironment() {
        return fromEnvironment(System.getenv());
    }

    /** Takes the same variables from a map. */
    public static PenstockClient fromEnvironment(Map<String, String> environment) {
        ClientVariables variables = new ClientVariables(environment);
        List<URI> urls = variables.urls();
        ClientOptions options = variables.options();
        return new PenstockClient(urls, variables.token(), options);
    }

    // ---- Groups

    /** Creates a group. Returns an existing one with the same settings; refused with 409 if the settings differ. */
    public GroupInfo createGroup(GroupSpec spec) {
        return requests.call("POST", "/v1/groups", Json.write(spec.toJson()), true, GroupInfo.class);
    }

    public List<GroupInfo> groups() {
        return requests.list("/v1/groups", "groups", GroupInfo.class);
    }

    public GroupPage groups(GroupPage.Query query) {
        return requests.get(query.path(), GroupPage.class);
    }

    /** Returns the rates of the last minute to hour: of one group, or with null of the whole cluster. */
    public Stats stats(Duration range, @Nullable String group) {
        return requests.get(
                "/v1/stats?range=" + range.toSeconds() + "s" + (group == null ? "" : "&group=" + encoded(group)),
                Stats.class);
    }

    public GroupInfo group(String group) {
        return await(groupAsync(group));
    }

    CompletableFuture<GroupInfo> groupAsync(String group) {
        return derived(
                requests.send(Transport.Call.watched("GET", groupPath(group, ""), null)), Answers.of(GroupInfo.class));
    }

    /**
     * Lists the unacknowledged messages of a group, its dead letters or its blocked keys, without leasing anything.
     *
     * @param state {@code in_flight}, {@code delayed}, {@code ready}, {@code dying}, {@code parked} or {@code dead};
     *     null = all unacknowledged messages
     * @param offset first offset, such as {@link GroupMessages#next} of the previous page; null = the lowest
     * @param limit 1 to 1,000
     * @param events true to include the events
     */
    public GroupMessages messages(
            String group, @Nullable String state, @Nullable String offset, int limit, boolean events) {
        StringBuilder path = new StringBuilder(groupPath(group, "/messages?limit=")).append(limit);
        if (state != null) {
            path.append("&state=").append(encoded(state));
        }
        if (offset != null) {
            path.append("&offset=").append(encoded(offset));
        }
        if (events) {
            path.append("&events=true");
        }
        return requests.get(path.toString(), GroupMessages.class);
    }

    /** Dead letters of the group. */
    public DeadLetters deadLetters(String group) {
        return new DeadLetters(requests, groupPath(group, ""));
    }

    /** Changes the settings in the update. Can be repeated. */
    public GroupInfo updateGroup(String group, GroupUpdate update) {
        return requests.call("PATCH", groupPath(group, ""), Json.write(update.toJson()), true, GroupInfo.class);
    }

    /** Delivers nothing until {@link #resumeGroup}. Messages in flight stay leased, and can be acknowledged. */
    public GroupInfo pauseGroup(String group) {
        return requests.call("POST", groupPath(group, "/pause"), Json.EMPTY_OBJECT, true, GroupInfo.class);
    }

    public GroupInfo resumeGroup(String group) {
        return requests.call("POST", groupPath(group, "/resume"), Json.EMPTY_OBJECT, true, GroupInfo.class);
    }

    /**
     * Ends the delays of the messages that wait after a failed delivery, and returns their number.
     *
     * @param offset of the only message to retry; empty for all
     */
    public long retryNow(String group, OptionalLong offset) {
        return Retried.request(requests, groupPath(group, "/retry-now"), offset);
    }

    /**
     * Returns when a group, a webhook or a sink has finished everything that was committed before this call. It throws with the code {@code
     * WAIT_TIMEOUT} when the time is over, and with {@code WAIT_FAILED} if one of the events is a dead letter.
     */
    public Waited waitFor(String group, Duration timeout) {
        return waitFor(group, timeout, null);
    }

    /** @param lsn for a source on a standby: {@code pg_current_wal_lsn()} of the primary after your commit */
    public Waited waitFor(String group, Duration timeout, @Nullable String lsn) {
        return new GroupWait(transport, group, lsn).run(timeout);
    }

    public void deleteGroup(String group) {
        requests.delete(groupPath(group, ""));
    }

    /** Leases messages. If the response is lost, the client repeats the request and gets the same messages. */
    public Received receive(String group, ReceiveOptions options) {
        return await(receiveAsync(group, options));
    }

    public CompletableFuture<Received> receiveAsync(String group, ReceiveOptions options) {
        return receiveAsync(group, ReceiveAttempt.of(options), options.waitTime());
    }

    CompletableFuture<Received> receiveAsync(String group, ReceiveAttempt attempt, Duration wait) {
        return derived(
                requests.send(Transport.Call.receive(groupPath(group, "/receive"), attempt, wait)),
                attempt.isOfSocket() ? Answers::streamed : Answers::received);
    }

    /** Acknowledges messages. Can be repeated. */
    public Settled ack(String group, List<String> receipts) {
        return await(ackAsync(group, receipts));
    }

    public CompletableFuture<Settled> ackAsync(String group, List<String> receipts) {
        return settle(group, "/ack", Map.of("receipts", receipts));
    }

    /** Releases messages that have failed, which are delivered again after the delay. */
    public Settled nack(String group, List<String> receipts, Duration delay) {
        return await(nackAsync(group, receipts, delay));
    }

    public CompletableFuture<Settled> nackAsync(String group, List<String> receipts, Duration delay) {
        return settle(group, "/nack", Map.of("receipts", receipts, "delay", Json.duration(delay)));
    }

    /** @param error why the work has failed; the first 1,024 bytes become the last error of each message */
    public Settled nack(String group, List<String> receipts, Duration delay, String error) {
        return await(nackAsync(group, receipts, delay, error));
    }

    public CompletableFuture<Settled> nackAsync(String group, List<String> receipts, Duration delay, String error) {
        return settle(group, "/nack", Map.of("receipts", receipts, "delay", Json.duration(delay), "error", error));
    }

    CompletableFuture<Settled> failAsync(String group, List<String> receipts, FailedDelivery failure) {
        return settle(group, failure.request().path, failure.body(receipts));
    }

    /** Releases messages that were not handled, so that their deliveries do not count. */
    public Settled release(String group, List<String> receipts) {
        return await(releaseAsync(group, receipts));
    }

    public CompletableFuture<Settled> releaseAsync(String group, List<String> receipts) {
        return settle(group, "/release", Map.of("receipts", receipts));
    }

    /** Removes an unacknowledged message without a receipt. The client does not repeat this request. */
    public void discard(String group, String offset) {
        await(requests.send(
                "POST", groupPath(group, "/discard"), Json.write(Map.of("offset", offset)), Duration.ZERO, false));
    }

    /** Extends leases: they end this time after the server applies the request. */
    public Settled extend(String group, List<String> receipts, Duration visibilityTimeout) {
        return await(extendAsync(group, receipts, visibilityTimeout));
    }

    public CompletableFuture<Settled> extendAsync(String group, List<String> receipts, Duration visibilityTimeout) {
        return settle(
                group, "/extend", Map.of("receipts", receipts, "visibility_timeout", Json.duration(visibilityTimeout)));
    }

    /**
     * Moves the group to a position. Its receipts become invalid. The client does not repeat this request: after {@link
     * PenstockException#NO_ANSWER} check the position of the group.
     */
    public Sought seek(String group, StartAt to, boolean dryRun) {
        return seek(group, Seek.to(to), dryRun);
    }

    public Sought seek(String group, Seek seek, boolean dryRun) {
        return seek.run(requests, group, dryRun);
    }

    /** Replays of a group or a webhook, which repeat a range and do not move it. */
    public Replays replays(String group) {
        return new Replays(requests, group);
    }

    /** Discards of many messages of a group or a webhook, by a filter and a range. */
    public Discards discards(String group) {
        return new Discards(requests, group);
    }

    /** Sources of the cluster, and their backfills. */
    public Sources sources() {
        return new Sources(requests);
    }

    /** Webhooks of the cluster. */
    public Webhooks webhooks() {
        return new Webhooks(requests);
    }

    /** Sinks of the cluster. */
    public Sinks sinks() {
        return new Sinks(requests);
    }

    /**
     * Creates a consumer for the messages of a group. {@link GroupConsumer#run} handles them until another thread stops
     * it.
     *
     * @param handler called for each message, which is acknowledged when it returns, and delivered again if it throws
     */
    public GroupConsumer consumer(String group, MessageHandler handler, ConsumeOptions options) {
        return new GroupConsumer(
                this,
                repeater -> transport.connect(groupPath(group, "/receive"), repeater),
                group,
                handler,
                options,
                System::nanoTime);
    }

    // ---- Streams

    /**
     * Follows a stream, and connects again when a connection ends. To continue after a restart, save the {@code offset}
     * of the last event, and pass it as {@code from}.
     */
    public EventStream follow(String stream, FollowOptions options) {
        return new EventStream(transport, stream, options);
    }

    /** Searches of the stream's events, and the histories of its rows. */
    public EventSearch search(String stream) {
        return new EventSearch(requests, stream);
    }

    public List<StreamInfo> streams() {
        return requests.list("/v1/streams", "streams", StreamInfo.class);
    }

    public StreamInfo stream(String stream) {
        return requests.get("/v1/streams/" + encoded(stream), StreamInfo.class);
    }

    /**
     * Replaces the whole retention of a stream, its disk share included. Can be repeated.
     *
     * @param time time for which events are kept; null = no limit
     * @param bytes size of the kept events; null = no limit
     * @param holdBytes size up to which events are kept for groups that hold the log; null = the server's default
     */
    public StreamInfo retain(String stream, @Nullable Duration time, @Nullable Long bytes, @Nullable Long holdBytes) {
        return retain(stream, time, bytes, holdBytes, null);
    }

    /** The same with a disk share: the percent of the smallest disk from which on acknowledged events are deleted. */
    public StreamInfo retain(
            String stream,
            @Nullable Duration time,
            @Nullable Long bytes,
            @Nullable Long holdBytes,
            @Nullable Integer diskShare) {
        return streams.retain(stream, time, bytes, holdBytes, diskShare);
    }

    /** Deletes a stream with its events. Refused while it has groups, or a source writes to it. */
    public void deleteStream(String stream) {
        await(requests.send("DELETE", "/v1/streams/" + encoded(stream), null, Duration.ofSeconds(30), false));
    }

    /**
     * Reads events of a stream.
     *
     * @param at the offset of the first event, such as {@code next} of the previous page; null = the earliest
     * @param limit 1 to 10,000; a page also ends at 4 MiB
     * @param wait time to wait for the first event
     */
    public EventPage events(String stream, @Nullable String at, int limit, Duration wait) {
        return await(eventsAsync(stream, at, limit, wait));
    }

    public CompletableFuture<EventPage> eventsAsync(String stream, @Nullable String offset, int limit, Duration wait) {
        return streams.events(stream, offset, limit, wait);
    }

    /**
     * Traces an event: returns its state in each group.
     *
     * @param event id as ULID or UUID, or offset
     */
    public EventTrace trace(String stream, String event) {
        return search(stream).trace(event, null, List.of());
    }

    // ---- Keys

    /** All keys without their secrets, including revoked ones. */
    public List<KeyInfo> keys() {
        return requests.list("/v1/keys", "keys", KeyInfo.class);
    }

    /** The key of this client. Only its id and its scopes are set. */
    public KeyInfo me() {
        return requests.call("GET", "/v1/me", null, true, KeyInfo.class);
    }

    /**
     * Creates a key. The client does not repeat this request: after {@link PenstockException#NO_ANSWER} there may be a
     * key whose secret nobody knows. Revoke it.
     *
     * @param id null = a random id
     * @param scopes such as {@code admin}, {@code monitor}, {@code consume:orders-*}, {@code read:main}
     */
    public IssuedKey createKey(@Nullable String id, List<String> scopes) {
        Map<String, Object> body = new LinkedHashMap<>();
        if (id != null) {
            body.put("id", id);
        }
        body.put("scopes", scopes);
        return requests.call("POST", "/v1/keys", Json.write(body), false, IssuedKey.class);
    }

    /**
     * Creates a new secret for a key. The old one stays valid for {@code overlap}. The client does not repeat this
     * request.
     */
    public IssuedKey rotateKey(String id, Duration overlap) {
        Map<String, Object> body = Map.of("overlap", Json.duration(overlap));
        return requests.call("POST", "/v1/keys/" + encoded(id) + "/rotate", Json.write(body), false, IssuedKey.class);
    }

    /** @param previousOnly true to revoke only the old secret after a rotation */
    public void revokeKey(String id, boolean previousOnly) {
        String which = previousOnly ? "?secret=previous" : "";
        await(requests.send("DELETE", "/v1/keys/" + encoded(id) + which, null, Duration.ZERO, true));
    }

    /**
     * Runs a filter over the newest events of a stream.
     *
     * @param filter stream, tables, actions and filter expression; other settings are ignored
     * @param last number of events, 1 to 10,000
     */
    public FilterTest testFilter(GroupSpec filter, int last) {
        return streams.testFilter(filter, last);
    }

    // ---- Cluster

    /** State of the cluster. Also works without a leader. */
    public ClusterInfo cluster() {
        return requests.get("/v1/cluster", ClusterInfo.class);
    }

    public Alerts alerts() {
        return new Alerts(requests);
    }

    public Resources resources() {
        return new Resources(requests);
    }

    public Transforms transforms() {
        return new Transforms(requests);
    }

    public StreamTokens streamTokens() {
        return new StreamTokens(requests);
    }

    public Fills fills() {
        return new Fills(requests);
    }

    public Documents documents() {
        return new Documents(requests);
    }

    public Timers timers() {
        return new Timers(requests);
    }

    public TableVersions tables(String stream) {
        return new TableVersions(requests, stream);
    }

    public Audit audit() {
        return new Audit(requests, Map.of());
    }

    /** Members of the cluster, to list and to change. */
    public Members members() {
        return new Members(requests);
    }

    public Backups backups() {
        return new Backups(requests);
    }

    /**
     * Finishes an upgrade: the cluster then uses the new features, and no node can return to the old version. Refused
     * until all nodes run the new version; the message names the others.
     *
     * @return new feature level of the cluster
     */
    public int finalizeUpgrade() {
        return requests.call("POST", "/v1/cluster/finalize-upgrade", null, true, JsonBody.FeatureLevel.class)
                .featureLevel();
    }

    /**
     * Checks the health of one of the nodes.
     *
     * @param probe live, ready or sources
     * @return true if the node reports no problem
     */
    public boolean isHealthy(String probe) {
        Transport.Call call = new Transport.Call("GET", "/health/" + encoded(probe), null, Duration.ZERO, false);
        return await(transport.send(call)).statusCode() == 200;
    }

    /** Response to a GET as JSON of the HTTP API. */
    public String json(String path) {
        return new String(
                await(requests.send("GET", path, null, Duration.ZERO, true)).body(), StandardCharsets.UTF_8);
    }

    private CompletableFuture<Settled> settle(String group, String action, Map<String, Object> body) {
        return derived(
                requests.send(Transport.Call.watched("POST", groupPath(group, action), Json.write(body))),
                Answers::settled);
    }
}
