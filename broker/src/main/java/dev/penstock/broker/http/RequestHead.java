package dev.penstock.broker.http;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Request line and header fields.
 *
 * @param target the request target as sent: path and query, still percent-encoded
 * @param http11 false for HTTP/1.0
 */
public record RequestHead(String method, String target, boolean http11, Headers headers) {

    private static final Pattern WEIGHT = Pattern.compile(";\\s*[qQ]=([01](\\.[0-9]{0,3})?)");

    /** The path as sent, percent-encoded. Signatures are computed over it. */
    public String rawPath() {
        int end = target.indexOf('?');
        return end < 0 ? target : target.substring(0, end);
    }

    /** The query as sent, without the question mark; empty if there is none. */
    public String rawQuery() {
        int start = target.indexOf('?');
        return start < 0 ? "" : target.substring(start + 1);
    }

    /** Whether the client prefers this type to ordinary JSON. Generated clients accept every type with the same weight. */
    public boolean asksFor(String contentType) {
        return weightOf(contentType) > weightOf(Response.JSON);
    }

    /** The weight with which {@code Accept} names this very type, in upper or lower case; 0 if it does not. */
    public double weightOf(String contentType) {
        for (String range : headers.elements("Accept")) {
            if (range.split(";", 2)[0].strip().equalsIgnoreCase(contentType)) {
                Matcher weight = WEIGHT.matcher(range);
                return weight.find() ? Double.parseDouble(weight.group(1)) : 1;
            }
        }
        return 0;
    }

    public boolean keepsAlive() {
        if (headers.hasToken("Connection", "close")) {
            return false;
        }
        return http11 || headers.hasToken("Connection", "keep-alive");
    }
}
