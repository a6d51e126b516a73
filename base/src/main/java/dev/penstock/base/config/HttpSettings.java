package dev.penstock.base.config;

import java.util.List;
import java.util.Optional;

/**
 * Settings of the HTTP port.
 *
 * @param tls empty = plain HTTP
 * @param advertise empty = this node's entry of {@code peers}, else {@link #bind}
 */
public record HttpSettings(
        @ConfigKey(
                key = "bind",
                doc = "An address that other machines can reach needs `http.tls` or `http.insecure`.",
                fallback = "127.0.0.1:7800")
        Address bind,

        @ConfigKey(
                key = "advertise",
                doc = "Address for clients and nodes. Default: that in `peers`, else `http.bind`.")
        Optional<Address> advertise,

        @ConfigKey(key = "tls", doc = "[HTTPS](../production/security.md#http-port), on all nodes or on none.")
        Optional<TlsSettings> tls,

        @ConfigKey(
                key = "insecure",
                doc = "Lets other machines connect without TLS: only for a trusted network, or behind an HTTPS proxy.",
                fallback = "false")
        boolean insecure,

        @ConfigKey(
                key = "cors_origins",
                doc = "Origins whose web pages may send requests, with a key or a"
                        + " [token](../consume/replay.md#tokens-for-browsers); `*` for all.",
                pattern = "\\*|https?://[a-z0-9.:\\[\\]-]+",
                patternInWords = "an origin such as https://app.example, in lower case and without a path, or *")
        List<String> corsOrigins,

        @ConfigKey(
                key = "trusted_proxies",
                doc =
                        "Addresses and networks of [proxies](../production/proxy.md) that may name the client in `X-Forwarded-For`, such as"
                                + " `10.1.2.0/24`.")
        List<String> trustedProxies,

        @ConfigKey(
                key = "client_url",
                doc =
                        "The cluster's [one address for clients](../production/proxy.md#one-address-for-clients), which is that of a load balancer."
                                + " The same on all nodes.",
                pattern = HttpSettings.CLIENT_URL,
                patternInWords = HttpSettings.CLIENT_URL_IN_WORDS)
        Optional<String> clientUrl) {

    /** It has no character that a shell would interpret, because key files are read by shells. */
    public static final String CLIENT_URL =
            "https?://([A-Za-z0-9][A-Za-z0-9.-]{0,252}|\\[[0-9A-Fa-f:]{2,39}])(:[1-9][0-9]{0,4})?(/[A-Za-z0-9._/-]{0,200})?";

    public static final String CLIENT_URL_IN_WORDS = "a URL such as http://penstock.example:7800";

    public HttpSettings {
        corsOrigins = List.copyOf(corsOrigins);
        trustedProxies = List.copyOf(trustedProxies);
        clientUrl = clientUrl.map(url -> url.replaceFirst("/+$", ""));
    }
}
