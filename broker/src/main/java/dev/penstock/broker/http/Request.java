package dev.penstock.broker.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A complete request. Thread-safe. */
public final class Request {

    private final RequestHead head;
    private final byte[] body;
    private final boolean secure;
    private final boolean viaTrustedProxy;
    private volatile @Nullable ObjectNode parsed;

    /**
     * @param body the bytes as sent (without the framing); never changed
     * @param secure it came over TLS
     */
    public Request(RequestHead head, byte[] body, boolean secure) {
        this(head, body, secure, false);
    }

    private Request(RequestHead head, byte[] body, boolean secure, boolean viaTrustedProxy) {
        this.viaTrustedProxy = viaTrustedProxy;
        this.head = head;
        this.body = body;
        this.secure = secure;
    }

    public Request(RequestHead head, byte[] body) {
        this(head, body, false);
    }

    public RequestHead head() {
        return head;
    }

    public byte[] body() {
        return body;
    }

    public boolean secure() {
        return secure;
    }

    /** Whether one of {@code http.trusted_proxies} has sent it to the node that got it first. */
    public boolean isViaTrustedProxy() {
        return viaTrustedProxy;
    }

    /** The same request, with this value of {@link #isViaTrustedProxy}. */
    public Request viaTrustedProxy(boolean trusted) {
        return trusted == viaTrustedProxy ? this : new Request(head, body, secure, trusted);
    }

    /**
     * The body as {@link Json#object} reads it, parsed once for the access rule, the wait and the handler. Callers do not
     * change it.
     */
    public ObjectNode json() {
        ObjectNode object = parsed;
        if (object == null) {
            object = Json.object(body);
            parsed = object;
        }
        return object;
    }

    /** Forgets the parsed body: it takes many times the memory of its bytes, and a request may wait for minutes. */
    public void forgetJson() {
        parsed = null;
    }

    public String method() {
        return head.method();
    }

    public Headers headers() {
        return head.headers();
    }

    /** The decoded value of a query parameter; a parameter named twice is refused. */
    public Optional<String> query(String name) {
        List<String> found = new ArrayList<>(1);
        for (PercentCoding.Parameter parameter : PercentCoding.parameters(head.rawQuery())) {
            if (parameter.name().equals(name)) {
                found.add(parameter.value());
            }
        }
        if (found.size() > 1) {
            throw HttpFailure.invalid(
                    "query parameter '" + name + "' is given " + found.size() + " times; give it once");
        }
        return found.stream().findFirst();
    }

    /** Refuses query parameters that the handler does not know, so that a misspelt one is not ignored in silence. */
    public void onlyQuery(String... known) {
        firstQueryBeside(known).ifPresent(name -> {
            throw HttpFailure.invalid("unknown query parameter '" + HttpFailure.shown(name) + "'; known here: "
                    + (known.length == 0 ? "none" : String.join(", ", known)));
        });
    }

    /** Returns whether the query has a parameter that is none of these. */
    public boolean hasQueryBeside(String... names) {
        return firstQueryBeside(names).isPresent();
    }

    /** The parameters of a presigned request belong to its signature, and do not count. */
    private Optional<String> firstQueryBeside(String... names) {
        for (PercentCoding.Parameter parameter : PercentCoding.parameters(head.rawQuery())) {
            if (!List.of(names).contains(parameter.name()) && !parameter.name().startsWith("X-Amz-")) {
                return Optional.of(parameter.name());
            }
        }
        return Optional.empty();
    }
}
