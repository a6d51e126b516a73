package dev.penstock.base.config;

import java.nio.file.Path;
import java.util.Optional;

/** The server of a bucket, and its key if it has one of its own. */
public record S3Settings(
        @ConfigKey(
                key = "endpoint",
                doc = "The server, without the bucket.",
                pattern = S3Settings.ENDPOINT,
                patternInWords = "a URL without a path, such as https://s3.example:9000")
        String endpoint,

        @ConfigKey(
                key = "region",
                doc =
                        "By default the region in the name of an endpoint of AWS, else `aws.region` if the bucket has no key, else `"
                                + S3Settings.DEFAULT_REGION + "`.")
        Optional<String> region,

        @ConfigKey(
                key = "access_key_id",
                doc = "A key for this bucket alone. Without it the credentials come from `aws`.")
        Optional<String> accessKeyId,

        @ConfigKey(key = "secret_access_key", doc = "The secret of that access key.", inlineSecret = true)
        Optional<Secret> secretAccessKey,

        @ConfigKey(key = "session_token", doc = "If that key is temporary.", inlineSecret = true)
        Optional<Secret> sessionToken,

        @ConfigKey(
                key = "virtual_host",
                doc = "Requests have the bucket in the host name instead of the path.",
                fallback = "false")
        boolean virtualHost,

        @ConfigKey(key = "proxy", doc = "URL of an HTTP proxy, or `none`. By default `aws.proxy`.", inlineSecret = true)
        Optional<Secret> proxy,

        @ConfigKey(key = "ca_file", doc = "Further authorities for the server, PEM, besides those of Java.")
        Optional<Path> authoritiesFile) {

    public static final String SCHEME = "s3://";
    public static final String TARGET = SCHEME + "[a-z0-9][a-z0-9.-]{1,62}(/[A-Za-z0-9_][A-Za-z0-9_.=-]*){0,20}/?";
    public static final String ENDPOINT = "https?://([A-Za-z0-9_.-]+|\\[[0-9A-Fa-f:]+])(:[0-9]{1,5})?/?";
    public static final String DEFAULT_REGION = "us-east-1";
}
