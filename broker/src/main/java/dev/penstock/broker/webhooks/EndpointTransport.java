package dev.penstock.broker.webhooks;

import java.util.Optional;

/** How connections to an endpoint are made. Only requests with equal transports share a connection. */
public record EndpointTransport(EndpointProxy proxy, Optional<ClientCertificate> clientCertificate) {

    public static final EndpointTransport DEFAULT =
            new EndpointTransport(new EndpointProxy.Default(), Optional.empty());
}
