package dev.penstock.sinks.types.spi;

import dev.penstock.base.aws.SinkCredentials;
import dev.penstock.base.httpclient.EndpointClient;
import dev.penstock.base.httpclient.EndpointResponse;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.LocalLog;
import dev.penstock.storage.model.Failure;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The ports of a node without sources. */
public final class TestPorts {

    public static final SinkPorts OFFLINE = of(
            request -> CompletableFuture.completedFuture(EndpointResponse.failed(Failure.of("no network"), 0)),
            Clock.systemUTC());

    private TestPorts() {}

    public static SinkPorts of(EndpointClient http, Clock clock) {
        return of(http, clock, new LocalLog());
    }

    public static SinkPorts of(EndpointClient http, Clock clock, AppliedState state) {
        return new SinkPorts(
                address -> false,
                http,
                CompletableFuture::completedFuture,
                clock,
                state,
                List::of,
                (url, password) -> password,
                SinkCredentials.NONE,
                new WriteLocks());
    }
}
