package dev.penstock.broker.protocols.sqs;

import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Chooses the address with which the URL of a queue begins. Some SDKs send their requests there, so it should not be that of one node.
 *
 * @param clientUrl the cluster's one address for clients
 * @param nodes the present addresses of the nodes
 */
public record QueueAddress(Optional<String> clientUrl, Supplier<Collection<URI>> nodes) {

    public static final QueueAddress AS_USED = new QueueAddress(Optional.empty(), List::of);

    /** Such an address leads elsewhere on each machine and in each container. */
    private static final Pattern LOOPBACK = Pattern.compile("https?://(localhost|127\\.[0-9.]+|\\[::1])([:/].*)?");

    /** A client that has come through a proxy keeps that way, because it may have no other. */
    public String forClientOf(String usedUrl) {
        return clientUrl
                .filter(url -> !LOOPBACK.matcher(url).matches() && isOfNode(usedUrl))
                .orElse(usedUrl);
    }

    private boolean isOfNode(String url) {
        return nodes.get().stream().anyMatch(node -> node.toString().equalsIgnoreCase(url));
    }
}
