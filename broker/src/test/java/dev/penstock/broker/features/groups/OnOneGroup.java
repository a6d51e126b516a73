package dev.penstock.broker.features.groups;

import dev.penstock.base.ports.LocalLog;
import dev.penstock.broker.engine.delivery.ReceiveRequest;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.StartPosition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;

/** The group {@code g} over a log of its own, whose time the test moves. */
abstract class OnOneGroup {
    final LocalLog log = new LocalLog();
    final Events events = Events.open(log);
    final GroupService groups = ServedGroups.over(log, 100_000);

    @AfterEach
    void close() {
        groups.close();
    }

    void apply(Command command) {
        log.submit(List.of(command)).join();
    }

    void create(GroupConfig config) {
        groups.create("g", "main", new StartPosition.Latest(), config).join();
    }

    static GroupConfig byCustomer() {
        return new GroupConfig.Builder()
                .ordering(GroupConfig.Ordering.KEY)
                .keyColumns(Map.of("public.orders", List.of("customer")))
                .build();
    }

    List<String> receive(int max) {
        return ServedGroups.receipts(
                groups.receive(new ReceiveRequest("g", max, 0, OptionalLong.empty(), 1 << 20, true, Optional.empty()))
                        .join());
    }
}
