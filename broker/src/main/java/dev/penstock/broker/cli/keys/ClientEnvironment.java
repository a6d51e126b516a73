package dev.penstock.broker.cli.keys;

import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.Session;
import dev.penstock.client.IssuedKey;
import dev.penstock.client.PenstockClient;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * File with the environment variables from which AWS SDKs and the client commands take URL and key of a cluster; and
 * the option {@code --env-file} of commands that issue a key.
 */
public final class ClientEnvironment {

    /** What it costs that a cluster has no address for clients. */
    public static final String ONE_NODE =
            "an AWS SDK takes one address, so its consumer fails with the node in AWS_ENDPOINT_URL_SQS, unless"
                    + " that is a load balancer. Put one in front of the nodes, and name it in http.client_url: docs/production/proxy.md#one-address-for-clients";

    @Option(
            names = "--env-file",
            paramLabel = "FILE",
            description =
                    "Write key and URL of the cluster to this new file, as environment variables for AWS SDKs and these"
                            + " commands, instead of showing the secret.")
    private @Nullable Path file;

    /**
     * @param urls of the nodes, separated by commas
     * @param clientUrl the cluster's one address for clients; empty if it has none
     */
    public static String text(String urls, String clientUrl, String keyId, String keySecret) {
        String oneUrl = clientUrl.isEmpty() ? urls.split(",", -1)[0] : clientUrl;
        // Our own clients are faster if they can choose the leader among the nodes.
        return "PENSTOCK_URL=" + (urls.contains(",") ? urls : oneUrl) + "\n"
                + "PENSTOCK_TOKEN=" + keyId + "." + keySecret + "\n"
                + "AWS_ENDPOINT_URL_SQS=" + oneUrl + "\n"
                + "AWS_ACCESS_KEY_ID=" + keyId + "\n"
                + "AWS_SECRET_ACCESS_KEY=" + keySecret + "\n"
                + "AWS_REGION=us-east-1\n"
                // For the SDK for Python.
                + "AWS_DEFAULT_REGION=us-east-1\n";
    }

    /** Returns the variables by which Penstock's clients, boto3, the AWS CLI and Node.js trust an authority. */
    public static String trusting(Path authority) {
        String value = "='" + authority.toAbsolutePath().normalize().toString().replace("'", "'\\''") + "'\n";
        return "PENSTOCK_CA_FILE" + value + "AWS_CA_BUNDLE" + value + "NODE_EXTRA_CA_CERTS" + value;
    }

    boolean isWanted() {
        return file != null;
    }

    /** Creates the file before the key is issued: a secret that cannot be written would be lost. */
    void write(Session session, Supplier<IssuedKey> request) {
        Path created = Objects.requireNonNull(file);
        String urls = session.urls();
        try {
            Files.createFile(
                    created, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        } catch (FileAlreadyExistsException e) {
            throw new CommandFailed(
                    ExitCode.CONFLICT,
                    created + " already exists; no key was issued",
                    "choose another --env-file, or remove it");
        } catch (IOException e) {
            throw failed("no key was issued: cannot write " + created, e);
        }
        String clientUrl;
        boolean hasOtherNodes;
        IssuedKey key;
        try {
            PenstockClient client = session.client();
            clientUrl = client.me().clientUrl();
            hasOtherNodes = clientUrl.isEmpty() && client.cluster().nodes().size() > 1;
            key = request.get();
        } catch (RuntimeException e) {
            created.toFile().delete();
            throw e;
        }
        try {
            Files.writeString(created, text(urls, clientUrl, key.id(), key.secret()));
        } catch (IOException e) {
            throw failed("key " + key.id() + " was issued, but cannot be written to " + created + ": revoke it", e);
        }
        session.err().println("key " + key.id() + " is in " + created);
        if (hasOtherNodes) {
            session.warn(List.of(ONE_NODE));
        }
    }

    private static CommandFailed failed(String message, IOException e) {
        return new CommandFailed(ExitCode.FAILURE, message + " (" + e.getClass().getSimpleName() + ")", "");
    }
}
