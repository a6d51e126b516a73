package dev.penstock.base.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Where the node gets its credentials for AWS. {@link AwsChecks} ensures that the provider has the keys that it needs. */
public record AwsSettings(
        @ConfigKey(key = "credentials", doc = "The provider of credentials. No other one is tried.")
        Provider provider,

        @ConfigKey(
                key = "region",
                doc = "The region of STS, and of servers whose names have none. `AWS_REGION` can give it.",
                pattern = "[a-z0-9-]{1,63}",
                patternInWords = "a region such as eu-west-1")
        String region,

        @ConfigKey(
                key = "access_key_id",
                doc = "For `static`: the key.",
                pattern = "[!-~]+",
                patternInWords = "the id of a key, without spaces")
        Optional<String> accessKeyId,

        @ConfigKey(key = "secret_access_key", doc = "For `static`: the secret of that key.", inlineSecret = true)
        Optional<Secret> secretAccessKey,

        @ConfigKey(key = "session_token", doc = "For `static`, if the key is temporary.", inlineSecret = true)
        Optional<Secret> sessionToken,

        @ConfigKey(
                key = "role_arn",
                doc = "For `web_identity`: the role to assume.",
                pattern = "arn:[!-~]+",
                patternInWords = "an ARN such as arn:aws:iam::123456789012:role/penstock")
        Optional<String> roleArn,

        @ConfigKey(
                key = "token_file",
                doc = "For `web_identity` and `container`: the token, read again for each renewal.")
        Optional<Path> tokenFile,

        @ConfigKey(key = "token", doc = "For `container`: the token, if there is no `token_file`.")
        Optional<Secret> token,

        @ConfigKey(
                key = "endpoint",
                doc =
                        "The URL at which the provider is asked, in place of the [usual one](../production/security.md#credentials-for-aws).",
                pattern = S3Settings.ENDPOINT + "(/[A-Za-z0-9_.~/?&=:+-]*)?",
                patternInWords = "a URL with http or https")
        Optional<String> endpoint,

        @ConfigKey(
                key = "proxy",
                doc = "URL of an HTTP proxy for STS and the bucket of backups. It may have a user and a password.",
                inlineSecret = true)
        Optional<Secret> proxy,

        @ConfigKey(
                key = "ca_file",
                doc = "Further authorities for the provider and the bucket of backups, PEM, besides those of Java.")
        Optional<Path> authoritiesFile,

        @ConfigKey(
                key = "rds_logins",
                doc =
                        "Sources and Postgres sinks [log in with IAM](../production/security.md#rds-and-aurora) as these.",
                pattern = "[^:/]+@(\\*\\.)?[A-Za-z0-9_.-]+(:[0-9]{1,5})?",
                patternInWords = "ROLE@HOST or ROLE@HOST:PORT, where the host may begin with *.")
        List<String> rdsLogins,

        @ConfigKey(
                key = "sinks",
                doc =
                        "The destinations for which [sinks may use these credentials](../production/security.md#sinks-in-aws).",
                pattern = "(\\*\\.)?[A-Za-z0-9_.-]+(:[0-9]{1,5})?(/[A-Za-z0-9_./-]*\\*?)?",
                patternInWords =
                        "HOST, HOST:PORT or HOST/ACCOUNT/NAME, where the host may begin and the name may end with an asterisk")
        List<String> sinks) {

    public enum Provider {
        STATIC,
        WEB_IDENTITY,
        CONTAINER,
        INSTANCE;

        /** As the configuration writes it. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public AwsSettings {
        rdsLogins = List.copyOf(rdsLogins);
        sinks = List.copyOf(sinks);
    }
}
