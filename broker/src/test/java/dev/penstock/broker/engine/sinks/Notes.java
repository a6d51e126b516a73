package dev.penstock.broker.engine.sinks;

import dev.penstock.base.settings.Setting;
import dev.penstock.broker.engine.delivery.DeliveredMessage;
import dev.penstock.broker.engine.delivery.ReceiveRequest;
import dev.penstock.broker.engine.delivery.ReceiveResult;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.broker.engine.sinks.log.Writing;
import dev.penstock.broker.features.deadletters.DeadLetterService;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.types.settings.SinkLimits;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.VersionCommand;
import dev.penstock.storage.json.LaterChange;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.ColumnType;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.SourceSetup;
import dev.penstock.storage.model.SourceState;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableOrigin;
import dev.penstock.storage.model.TableVersion;
import dev.penstock.storage.model.TaggedFields;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** A table whose events lack values, and its readers, in virtual time. In JSON a single quote stands for a double one. */
final class Notes {

    final SteppedSinks stepped = new SteppedSinks();
    final GroupService groups = stepped.groups.service();

    private final EventSubject subject =
            EventSubject.table("public", "notes", List.of("id")).withVersion(1);
    private final Transactions transactions = new Transactions(stepped.log);

    Notes(TableVersion.ReplicaIdentity identity) {
        this(identity, TableOrigin.NONE);
    }

    Notes(TableVersion.ReplicaIdentity identity, TableOrigin origin) {
        Events.open(stepped.log);
        List<String> names = List.of("id", "tenant", "body");
        ColumnType number = ColumnType.builtIn(23, "int4", "integer", -1);
        TableVersion version = new TableVersion(
                1,
                1,
                TableVersion.State.LIVE,
                new TableName("public", "notes"),
                List.of(),
                List.of(
                        new TableColumn(1, "id", number),
                        new TableColumn(2, "tenant", number),
                        new TableColumn(3, "body", ColumnType.joined(List.of()))),
                List.of("id"),
                identity,
                switch (identity) {
                    case FULL -> names;
                    case INDEX -> List.of("tenant");
                    default -> List.of("id");
                },
                0,
                List.of(),
                origin);
        submit(new VersionCommand.AppendVersions(1, SourcePosition.ORIGIN, List.of(version), new byte[0]));
    }

    /** Makes the stream's source one that an operator has added, and can remove. */
    void addSource() {
        try (MachineView view = stepped.log.openView()) {
            SourceState source = view.source("main").orElseThrow();
            submit(new Command.PutSource(
                    "main",
                    new SourceSetup(
                            "postgres://localhost/shop",
                            source.database(),
                            source.slot(),
                            source.publication(),
                            List.of(),
                            "string",
                            "",
                            new byte[0])));
        }
    }

    void submit(Command command) {
        stepped.log.submit(List.of(command)).join();
    }

    Notes add(Action action, long id, String record, Consumer<ChangeEvent.Builder> details) {
        transactions.add(subject, action, id, event -> details.accept(event.record(json(record))));
        return this;
    }

    Notes add(Action action, long id, String record) {
        return add(action, id, record, _ -> {});
    }

    /** Adds an update of the tenant 7 that lacks its body, because of a change in the transaction with this number, counted from 0. */
    Notes superseded(long id, Action by, int transaction) {
        return superseded(id, by, transaction, _ -> {});
    }

    Notes superseded(long id, Action by, int transaction, Consumer<ChangeEvent.Builder> details) {
        LaterChange later = new LaterChange(by, new Lsn(0x2000 + 0x100L * transaction));
        return add(
                Action.UPDATE,
                id,
                "{'id':" + id + ",'tenant':7}",
                event -> details.accept(event.unchanged(json("['body']"))
                        .unparsed(json("[],'unread':['body']" + new String(later.written(), StandardCharsets.UTF_8)))));
    }

    /** Adds an update of the tenant 7 that lacks its body and names no later change. It changes the key unless the old one is 0. */
    Notes unread(long id, long oldId) {
        return add(
                Action.UPDATE,
                id,
                "{'id':" + id + ",'tenant':7}",
                event -> event.unchanged(json("['body']"))
                        .oldKeyHash(oldId)
                        .changes(json(oldId == 0 ? "" : "{'id':" + oldId + "}"))
                        .unparsed(json("[],'unread':['body']")));
    }

    /** Stores the events so far, in the middle of their transaction. */
    Notes store() {
        transactions.store();
        return this;
    }

    Notes commit() {
        transactions.commit();
        return store();
    }

    static byte[] json(String text) {
        return text.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }

    static TaggedFields setting(Setting<?> setting, String value) {
        return TaggedFields.NONE.with(setting.tag(), json(value));
    }

    GroupState create(String group, GroupConfig config) {
        groups.create(group, "main", new StartPosition.Earliest(), config).join();
        return stepped.group(group);
    }

    void change(String group, TaggedFields settings) {
        groups.update(group, new GroupChange.Builder().build().withSettings(settings))
                .join();
    }

    /** Receives and acknowledges what is available. */
    List<RenderedEvent> take(String group) {
        return take(group, 100);
    }

    List<RenderedEvent> take(String group, int max) {
        CompletableFuture<ReceiveResult> response =
                groups.receive(new ReceiveRequest(group, max, 0, OptionalLong.empty(), 1 << 20));
        stepped.pass(1_000);
        List<DeliveredMessage> messages = response.join().deliveries();
        if (!messages.isEmpty()) {
            groups.ack(group, messages.stream().map(DeliveredMessage::receipt).toList())
                    .join();
        }
        return messages.stream().map(DeliveredMessage::event).toList();
    }

    List<Long> offsets(String group) {
        return take(group).stream().map(RenderedEvent::offset).toList();
    }

    /** Returns the offset, the reason and the error of each dead letter. */
    List<String> deadLetters(String group) {
        stepped.storeDeadLetters();
        try (MachineView view = stepped.log.openView()) {
            return view.deadLetters().kept(stepped.group(group), 0, 100).stream()
                    .map(one -> one.offset() + " " + one.reason() + " "
                            + view.deadLetters().lastError(one).orElse(""))
                    .toList();
        }
    }

    void redrive(String group) {
        groups.deadLetters()
                .redrive(new DeadLetterService.Selection(group, EventFilter.ALL, List.of(), 0, 100))
                .join();
    }

    /** Starts the sink {@code sink}, and returns the list to which it adds the offsets that it gets. */
    List<Long> sink(GroupConfig config) {
        return sink(config, /* wholeTransactions= */ true, SinkEvent::offset);
    }

    <T> List<T> sink(GroupConfig config, boolean wholeTransactions, Function<SinkEvent, T> noted) {
        List<T> sent = new ArrayList<>();
        ScriptedSinks sinks = new ScriptedSinks(groups);
        sinks.add(
                "sink",
                config,
                SinkLimits.DEFAULT,
                new Writing(wholeTransactions, true, false, false, 0),
                (term, batch) -> {
                    batch.events().forEach(event -> sent.add(noted.apply(event)));
                    return Collections.nCopies(batch.events().size(), Outcome.ACCEPTED);
                });
        stepped.newTask(sinks, () -> 0.5, 100, _ -> stepped.newThread()).start();
        stepped.pass(2_000);
        return sent;
    }
}
