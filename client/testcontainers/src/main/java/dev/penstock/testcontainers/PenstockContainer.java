package dev.penstock.testcontainers;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.containers.wait.strategy.WaitAllStrategy;
import org.testcontainers.utility.DockerImageName;

/**
 * A single Penstock node with random secrets, whose webhooks and sinks may connect to private networks. Configure and start it
 * on one thread.
 */
public final class PenstockContainer extends GenericContainer<PenstockContainer> {
    private static final int HTTP_PORT = 7800;
    private static final Duration START_TIMEOUT = Duration.ofSeconds(90);
    private static final String ADMIN_SECRET = "PENSTOCK_ADMIN_SECRET";

    /** Takes the name of the image, such as {@code penstock:0.9.0}. */
    public PenstockContainer(String image) {
        this(DockerImageName.parse(image));
    }

    public PenstockContainer(DockerImageName image) {
        super(image);
        addExposedPort(HTTP_PORT);
        for (String secret : List.of("PENSTOCK_CLUSTER__SECRET", "PENSTOCK_CLUSTER__MASTER_KEY", ADMIN_SECRET)) {
            addEnv(secret, UUID.randomUUID().toString());
        }
        addEnv("PENSTOCK_WEBHOOKS__ALLOWED_NETWORKS", "10.0.0.0/8,172.16.0.0/12,192.168.0.0/16");
        setWaitStrategy(new WaitAllStrategy()
                .withStrategy(Wait.forHttp("/health/ready").forPort(HTTP_PORT))
                .withStrategy(Wait.forHttp("/health/sources").forPort(HTTP_PORT))
                .withStartupTimeout(START_TIMEOUT));
    }

    /**
     * Reads a database into the stream {@code main}. {@link #start} then returns when changes are captured.
     *
     * @param url {@code postgresql://user@host:port/database}, with the host's name in the container's network
     * @param tables {@code schema.table} each, which must exist; none if the publication {@code penstock} exists
     */
    public PenstockContainer withSource(String url, String password, String... tables) {
        return withEnv("PENSTOCK_SOURCE__URL", url)
                .withEnv("PENSTOCK_SOURCE__PASSWORD", password)
                .withEnv("PENSTOCK_SOURCE__TABLES", String.join(",", tables))
                .withEnv("PENSTOCK_SOURCE__BIGINT", "safe");
    }

    /** Returns the URL of the started node, for the HTTP API and for SQS. */
    public URI getUrl() {
        return URI.create("http://" + getHost() + ":" + getMappedPort(HTTP_PORT));
    }

    /** Returns the administrator's key as a bearer token. */
    public String getToken() {
        return getAccessKeyId() + "." + getSecretAccessKey();
    }

    /** Returns the id of the administrator's key, for an SQS client. */
    public String getAccessKeyId() {
        return "admin";
    }

    /** Returns the secret of the administrator's key, for an SQS client. */
    public String getSecretAccessKey() {
        return Objects.requireNonNull(getEnvMap().get(ADMIN_SECRET));
    }
}
