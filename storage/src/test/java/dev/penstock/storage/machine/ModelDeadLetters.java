package dev.penstock.storage.machine;

import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.codec.StoredFormatException;
import dev.penstock.storage.command.DeadLetterCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.Reply.Rejection;
import dev.penstock.storage.machine.Model.Ended;
import dev.penstock.storage.machine.Model.GroupModel;
import dev.penstock.storage.machine.Model.Message;
import dev.penstock.storage.machine.ModelSources.Source;
import dev.penstock.storage.model.BatchHeader;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.UnsettledMessage.State;
import java.util.Map;

/** Part of the {@link Model}: dead letters, kept, redriven and dropped. */
final class ModelDeadLetters {

    private final Model model;

    ModelDeadLetters(Model model) {
        this.model = model;
    }

    Reply deadLetter(DeadLetterCommand.DeadLetter c) {
        GroupModel g = model.groups.get(c.groupId());
        if (g == null) {
            return Model.no(Rejection.UNKNOWN_GROUP);
        }
        if (g.generation != c.generation()) {
            return Model.no(Rejection.STALE_GENERATION);
        }
        Source s = model.sources.all.getOrDefault(g.stream, new Source());
        for (DeadLetterCommand.Dead dead : c.messages()) {
            try {
                BatchHeader header = BatchCodec.decode(dead.batch()).header();
                if (header.eventCount() != 1
                        || !header.source().equals(s.name)
                        || dead.reason().length() > 64) {
                    return Model.no(Rejection.MALFORMED);
                }
            } catch (StoredFormatException e) {
                return Model.no(Rejection.MALFORMED);
            }
        }
        int count = 0;
        for (DeadLetterCommand.Dead dead : c.messages()) {
            Message m = g.messages.get(dead.offset());
            if (m != null && m.state == State.EXHAUSTED) {
                g.messages.remove(m.offset);
                ModelPayloads kept = model.payloads.computeIfAbsent(
                        g.stream, stream -> new ModelPayloads(model.sources.nextStreamId()));
                long number = kept.add(dead.batch().length);
                m.error.ifPresent(text -> kept.errors.put(number, text));
                moveToDeadLetters(
                        g,
                        g.deadLetters.exhausted(
                                number, kept.streamId, m, m.reason.orElse(dead.reason()), model.envelope.wallMillis()));
                count++;
            }
        }
        return new Reply.DeadLettersChanged(count);
    }

    Reply redrive(DeadLetterCommand.Redrive c) {
        GroupModel g = model.groups.get(c.groupId());
        if (g == null) {
            return Model.no(Rejection.UNKNOWN_GROUP);
        }
        return new Reply.DeadLettersChanged(redrive(g, c.destination(), c.deadLetters()));
    }

    int redrive(GroupModel g, int destination, long[] numbers) {
        int count = 0;
        for (long number : numbers) {
            count += redriveOne(g, destination, number) ? 1 : 0;
        }
        return count;
    }

    private boolean redriveOne(GroupModel g, int destination, long number) {
        DeadLetter kept = g.deadLetters.kept.get(number);
        DeadLetter deadLetter = kept != null ? kept : g.deadLetters.redriven.get(number);
        Message m = number < 0 ? null : g.messages.get(RedrivenOffset.of(number));
        if (deadLetter == null
                || (kept == null && (m == null || m.state != State.READY || deadLetter.origin() == g.id))) {
            return false;
        }
        GroupModel to = model.groups.get(destination == 0 ? deadLetter.origin() : destination);
        if (to == null || !takes(to, g) || (kept == null && to == g)) {
            return false;
        }
        g.deadLetters.kept.remove(number);
        if (kept == null) {
            g.deadLetters.redriven.remove(number);
            g.messages.remove(RedrivenOffset.of(number));
        }
        redrive(to, deadLetter.of(to.id));
        return true;
    }

    Reply drop(DeadLetterCommand.DropDeadLetters c) {
        GroupModel g = model.groups.get(c.groupId());
        if (g == null) {
            return Model.no(Rejection.UNKNOWN_GROUP);
        }
        int count = 0;
        for (long number : c.deadLetters()) {
            if (g.deadLetters.kept.remove(number) != null) {
                dropPayload(g.stream, number);
                count++;
            }
        }
        return new Reply.DeadLettersChanged(count);
    }

    /** Removes a row of an ended generation. */
    void removeEnded(Ended of, Map<Long, Message> rows, long offset) {
        rows.remove(offset);
        int stream = model.streamOfGroup.getOrDefault(of.group(), 0);
        if (of.generation() == 0) {
            dropPayload(stream, offset);
        } else if (RedrivenOffset.isRedriven(offset)) {
            dropPayload(stream, RedrivenOffset.deadLetter(offset));
        }
    }

    void moveToDeadLetters(GroupModel g, DeadLetter deadLetter) {
        for (GroupModel deadLetterTarget : model.groups.values()) {
            if (deadLetterTarget != g
                    && !(model.keepsFilterFailures && deadLetter.reason().equals("filter_failed"))
                    && deadLetterTarget.name.equals(g.config.deadLetterGroup())
                    && takes(deadLetterTarget, g)) {
                redrive(deadLetterTarget, deadLetter);
                return;
            }
        }
        g.deadLetters.kept.put(deadLetter.number(), deadLetter);
    }

    private boolean takes(GroupModel to, GroupModel from) {
        return to.stream == from.stream && (model.mixesDeadLetters || to.ordered() == from.ordered());
    }

    private void redrive(GroupModel g, DeadLetter deadLetter) {
        Message m = g.deadLetters.redrive(deadLetter, g.ordered());
        m.lease = new LeaseRef(m.offset, model.index, model.ordinal++);
        g.messages.put(m.offset, m);
    }

    void dropPayload(int stream, long deadLetter) {
        model.payloads.getOrDefault(stream, new ModelPayloads(0)).sizes.remove(deadLetter);
    }

    /** Returns the last errors of the stream's dead letters, by number. */
    Map<Long, String> errors(int stream) {
        return model.payloads.getOrDefault(stream, new ModelPayloads(0)).errors;
    }
}
