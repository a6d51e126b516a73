package dev.penstock.broker.base.config;

import java.nio.file.Path;

/** Certificate and private key of the HTTP port. */
public record TlsSettings(
        @Setting(
                key = "certificate_file",
                doc = "Certificate with its intermediates, PEM.",
                change = Setting.Change.RECONNECT)
        Path certificateFile,

        @Setting(
                key = "key_file",
                doc = "Its private key, PEM (PKCS #8), not encrypted.",
                change = Setting.Change.RECONNECT)
        Path keyFile) {}
