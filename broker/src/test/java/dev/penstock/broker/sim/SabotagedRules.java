package dev.penstock.broker.sim;

import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.DelayPlan;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.KeyPlan;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.SendOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Commands as a machine would understand them that has forgotten what it should know of keys, delays, repetitions or retention. */
final class SabotagedRules {

    private SabotagedRules() {}

    /** Changes a command; of one that holds a plain one, that. */
    static Command plainOf(Command command, UnaryOperator<Command> change) {
        if (command instanceof Command.ReleaseGrant grant) {
            Command changed = change.apply(grant.release());
            return changed instanceof Command.Release release
                    ? new Command.ReleaseGrant(release, grant.deadlineMillis())
                    : changed;
        }
        if (command instanceof GroupCommand.CreateGroupWithParts whole
                && change.apply(whole.create()) instanceof GroupCommand.CreateGroup changed) {
            return new GroupCommand.CreateGroupWithParts(changed, whole.tags(), whole.parts());
        }
        return command instanceof Command.GrantAttempt attempt
                        && change.apply(attempt.grant()) instanceof Command.Grant changed
                ? new Command.GrantAttempt(attempt.attempt(), changed)
                : change.apply(command);
    }

    static Command keysForgotten(Command command) {
        if (!(command instanceof Command.Grant grant) || grant.keys().fresh().isEmpty()) {
            return command;
        }
        List<KeyOrder> keyless = new ArrayList<>();
        for (int i = 0; i < grant.fresh().length; i++) {
            keyless.add(new KeyOrder(
                    grant.fresh()[i] + 1, 0, grant.keys().fresh().get(i).subject()));
        }
        KeyPlan keys = grant.keys();
        return with(
                grant, new KeyPlan(keyless, keys.unblocked(), keys.unblockedOrders(), keys.blocks()), grant.delays());
    }

    static Command waitingForgotten(Command command) {
        if (!(command instanceof Command.Grant grant) || grant.keys().isEmpty()) {
            return command;
        }
        KeyPlan keys = grant.keys();
        return with(
                grant, new KeyPlan(keys.fresh(), keys.unblocked(), keys.unblockedOrders(), List.of()), grant.delays());
    }

    static Command delaysForgotten(Command command) {
        if (command instanceof GroupCommand.CreateGroup create) {
            return create(create, new GroupChange.Builder().delayMillis(0));
        } else if (command instanceof Command.Grant grant && grant.delays().count() > 0) {
            DelayPlan now = new DelayPlan(
                    grant.delays().offsets(), new long[grant.delays().count()]);
            return with(grant, grant.keys(), now);
        }
        return command;
    }

    private static Command.Grant with(Command.Grant grant, KeyPlan keys, DelayPlan delays) {
        return new Command.Grant(
                grant.groupId(),
                grant.generation(),
                grant.planVersion(),
                grant.previousReadPosition(),
                grant.newReadPosition(),
                grant.fresh(),
                grant.retries(),
                keys,
                grant.visibilityMillis(),
                delays);
    }

    static Command columnsForgotten(Command command) {
        if (!(command instanceof GroupCommand.CreateGroup create)) {
            return command;
        }
        GroupConfig of = create.config();
        GroupConfig byRow = new GroupConfig(
                of.visibilityMillis(),
                of.maxDeliveries(),
                of.ordering(),
                of.mode(),
                of.filter(),
                of.delayMillis(),
                of.receiveWaitMillis(),
                of.hold(),
                of.queue(),
                of.deadLetterGroup(),
                new TreeMap<>(),
                of.settings());
        return of.keyColumns().isEmpty()
                ? command
                : new GroupCommand.CreateGroup(create.name(), create.streamId(), create.start(), byRow);
    }

    static Command holdForgotten(Command command) {
        return command instanceof GroupCommand.CreateGroup create
                ? create(create, new GroupChange.Builder().hold(false))
                : command;
    }

    static GroupCommand.CreateGroup create(GroupCommand.CreateGroup create, GroupChange.Builder change) {
        GroupConfig config = change.build().applyTo(create.config());
        return new GroupCommand.CreateGroup(create.name(), create.streamId(), create.start(), config);
    }

    static Command retentionQuartered(Command command) {
        return command instanceof RetentionCommand.SetRetention set
                ? new RetentionCommand.SetRetention(
                        set.streamId(),
                        new Retention(
                                set.retention().ageMillis() / 4,
                                set.retention().bytes() / 4,
                                set.retention().holdBytes()))
                : command;
    }

    static Command repetitionsForgotten(Command command) {
        if (!(command instanceof Command.Append append)) {
            return command;
        }
        EventBatch batch = BatchCodec.decode(append.batch());
        EventBatch.Builder builder = new EventBatch.Builder(
                batch.header().source(),
                batch.header().database(),
                batch.header().previous());
        for (int i = 0; i < batch.size(); i++) {
            ChangeEvent event = batch.event(i);
            builder.add(new ChangeEvent(
                    event.position(),
                    event.action(),
                    event.subject(),
                    event.commitMicros(),
                    event.xid(),
                    event.keyHash(),
                    event.oldKeyHash(),
                    event.barrier(),
                    event.record(),
                    event.changes(),
                    event.unchanged(),
                    event.key(),
                    event.unparsed(),
                    new SendOptions(event.sendOptions().delaySeconds(), 0, 0),
                    event.context()));
        }
        if (batch.header().endsTransaction()) {
            builder.endTransaction(batch.header().endLsn());
        }
        return new Command.Append(append.streamId(), BatchCodec.encode(builder.build()));
    }

    /** Given back where it cannot be delivered again: settled, as if nothing had been lost. */
    static Command lossesForgotten(MachineView view, Command command) {
        if (command instanceof Command.Nack nack && isTrimmed(view, nack.groupId(), nack.leases())) {
            return new Command.Ack(nack.groupId(), nack.generation(), nack.leases());
        } else if (command instanceof Command.Release release && isTrimmed(view, release.groupId(), release.leases())) {
            return new Command.Ack(release.groupId(), release.generation(), release.leases());
        }
        return command;
    }

    private static boolean isTrimmed(MachineView view, int groupId, List<LeaseRef> leases) {
        long earliest = view.group(groupId)
                .flatMap(group -> view.stream(group.streamId()))
                .map(stream -> stream.earliest())
                .orElse(0L);
        return leases.stream().anyMatch(lease -> lease.offset() < earliest);
    }

    /** Every receipt is good for the newest lease. */
    static Command deadlinesForgotten(MachineView view, Command command) {
        if (!(command instanceof Command.Ack ack)) {
            return command;
        }
        GroupState group = view.group(ack.groupId()).orElse(null);
        if (group == null) {
            return command;
        }
        List<LeaseRef> newest = ack.leases().stream()
                .map(lease -> view.unsettled(group, lease.offset())
                        .map(message -> message.lease())
                        .orElse(lease))
                .toList();
        return new Command.Ack(ack.groupId(), ack.generation(), newest);
    }
}
