package dev.penstock.base.config;

import java.util.Optional;

/**
 * Settings of the Raft port.
 *
 * @param advertise empty = this node's entry of {@code peers}, else {@link #bind}
 * @param tls empty = whoever reaches the port can act as a node
 */
public record RaftSettings(
        @ConfigKey(
                key = "bind",
                doc = "An address that other machines can reach needs `raft.tls` or `raft.insecure`.",
                fallback = "127.0.0.1:7900")
        Address bind,

        @ConfigKey(key = "advertise", doc = "Address for the other nodes. Default: that in `peers`, else `raft.bind`.")
        Optional<Address> advertise,

        @ConfigKey(key = "tls", doc = "[Mutual TLS](../production/security.md#raft-port) between the nodes.")
        Optional<RaftTlsSettings> tls,

        @ConfigKey(
                key = "insecure",
                doc = "Lets other machines connect without TLS, and then read and change all data.",
                fallback = "false")
        boolean insecure) {}
