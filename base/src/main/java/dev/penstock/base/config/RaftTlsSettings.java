package dev.penstock.base.config;

import dev.penstock.base.tls.TlsMode;
import java.nio.file.Path;

/** Certificates with which nodes authenticate each other on the Raft port. */
public record RaftTlsSettings(
        @ConfigKey(
                key = "certificate_file",
                doc = "Certificate, PEM, with `node.id` as a DNS name.",
                change = ConfigKey.Change.RECONNECT)
        Path certificateFile,

        @ConfigKey(
                key = "key_file",
                doc = "Its private key, PEM (PKCS #8), not encrypted.",
                change = ConfigKey.Change.RECONNECT)
        Path keyFile,

        @ConfigKey(
                key = "ca_file",
                doc = "Authorities of the nodes' certificates, PEM: one, or two while it is replaced. They must issue"
                        + " nothing else.",
                change = ConfigKey.Change.RECONNECT)
        Path authoritiesFile,

        @ConfigKey(
                key = "mode",
                doc = "`allow` and `prefer` are steps to [add"
                        + " certificates](../production/security.md#add-certificates-to-a-running-cluster).",
                fallback = "require")
        TlsMode mode) {}
