package dev.penstock.storage.command;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.model.LeaseRef;
import java.util.ArrayList;
import java.util.List;

/**
 * Common start of the commands about leases: the group, then the leases as differences, since they mostly follow each
 * other. Stateless.
 */
final class LeaseCodec {

    /** Constructor of such a command. */
    interface Leased<C> {
        C of(int groupId, long generation, List<LeaseRef> leases);
    }

    private LeaseCodec() {}

    static ByteWriter write(ByteWriter out, int groupId, long generation, List<LeaseRef> leases) {
        out.zigzag(groupId).zigzag(generation).varint(leases.size());
        LeaseRef before = new LeaseRef(0, generation, 0);
        for (LeaseRef lease : leases) {
            out.zigzag(lease.offset() - before.offset());
            out.zigzag(lease.leaseIndex() - before.leaseIndex());
            out.zigzag((long) lease.leaseOrdinal() - before.leaseOrdinal());
            before = lease;
        }
        return out;
    }

    static <C> C read(ByteReader in, Leased<C> command) {
        int groupId = in.integer();
        long generation = in.zigzag();
        int count = in.count("leases", 3);
        List<LeaseRef> leases = new ArrayList<>(count);
        long offset = 0;
        long index = generation;
        long ordinal = 0;
        for (int i = 0; i < count; i++) {
            offset += in.zigzag();
            index += in.zigzag();
            ordinal += in.zigzag();
            if (ordinal != (int) ordinal) {
                throw in.failure("expected a lease's ordinal of 32 bits, but got " + ordinal);
            }
            leases.add(new LeaseRef(offset, index, (int) ordinal));
        }
        return command.of(groupId, generation, leases);
    }

    static ByteWriter writeNack(ByteWriter out, Command.Nack nack) {
        return write(out, nack.groupId(), nack.generation(), nack.leases()).zigzag(nack.delayMillis());
    }

    static Command.Nack readNack(ByteReader in) {
        return read(in, (group, generation, leases) -> new Command.Nack(group, generation, leases, in.zigzag()));
    }

    static void writeRetryLater(ByteWriter out, Command.RetryLater later) {
        Command.Release release = later.release();
        write(out, release.groupId(), release.generation(), release.leases())
                .zigzag(later.delayMillis())
                .text(later.error());
    }

    static Command.RetryLater readRetryLater(ByteReader in) {
        return new Command.RetryLater(read(in, Command.Release::new), in.zigzag(), in.text());
    }
}
