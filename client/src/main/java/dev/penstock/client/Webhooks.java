package dev.penstock.client;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Webhooks of a cluster: groups whose messages it sends to HTTP endpoints. Thread-safe. */
public final class Webhooks {

    private static final String PATH = "/v1/webhooks";

    /** Longest time-out of a request to an endpoint. */
    private static final Duration LONGEST_TEST = Duration.ofHours(1);

    private final Requests requests;

    Webhooks(Requests requests) {
        this.requests = requests;
    }

    /**
     * Settings of an endpoint. Null = the default, or unchanged.
     *
     * @param method POST or PUT
     * @param format {@code native} or {@code cloudevents}
     * @param headers further header fields of each request; null as the value removes one. The server never returns
     *     values
     * @param proxy URL of an HTTP proxy, which may have a user and a password; {@code none} for no proxy; an empty text
     *     for the default of the nodes
     * @param clientCertificate {@link ClientCertificate#NONE} removes it
     */
    public record Settings(
            @Nullable String url,
            @Nullable String method,
            @Nullable String format,
            @Nullable Duration timeout,
            @Nullable Integer batchSize,
            @Nullable Integer concurrency,
            Map<String, @Nullable String> headers,
            @Nullable String proxy,
            @Nullable ClientCertificate clientCertificate) {

        public Settings {
            headers = new LinkedHashMap<>(headers);
        }

        /** True if nothing is given. */
        public boolean isNone() {
            return toJson().isEmpty();
        }

        /** Returns the given settings by their names in the HTTP API. */
        public Map<String, @Nullable Object> toJson() {
            Map<String, @Nullable Object> members = new LinkedHashMap<>();
            members.put("url", url);
            members.put("method", method);
            members.put("format", format);
            members.put("timeout", timeout == null ? null : Json.duration(timeout));
            members.put("batch_size", batchSize);
            members.put("concurrency", concurrency);
            members.values().removeIf(value -> value == null);
            if (!headers.isEmpty()) {
                members.put("headers", headers);
            }
            if (proxy != null) {
                members.put("proxy", proxy.isEmpty() ? null : proxy);
            }
            if (clientCertificate != null) {
                members.put(
                        "client_certificate",
                        clientCertificate.equals(ClientCertificate.NONE) ? null : clientCertificate);
            }
            return members;
        }

        @Override
        public String toString() {
            return "Settings[" + headers.keySet() + "]";
        }
    }

    /**
     * Certificate with which the requests of a webhook identify themselves. The server never returns the key.
     *
     * @param certificate the certificate and its intermediates, in PEM
     * @param key its private key, in PEM (PKCS #8, not encrypted)
     */
    public record ClientCertificate(String certificate, String key) {

        public static final ClientCertificate NONE = new ClientCertificate("", "");

        @Override
        public String toString() {
            return "ClientCertificate";
        }
    }

    /**
     * Result of a test request to an endpoint.
     *
     * @param status HTTP status; null without a response
     * @param failure reason why there is no response, or not all of its body; else null
     * @param took duration such as {@code 12ms}
     * @param body first bytes of the response's body
     * @param headers header fields that explain the response, such as {@code location}, by name in lower case
     */
    public record Tested(
            boolean ok,
            @Nullable Integer status,
            @Nullable String failure,
            String took,
            String body,
            Map<String, String> headers) {

        public Tested {
            headers = sorted(headers);
        }

        /** JSON of the HTTP API, in one line. */
        public String toJson() {
            return Json.text(this);
        }
    }

    /**
     * A request to an endpoint, or a batch of another sink, which has no status, body or headers.
     *
     * @param events ids of its events
     * @param deliveryCount deliveries of the first event, including this one
     * @param failed number of events that are sent again
     * @param failure reason why there is no response, or why its body could not be read; else null
     * @param headers header fields that explain the response, such as {@code location}, by name in lower case
     * @param file what an archive has written, whose attempts list no events; else null
     */
    public record Attempt(
            String at,
            List<String> events,
            int deliveryCount,
            int failed,
            @Nullable Integer status,
            @Nullable String failure,
            String took,
            String body,
            Map<String, String> headers,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            WrittenFile file) {
        public Attempt {
            events = List.copyOf(events);
            headers = sorted(headers);
        }

        /** JSON of the HTTP API, in one line. */
        public static String toJson(List<Attempt> attempts) {
            return Json.text(Map.of("attempts", attempts));
        }
    }

    /**
     * The range that an archive has written.
     *
     * @param name of the file with the events, below the target
     * @param until the offset after the last event
     * @param bytes the size of the file and its index
     */
    public record WrittenFile(String name, String start, String until, long events, long bytes) {}

    /** @param headers null if the response leaves them out */
    private static Map<String, String> sorted(@Nullable Map<String, String> headers) {
        return headers == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(headers));
    }

    private record All(List<WebhookInfo> webhooks) {}

    private record Attempts(List<Attempt> attempts) {}

    /**
     * Creates a webhook, and returns its signing secret in {@link WebhookInfo#secret}. The client does not repeat this
     * request: after {@link PenstockException#NO_ANSWER} check whether the webhook exists, and rotate its secret.
     *
     * @param group name, start, filter and order. It must name its tables, and {@code *.*} stands for all, also later ones
     * @param endpoint settings with a URL
     */
    public WebhookInfo create(GroupSpec group, Settings endpoint) {
        Map<String, @Nullable Object> body = new LinkedHashMap<>(group.toJson());
        body.putAll(endpoint.toJson());
        return requests.call("POST", PATH, Json.write(body), false, WebhookInfo.class);
    }

    public List<WebhookInfo> list() {
        return requests.call("GET", PATH, null, true, All.class).webhooks();
    }

    public WebhookInfo show(String webhook) {
        return requests.call("GET", path(webhook, ""), null, true, WebhookInfo.class);
    }

    public WebhookInfo update(String webhook, Settings changed) {
        return update(webhook, changed, Map.of());
    }

    /** @param further members by their names in the HTTP API, such as {@code path} and {@code filter} */
    public WebhookInfo update(String webhook, Settings changed, Map<String, ?> further) {
        Map<String, @Nullable Object> body = new LinkedHashMap<>(changed.toJson());
        body.putAll(further);
        return requests.call("PATCH", path(webhook, ""), Json.write(body), true, WebhookInfo.class);
    }

    /** Deletes the webhook with its group and all unsent messages. */
    public void delete(String webhook) {
        requests.delete(path(webhook, ""));
    }

    public WebhookInfo pause(String webhook) {
        return requests.call("POST", path(webhook, "/pause"), Json.EMPTY_OBJECT, true, WebhookInfo.class);
    }

    /** Resumes a webhook where it stopped, and sends the events that wait for a retry at once. */
    public WebhookInfo resume(String webhook) {
        return requests.call("POST", path(webhook, "/resume"), Json.EMPTY_OBJECT, true, WebhookInfo.class);
    }

    /**
     * Sends the events that wait after a failed request at once, and returns their number.
     *
     * @param offset of the only event to send; empty for all
     */
    public long retryNow(String webhook, OptionalLong offset) {
        return Retried.request(requests, path(webhook, "/retry-now"), offset);
    }

    /** Sends a test event, which is in no stream. */
    public Tested test(String webhook) {
        return requests.call("POST", path(webhook, "/test"), Json.EMPTY_OBJECT, LONGEST_TEST, false, Tested.class);
    }

    /** Sends a test event to an endpoint that is not saved. Its signature has a secret that nobody else knows. */
    public Tested testEndpoint(Settings endpoint) {
        return testEndpoint(endpoint.toJson());
    }

    /** @param settings by their names in the HTTP API */
    public Tested testEndpoint(Map<String, ? extends @Nullable Object> settings) {
        return requests.call("POST", PATH + "/test", Json.write(settings), LONGEST_TEST, false, Tested.class);
    }

    /**
     * Last requests of the current leader, newest first.
     *
     * @param event id of an event; null = all
     */
    public List<Attempt> attempts(String webhook, @Nullable String event) {
        return attempts(requests, path(webhook, "/attempts"), event);
    }

    static List<Attempt> attempts(Requests requests, String path, @Nullable String event) {
        String query = event == null ? "" : "?event=" + Requests.encoded(event);
        return requests.call("GET", path + query, null, true, Attempts.class).attempts();
    }

    /**
     * Creates a new signing secret. The old one also signs for {@code overlap}. The client does not repeat this
     * request.
     */
    public WebhookInfo rotateSecret(String webhook, Duration overlap) {
        byte[] body = Json.write(Map.of("overlap", Json.duration(overlap)));
        return requests.call("POST", path(webhook, "/rotate-secret"), body, false, WebhookInfo.class);
    }

    /** Redrives all dead letters since a time, and returns their number. */
    public long recover(String webhook, Instant since) {
        return recover(webhook, since, _ -> {});
    }

    /** Does what {@link #recover} does, and passes on the warnings about rows that it can leave in old states, also if it fails halfway. */
    public long recover(String webhook, Instant since, Consumer<String> warnings) {
        return recover(requests, path(webhook, "/recover"), since, warnings);
    }

    static long recover(Requests requests, String path, Instant since, Consumer<String> warnings) {
        long redriven = 0;
        List<String> latest = List.of();
        Map<String, Object> body = new LinkedHashMap<>(Map.of("since", since.toString()));
        try {
            while (true) {
                DeadLetters.Changed page =
                        requests.call("POST", path, Json.write(body), false, DeadLetters.Changed.class);
                redriven += page.count();
                latest = page.warnings();
                if (page.next().isEmpty()) {
                    return redriven;
                }
                body.put("offset", page.next().orElseThrow());
                body.putAll(page.carried());
            }
        } finally {
            latest.forEach(warnings);
        }
    }

    private static String path(String webhook, String action) {
        return PATH + "/" + Requests.encoded(webhook) + action;
    }
}
