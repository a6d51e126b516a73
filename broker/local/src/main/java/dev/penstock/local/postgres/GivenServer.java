package dev.penstock.local.postgres;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A Postgres that the user runs for the demo. This class only takes the account off its URL, and the driver and the nodes judge the rest. Immutable. */
public final class GivenServer implements PostgresServer {
    private static final Pattern ACCOUNT_AND_REST =
            Pattern.compile("postgres(?:ql)?://(?:([^/?:]*)(?::([^/?]*))?@)?([^/?@]+/[^?].*)");

    private final String url;
    private final String jdbcUrl;
    private final String rest;

    /** @param url {@code postgresql://user:password@host:port/database}; the user must be a superuser */
    public GivenServer(String url) {
        Matcher parts = ACCOUNT_AND_REST.matcher(url);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "the Postgres URL must have the form postgresql://user:password@host:port/database");
        }
        this.url = url;
        this.rest = parts.group(3);
        String account = (parts.group(1) == null ? "" : "user=" + parts.group(1))
                + (parts.group(2) == null ? "" : "&password=" + parts.group(2));
        // The driver would read a plus sign as a space.
        this.jdbcUrl = "jdbc:postgresql://" + rest + (rest.contains("?") ? "&" : "?") + account.replace("+", "%2B");
    }

    @Override
    public String url() {
        return url;
    }

    @Override
    public String jdbcUrl() {
        return jdbcUrl;
    }

    @Override
    public String urlFor(String role) {
        return "postgresql://" + role + "@" + rest;
    }

    @Override
    public void stop() {
        // Not ours.
    }
}
