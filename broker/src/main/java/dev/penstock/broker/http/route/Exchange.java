package dev.penstock.broker.http.route;

import dev.penstock.base.ports.Looks;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.PercentCoding;
import dev.penstock.broker.http.Request;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.auth.ApiKey;
import dev.penstock.broker.http.auth.Authenticator;
import dev.penstock.broker.http.auth.Identity;
import dev.penstock.broker.http.auth.StreamToken;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One request and its one response. Thread-safe. Handlers read the request and its path parameters, learn that the
 * client has gone, and do short work on {@link #executor()}.
 */
public final class Exchange {

    private final Request request;
    private final Optional<InetAddress> client;
    private final String requestId;
    private final long startNanos = System.nanoTime();
    private final ScheduledExecutorService executor;
    private final Consumer<Response> sink;
    private final AtomicBoolean replied = new AtomicBoolean();
    private final Map<String, String> parameters = new HashMap<>();
    private final List<Runnable> whenAbandoned = new ArrayList<>();
    private boolean abandoned;
    private volatile Identity identity = Identity.NOBODY;
    private volatile @Nullable ApiKey key;
    private volatile @Nullable StreamToken token;
    private volatile long deadlineNanos = startNanos;
    private volatile long followerIndex;

    /**
     * @param client the other end of the connection, or whom a trusted proxy names; empty if a node forwards
     * @param executor the event loop of the connection
     * @param sink takes the one response, on any thread
     */
    public Exchange(
            Request request,
            Optional<InetAddress> client,
            String requestId,
            ScheduledExecutorService executor,
            Consumer<Response> sink) {
        this.request = request;
        this.client = client;
        this.requestId = requestId;
        this.executor = executor;
        this.sink = sink;
    }

    public static String newRequestId() {
        // The id is no secret: it only has to differ from others in a log.
        ThreadLocalRandom random = ThreadLocalRandom.current();
        long version4 = (random.nextLong() & ~0xf000L) | 0x4000L;
        long variant2 = (random.nextLong() >>> 2) | (1L << 63);
        return new UUID(version4, variant2).toString();
    }

    public Request request() {
        return request;
    }

    public Optional<InetAddress> client() {
        return client;
    }

    public String requestId() {
        return requestId;
    }

    /** Short work only: an event loop, shared with many connections. */
    public ScheduledExecutorService executor() {
        return executor;
    }

    public Identity identity() {
        return identity;
    }

    /** The key, with the secret that was used; empty if another node looked at it, or nobody had to. */
    public Optional<ApiKey> key() {
        return Optional.ofNullable(key);
    }

    /** The token that replaced a key, if one did. It limits what may be read. */
    public Optional<StreamToken> token() {
        return Optional.ofNullable(token);
    }

    void authenticated(Authenticator.Granted granted) {
        authenticated(granted.key());
        this.token = granted.token().orElse(null);
    }

    void authenticated(ApiKey used) {
        this.key = used;
        this.identity = used.identity();
    }

    /** @param established by the node that forwarded the request */
    void identity(Identity established) {
        this.identity = established;
    }

    /** {@link System#nanoTime()} of the deadline for the response. */
    public long deadlineNanos() {
        return deadlineNanos;
    }

    /** The rest of the wait that the request names: some of it may have passed without a leader. */
    public long leftOf(long waitMillis) {
        long left = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime()) - Router.SLACK_MILLIS;
        return Math.max(0, Math.min(waitMillis, left));
    }

    /** Returns how long the handler can wait for a look at another server, so that its own refusal still precedes the deadline. */
    public Duration waitForLook() {
        return Duration.ofNanos(Math.clamp((deadlineNanos - System.nanoTime()) / 10 * 9, 0, Looks.WAIT.toNanos()));
    }

    void deadlineNanos(long nanos) {
        this.deadlineNanos = nanos;
    }

    /** The {@link LocalEvents#readableIndex} of the node that forwarded the request; 0 if none did. */
    public long followerIndex() {
        return followerIndex;
    }

    void followerIndex(long index) {
        this.followerIndex = index;
    }

    public long startNanos() {
        return startNanos;
    }

    /** The value of {@code {name}} in the route's path. */
    public String parameter(String name) {
        synchronized (parameters) {
            String value = parameters.get(name);
            if (value == null) {
                throw new IllegalStateException("the route has no parameter '" + name + "'");
            }
            return PercentCoding.decode(value);
        }
    }

    /** The parameter for a route's rule; empty if it is not well-formed, which the handler reports. */
    List<String> known(String name) {
        try {
            return List.of(parameter(name));
        } catch (HttpFailure notWellFormed) {
            return List.of();
        }
    }

    /** Returns the decoded values of all names in the route's path. */
    Map<String, String> parameters() {
        synchronized (parameters) {
            Map<String, String> decoded = new HashMap<>(parameters);
            decoded.replaceAll((name, value) -> PercentCoding.decode(value));
            return decoded;
        }
    }

    /** @param values as sent, percent-encoded */
    void parameters(Map<String, String> values) {
        synchronized (parameters) {
            parameters.putAll(values);
        }
    }

    /**
     * Sends the response; only the first call counts. False if there was one already: the messages of this one are
     * released.
     */
    public boolean reply(Response response) {
        if (replied.compareAndSet(false, true)) {
            sink.accept(response);
            return true;
        }
        response.sendDeadline().ifPresent(grant -> grant.releaseMessages().run());
        return false;
    }

    /**
     * Runs the action once when nobody waits for the response any more: the client closed the connection, or the
     * deadline has passed. At once if that is so now.
     */
    public void onAbandoned(Runnable action) {
        synchronized (whenAbandoned) {
            if (!abandoned) {
                whenAbandoned.add(action);
                return;
            }
        }
        action.run();
    }

    /** Cancels the future when nobody waits for the response any more. */
    public <F extends Future<?>> F cancelling(F future) {
        onAbandoned(() -> future.cancel(false));
        return future;
    }

    public boolean abandoned() {
        synchronized (whenAbandoned) {
            return abandoned;
        }
    }

    public void abandon() {
        List<Runnable> actions;
        synchronized (whenAbandoned) {
            if (abandoned) {
                return;
            }
            abandoned = true;
            actions = List.copyOf(whenAbandoned);
            whenAbandoned.clear();
        }
        actions.forEach(Runnable::run);
    }
}
