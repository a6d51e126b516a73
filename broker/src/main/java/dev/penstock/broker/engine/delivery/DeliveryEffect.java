package dev.penstock.broker.engine.delivery;

import dev.penstock.base.ports.Refused;
import java.util.List;

/** Everything that the {@link DeliveryEngine} asks {@link ReceiveService} to do. */
sealed interface DeliveryEffect {

    /** Submits a round with its acknowledgements as one entry. The outcome returns as an event. */
    record Propose(Round round, long term) implements DeliveryEffect {}

    /** Submits an append, and after it in the same entry the rounds that rest on it. Each outcome returns as an event. */
    record Append(DeliveryEvent.Appending append, List<Round> rounds) implements DeliveryEffect {}

    /** Submits acknowledgements that have no round to go with. */
    record Acknowledge(HeldCommands acks) implements DeliveryEffect {}

    /** Reads the events of a committed grant, and responds with them. A small one is read on the engine's thread. */
    record Respond(PendingReceive receive, GrantResponder.Grant grant, boolean small) implements DeliveryEffect {}

    record RespondEmpty(PendingReceive receive) implements DeliveryEffect {}

    record Refuse(PendingReceive receive, Refused refused) implements DeliveryEffect {}

    /** Tells clients' threads whether the group's acknowledgements should come to the engine, to share its next entry. */
    record Gather(String group, boolean gathers) implements DeliveryEffect {}

    /** Notes for the description of the group that a limit binds. */
    record Limited(String group, GroupLimit limit) implements DeliveryEffect {}
}
