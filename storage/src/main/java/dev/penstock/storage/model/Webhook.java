package dev.penstock.storage.model;

/**
 * Endpoint to which a group's messages are sent. The machine stores it and checks its limits; the leader uses it.
 *
 * @param headers further headers of each request, encrypted; empty = none
 * @param secret signing secret, encrypted
 * @param previousSecret secret before the last rotation, encrypted; empty = none
 * @param previousUntilWallMillis wall-clock time until which requests are signed with the previous secret too
 * @param failingSinceWallMillis wall-clock time since which no request succeeded; 0 = the endpoint works
 * @param disabled why the cluster paused the group; empty if it did not
 */
public record Webhook(
        String url,
        Method method,
        Format format,
        long timeoutMillis,
        int batchSize,
        int concurrency,
        byte[] headers,
        byte[] secret,
        byte[] previousSecret,
        long previousUntilWallMillis,
        long failingSinceWallMillis,
        String disabled) {

    public static final int MAX_URL_CHARACTERS = 2_048;

    /** A longer timeout is stored in {@link WebhookTransport}. */
    public static final long MAX_TIMEOUT_MILLIS = 60_000;

    public static final int MAX_BATCH_SIZE = 100;
    public static final int MAX_CONCURRENCY = 256;

    /** Limit of the encrypted headers. */
    public static final int MAX_HEADER_BYTES = 16_384;

    public static final int MAX_SECRET_BYTES = 1_024;
    public static final int MAX_REASON_CHARACTERS = 1_024;

    /** Code: stored format. */
    public enum Method implements Coded {
        POST(1),
        PUT(2);

        private final int code;

        Method(int code) {
            this.code = code;
        }

        @Override
        public int code() {
            return code;
        }
    }

    /** Form of the bodies. Code: stored format. */
    public enum Format implements Coded {
        NATIVE(1),
        CLOUDEVENTS(2);

        private final int code;

        Format(int code) {
            this.code = code;
        }

        @Override
        public int code() {
            return code;
        }
    }

    public Builder change() {
        return new Builder(this);
    }

    /** Not thread-safe. */
    public static final class Builder {
        private String url = "";
        private Method method = Method.POST;
        private Format format = Format.NATIVE;
        private long timeoutMillis = 15_000;
        private int batchSize = 1;
        private int concurrency = 16;
        private byte[] headers = {};
        private byte[] secret = {};
        private byte[] previousSecret = {};
        private long previousUntilWallMillis;
        private long failingSinceWallMillis;
        private String disabled = "";

        /** A POST of single events, with the default limits. */
        public Builder() {}

        private Builder(Webhook before) {
            url = before.url;
            method = before.method;
            format = before.format;
            timeoutMillis = before.timeoutMillis;
            batchSize = before.batchSize;
            concurrency = before.concurrency;
            headers = before.headers;
            secret = before.secret;
            previousSecret = before.previousSecret;
            previousUntilWallMillis = before.previousUntilWallMillis;
            failingSinceWallMillis = before.failingSinceWallMillis;
            disabled = before.disabled;
        }

        public Builder url(String value) {
            url = value;
            return this;
        }

        public Builder method(Method value) {
            method = value;
            return this;
        }

        public Builder format(Format value) {
            format = value;
            return this;
        }

        public Builder timeoutMillis(long value) {
            timeoutMillis = value;
            return this;
        }

        public Builder batchSize(int value) {
            batchSize = value;
            return this;
        }

        public Builder concurrency(int value) {
            concurrency = value;
            return this;
        }

        public Builder headers(byte[] value) {
            headers = value;
            return this;
        }

        public Builder secret(byte[] value) {
            secret = value;
            return this;
        }

        public Builder previousSecret(byte[] value) {
            previousSecret = value;
            return this;
        }

        public Builder previousUntilWallMillis(long value) {
            previousUntilWallMillis = value;
            return this;
        }

        public Builder failingSinceWallMillis(long value) {
            failingSinceWallMillis = value;
            return this;
        }

        public Builder disabled(String value) {
            disabled = value;
            return this;
        }

        public Webhook build() {
            return new Webhook(
                    url,
                    method,
                    format,
                    timeoutMillis,
                    batchSize,
                    concurrency,
                    headers,
                    secret,
                    previousSecret,
                    previousUntilWallMillis,
                    failingSinceWallMillis,
                    disabled);
        }
    }

    /** Text without the secrets. */
    @Override
    public String toString() {
        return "Webhook[" + method + ", " + format + ", timeout " + timeoutMillis + " ms, batch " + batchSize
                + ", concurrency " + concurrency + ", failing since " + failingSinceWallMillis + ", " + disabled + "]";
    }
}
