package dev.penstock.broker.protocols.sqs.operations;

import dev.penstock.broker.protocols.sqs.send.SendService;
import dev.penstock.broker.protocols.sqs.send.SendService.Sent;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The methods of {@link SendService} that handlers use. Tests have a fake. */
public interface MessageSender {

    CompletableFuture<Sent> send(String group, List<byte[]> envelopes, long deadlineNanos);
}
