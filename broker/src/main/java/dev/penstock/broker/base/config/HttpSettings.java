package dev.penstock.broker.base.config;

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
                        + " [token](http-api.md#tokens-for-browsers); `*` for all.",
                pattern = "\\*|https?://[a-z0-9.:\\[\\]-]+",
                patternInWords = "an origin such as https://app.example, in lower case and without a path, or *")
        List<String> corsOrigins,

        @ConfigKey(
                key = "trusted_proxies",
                doc =
                        "Addresses and networks of [proxies](../production/proxy.md) that may name the client in `X-Forwarded-For`, such as"
                                + " `10.1.2.0/24`.")
        List<String> trustedProxies) {

    public HttpSettings {
        corsOrigins = List.copyOf(corsOrigins);
        trustedProxies = List.copyOf(trustedProxies);
    }
}
