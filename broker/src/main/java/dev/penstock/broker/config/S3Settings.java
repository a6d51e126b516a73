package dev.penstock.broker.config;

import java.nio.file.Path;
import java.util.Optional;

/** The server and the credentials of a bucket. Nothing is looked up elsewhere. */
public record S3Settings(
        @Setting(
                key = "endpoint",
                doc = "The server, without the bucket.",
                pattern = S3Settings.ENDPOINT,
                patternInWords = "a URL without a path, such as https://s3.example:9000")
        String endpoint,

        @Setting(key = "region", doc = "The region of the bucket.", fallback = S3Settings.DEFAULT_REGION)
        String region,

        @Setting(key = "access_key_id", doc = "The key must be allowed to list, get, put and delete objects.")
        String accessKeyId,

        @Setting(key = "secret_access_key", doc = "The secret of that key.", inlineSecret = true)
        Secret secretAccessKey,

        @Setting(key = "ca_file", doc = "Further authorities for the server, PEM, besides those of Java.")
        Optional<Path> authoritiesFile) {

    public static final String SCHEME = "s3://";
    public static final String TARGET = SCHEME + "[a-z0-9][a-z0-9.-]{1,62}(/[A-Za-z0-9_][A-Za-z0-9_.=-]*){0,20}/?";
    public static final String ENDPOINT = "https?://([A-Za-z0-9_.-]+|\\[[0-9A-Fa-f:]+])(:[0-9]{1,5})?/?";
    public static final String DEFAULT_REGION = "us-east-1";
}
