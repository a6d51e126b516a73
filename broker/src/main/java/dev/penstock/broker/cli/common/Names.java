package dev.penstock.broker.cli.common;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** Encodes names of streams, groups and sources for a path. */
public final class Names {

    private Names() {}

    public static String inPath(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
