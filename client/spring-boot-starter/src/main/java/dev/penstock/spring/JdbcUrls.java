package dev.penstock.spring;

import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Turns the settings of a JDBC pool into the URL that a node takes. Pure. */
final class JdbcUrls {

    /** The other parameters tune the application's driver, and a node refuses most of them. */
    private static final Set<String> FOR_TLS = Set.of("sslmode", "sslrootcert", "sslcert", "sslkey");

    private JdbcUrls() {}

    static String toPostgres(String jdbcUrl, @Nullable String user, @Nullable String password) {
        if (!jdbcUrl.startsWith("jdbc:postgresql://")) {
            throw new IllegalStateException(
                    "expected a DataSource whose URL begins with jdbc:postgresql://; for any other, set"
                            + " penstock.test.database-url to postgresql://user:password@host:port/database");
        }
        URI uri = URI.create(jdbcUrl.substring("jdbc:".length()));
        Map<String, String> parameters = new LinkedHashMap<>();
        for (String parameter :
                Objects.requireNonNullElse(uri.getRawQuery(), "").split("&", -1)) {
            String[] parts = parameter.split("=", 2);
            parameters.put(parts[0], parts.length == 2 ? parts[1].replace("+", "%20") : "");
        }
        String name = parameters.getOrDefault("user", encoded(user));
        String secret = parameters.getOrDefault("password", encoded(password));
        String query = parameters.entrySet().stream()
                .filter(parameter -> FOR_TLS.contains(parameter.getKey()))
                .map(parameter -> parameter.getKey() + "=" + parameter.getValue())
                .collect(Collectors.joining("&"));
        return "postgresql://" + (name.isEmpty() ? "" : name + (secret.isEmpty() ? "" : ":" + secret) + "@")
                + uri.getRawAuthority() + uri.getRawPath() + (query.isEmpty() ? "" : "?" + query);
    }

    private static String encoded(@Nullable String text) {
        return text == null
                ? ""
                : URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
