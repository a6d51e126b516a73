package dev.penstock.broker.http;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The scheme, host and path that the client used, which a proxy may have changed. Anybody may send
 * {@code X-Forwarded-Host} and {@code X-Forwarded-Proto}; a port and a prefix count only from a trusted proxy.
 */
public record PublicAddress(Request request) {

    private static final Pattern PORT = Pattern.compile("[1-9][0-9]{0,4}");
    private static final Pattern ENDS_WITH_PORT = Pattern.compile(".*:[0-9]+");
    private static final Pattern PATH = Pattern.compile("(/[A-Za-z0-9._~%!$&'()*+;=:@-]++)*+");

    /** Some SDKs send a request to the URL of its queue, which ends with account and name. */
    private static final Pattern QUEUE_PATH = Pattern.compile("/[0-9]{12}/[^/]+$");

    /** The headers with each {@code Host} that the client may have sent. The most likely one comes last. */
    public List<Headers> headers() {
        List<Headers> forms = new ArrayList<>(List.of(request.headers()));
        request.headers().beforeProxy().ifPresent(forms::add);
        Headers last = forms.get(forms.size() - 1);
        trusted("X-Forwarded-Port")
                .filter(port -> PORT.matcher(port).matches() && !port.equals(isSecure() ? "443" : "80"))
                .flatMap(port -> last.first("Host")
                        .filter(host -> !ENDS_WITH_PORT.matcher(host).matches())
                        .map(host -> last.withHost(host + ":" + port)))
                .ifPresent(forms::add);
        return forms;
    }

    /** Each path that the client may have sent, percent-encoded. */
    public List<String> paths() {
        String path = request.head().rawPath();
        String prefix = namedPrefix();
        if (prefix.isEmpty()) {
            return List.of(path);
        }
        return path.equals("/") ? List.of(path, prefix + path, prefix) : List.of(path, prefix + path);
    }

    /** The endpoint of the client of an SQS request, without a slash at its end. */
    public String endpoint() {
        List<Headers> forms = headers();
        String host = forms.get(forms.size() - 1).first("Host").orElse("localhost");
        String named = namedPrefix();
        return (isSecure() ? "https://" : "http://") + host + (named.isEmpty() ? passedPrefix() : named);
    }

    /** TLS may end here, or at a proxy, which reports that. */
    private boolean isSecure() {
        return request.secure()
                || outermost("X-Forwarded-Proto")
                        .filter("https"::equalsIgnoreCase)
                        .isPresent();
    }

    private String namedPrefix() {
        return trusted("X-Forwarded-Prefix")
                .map(PublicAddress::withoutLastSlash)
                .filter(prefix -> PATH.matcher(prefix).matches())
                .orElse("");
    }

    /** The prefix that a proxy has left in the path. */
    private String passedPrefix() {
        if (!request.isViaTrustedProxy()) {
            return "";
        }
        String path = withoutLastSlash(request.head().rawPath());
        String prefix = QUEUE_PATH.matcher(path).replaceFirst("");
        return PATH.matcher(prefix).matches() ? prefix : "";
    }

    private static String withoutLastSlash(String path) {
        return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
    }

    private Optional<String> trusted(String name) {
        return request.isViaTrustedProxy() ? outermost(name) : Optional.empty();
    }

    /** In a chain of proxies each one may append its value, so the first is what the client used. */
    private Optional<String> outermost(String name) {
        return request.headers().first(name).map(value -> value.split(",", 2)[0].strip());
    }
}
