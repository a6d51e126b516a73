package dev.penstock.broker.http;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Header fields in the order in which they came, values as they were sent (without the blanks around them). Immutable. */
public record Headers(List<Header> fields) {

    /** Names are compared without regard to case, and kept as sent. */
    public record Header(String name, String value) {}

    public static final Headers NONE = new Headers(List.of());

    public Headers {
        fields = List.copyOf(fields);
    }

    public Optional<String> first(String name) {
        for (Header field : fields) {
            if (field.name.equalsIgnoreCase(name)) {
                return Optional.of(field.value);
            }
        }
        return Optional.empty();
    }

    public List<String> all(String name) {
        List<String> values = new ArrayList<>(1);
        for (Header field : fields) {
            if (field.name.equalsIgnoreCase(name)) {
                values.add(field.value);
            }
        }
        return values;
    }

    /**
     * The headers as the client sent them, if a proxy has replaced its {@code Host}, or left out the port, as nginx does
     * with {@code $host}. One that it passed on stays, because some proxies tell it without the port.
     */
    public Optional<Headers> beforeProxy() {
        if (first("X-Forwarded-Host").isEmpty()) {
            return Optional.empty();
        }
        String host = first("Host").orElse("");
        String before = first("X-Forwarded-Host").orElse("").split(",", 2)[0].strip();
        boolean isSameName = withoutPort(before).equalsIgnoreCase(withoutPort(host));
        boolean lacksPort =
                withoutPort(host).equals(host) && !withoutPort(before).equals(before);
        if (before.isEmpty() || (isSameName && !lacksPort)) {
            return Optional.empty();
        }
        return Optional.of(withHost(before));
    }

    Headers withHost(String host) {
        List<Header> replaced = new ArrayList<>(fields);
        replaced.removeIf(field -> field.name.equalsIgnoreCase("Host"));
        replaced.add(new Header("Host", host));
        return new Headers(replaced);
    }

    private static String withoutPort(String host) {
        return host.replaceFirst(":[0-9]+$", "");
    }

    /**
     * Whether the comma-separated list of that name contains the token, such as {@code close} in {@code Connection}.
     */
    public boolean hasToken(String name, String token) {
        for (String element : elements(name)) {
            if (element.equalsIgnoreCase(token)) {
                return true;
            }
        }
        return false;
    }

    /** The elements of a comma-separated list, of all fields of that name in order, without the empty ones. */
    public List<String> elements(String name) {
        List<String> elements = new ArrayList<>();
        for (String value : all(name)) {
            for (String part : value.split(",", -1)) {
                if (!part.isBlank()) {
                    elements.add(part.strip());
                }
            }
        }
        return elements;
    }
}
